"""The second market. Each line of stdin is an interval, a late reading or a seller's fuels, as JSON. For each, the
program prints the canonical encoding of the block's entry and of the money after it, in hexadecimal.

It is written from the manual with Python's standard library, and shares no code with edso. `--plant FAULT` introduces
one fault, to show that the comparison detects it.
"""

import json
import sys

from corrections import settled_late
from grid import settled_with_grid, settled_without_grid
from plants import planted
from provenance import claims


def main(options):
    planted.update(options[1::2])
    for line in sys.stdin.readlines():
        given = json.loads(line)
        print(rule_for(given)(given).hex())


def rule_for(given):
    """Chooses the rule by a field that only one kind of line has."""
    if "generated" in given:
        return claims
    if "gap" in given:
        return settled_late
    return settled_with_grid if "grid" in given else settled_without_grid


main(sys.argv[1:])
