"""Compile values into a chart. Start reading at `pipeline.run_pipeline`, which runs every stage."""
