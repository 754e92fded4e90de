"""Turn a deployment of the official chart into the inputs of a compiled chart (`chartgen init --from`).

`plan` decides what is carried over, `files` writes it down with the `comments` of the original, and `instructions`
explains how to switch the running release.
"""
