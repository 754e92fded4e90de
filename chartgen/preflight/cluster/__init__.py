"""Read a cluster through kubectl into a `Snapshot`, and interpret its live objects."""
