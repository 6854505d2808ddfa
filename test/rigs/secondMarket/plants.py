"""The faults that main.py was asked to plant, to show that a comparison detects them."""

planted = set()


def is_planted(fault):
    return fault in planted
