"""Compile values into a chart. Start reading at `pipeline.check`, which runs every stage."""
