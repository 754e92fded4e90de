"""Find Consul values in a repository, and tell them from other files.

`readers` runs one reader per tool (`terraform`, `gitops`, `umbrella`) on a `repository`. Each returns `deployment`
records, whose `layers` are parsed from `segments` of text that keep their locations. `classify` decides about the files
that no deployment refers to.
"""
