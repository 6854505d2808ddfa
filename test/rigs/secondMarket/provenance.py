"""Tracks the fuels of each member's excess, so that every Wh is claimed once.

See docs/reference/protocol/market.md, "Provenance".
"""

from cbor import encode
from split import split

UNDECLARED = "undeclared"
FUELS = ("solar", "wind", "hydro", "biogas", "diesel", "battery", "grid-mix", UNDECLARED)


def generated_by_fuel(meters, generated):
    """Maps each fuel to a household's Wh. `meters` lists (fuel, advance) for its generation meters."""
    if not meters:
        return {UNDECLARED: generated}
    by_fuel = {}
    for fuel, advance in meters:
        by_fuel[fuel] = by_fuel.get(fuel, 0) + advance
    return by_fuel


def claims(given):
    """Returns the canonical encoding of one seller's excess by fuel, and of the claims of its trades and feed-in."""
    left = excess_by_fuel(int(given["excess"]), {fuel: int(wh) for fuel, wh in given["generated"]})
    excess = [(fuel, left[fuel]) for fuel in FUELS if left.get(fuel, 0) > 0]
    trades = [take(left, int(wh)) for wh in given["trades"]]
    return encode([[excess, trades], [take(left, int(given["fedIn"]))] if int(given["fedIn"]) > 0 else []])


def excess_by_fuel(excess, by_fuel):
    """Splits a member's excess in Wh over the fuels, in proportion to its generation from each."""
    return split(excess, by_fuel, FUELS)


def fuels_of_trades(trades, by_seller):
    """Returns the fuels of each trade in order, and deducts them from `by_seller` (member → fuel → Wh)."""
    return [take(by_seller[seller], wh) for seller, _, wh in trades]


def take(left, wh):
    """Takes `wh` from the remaining excess, in proportion to its fuels."""
    taken = split(wh, left, FUELS)
    for fuel, amount in taken.items():
        left[fuel] -= amount
    return [(fuel, taken[fuel]) for fuel in FUELS if taken.get(fuel, 0) > 0]
