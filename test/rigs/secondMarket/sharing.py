"""Implements the split methods, the tiers, and the order of fuels under a target mix.

See docs/reference/protocol/allocation.md, "Split methods" and "Target mix".
"""

from plants import is_planted
from provenance import FUELS
from split import split
from tariffs import mix_entry

FOSSIL = ("diesel", "grid-mix")


def equal(total, amounts, order):
    """Fills all members to one level, found by bisection. The remaining Wh go to the first that can take more."""
    low, high = 0, max(amounts.values(), default=0)
    while low < high:
        level = (low + high + 1) // 2
        low, high = (level, high) if sum(min(wh, level) for wh in amounts.values()) <= total else (low, level - 1)
    shares = {member: min(wh, low) for member, wh in amounts.items()}
    for member in [member for member in order if amounts.get(member, 0) > low][: total - sum(shares.values())]:
        shares[member] += 1
    return shares


def way_of(name):
    return equal if name == "equal" else split


def serve(total, amounts, way, order, tier_of=lambda _: 0):
    """Maps each member to its Wh, serving lower tiers first."""
    shares = {}
    for tier in sorted({tier_of(member) for member in amounts}):
        alike = {member: wh for member, wh in amounts.items() if tier_of(member) == tier}
        shares |= way(min(total - sum(shares.values()), sum(alike.values())), alike, order)
    return shares


class Mix:
    """Returns the rank of each fuel in an interval."""

    def __init__(self, given, policy, kept):
        self.holds = bool(policy and policy.get("reachMix"))
        is_own = self.holds and kept and kept["policyVersion"] == policy["version"]
        shares, self.entry, count = mix_entry(given, policy) if self.holds else ([], 0, 1)
        tallies = [kept["fuels"], *kept.get("later", [])] if is_own else [[]] * count
        self.tallies = [{fuel: int(wh) for fuel, wh in tally} for tally in tallies]
        self.tally, target = self.tallies[self.entry], dict(shares)
        whole = sum(self.tally.values())
        lag = {fuel: int(target.get(fuel, 0)) * whole - 1_000 * self.tally.get(fuel, 0) for fuel in FUELS}
        self.behind = {fuel for fuel in FUELS if lag[fuel] > 0}
        last = set() if is_planted("fossil-like-any") else set(FOSSIL) - self.behind
        self.order = sorted(FUELS, key=lambda fuel: (fuel in last, -lag[fuel]))

    def place(self, fuel):
        return self.order.index(fuel) if self.holds else 0
