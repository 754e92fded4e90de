"""A function that worker processes can import."""

import os


def double(number):
    return number * 2, os.getpid()
