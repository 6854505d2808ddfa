"""Splits a total into shares, and breaks ties between equal fractions.

See docs/reference/protocol/market.md, "Ties" and "Split".
"""

import hashlib

from plants import is_planted


def tie_order(seed, members, interval):
    """Sorts 20-byte members by the genesis seed, and rotates the list by `interval` modulo its length."""
    drawn = sorted(members, key=lambda member: hashlib.sha256(seed + member).digest())
    first = interval % len(drawn) if drawn and not is_planted("unrotated-ties") else 0
    return drawn[first:] + drawn[:first]


def split(total, amounts, order):
    """Splits `total` in proportion to `amounts` (member → amount, Σ ≥ total), by largest remainder.

    `order` breaks ties between equal fractions: the earlier member gets the remaining unit.
    """
    whole = sum(amounts.values())
    if whole == 0:
        return {member: 0 for member in amounts}
    shares = {member: total * amount // whole for member, amount in amounts.items()}
    cut_off = {member: total * amount % whole for member, amount in amounts.items()}
    place = {member: at for at, member in enumerate(order)}
    left = total - sum(shares.values())
    for member in sorted(amounts, key=lambda member: (-cut_off[member], place[member]))[:left]:
        shares[member] += 1
    return shares
