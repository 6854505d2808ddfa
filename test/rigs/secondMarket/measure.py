"""Derives a member's figures from its reading, or the reason why they are missing.

See docs/reference/protocol/market.md, "Quantities" and "Position".
"""

from counts import Counted, is_in_arrears
from energy import advances, carried_at_most, is_plausible, measured_energy
from policy import rating_at
from provenance import UNDECLARED, generated_by_fuel


class Measured:
    """The figures of one measured member."""

    def __init__(self, generated, consumed, by_fuel, resolution_milli_wh, counted):
        self.counted = counted
        self.generated = generated
        self.consumed = consumed
        self.position = generated - consumed
        self.by_fuel = by_fuel
        self.resolution_milli_wh = resolution_milli_wh


def measure(given, policy, member):
    """Returns a `Measured`, or the reason why the member is missing as text."""
    stated = member["stated"]
    if stated is None:
        return "silent"
    if "missing" in stated:
        return stated["missing"]
    roles = [meter["role"] for meter in member["meters"]]
    advance = advances(roles, stated["meters"])
    generated, consumed = measured_energy(given, advance, stated)
    stated_generated = generated
    most_wh = carried_at_most(rating_at(policy, member), given["intervalMs"], given["timeLapse"])
    counted = None
    if given["edition"] >= 3:
        counted = Counted(given, member, (generated, consumed), member["gap"])
        generated, consumed = counted.generated, counted.consumed
    elif not is_plausible(advance, generated, consumed, most_wh):
        return "quarantined"
    generation = [
        (enrolled["fuel"], int(own["end"][0]) - int(own["start"][0]))
        for enrolled, own in zip(member["meters"], stated["meters"])
        if enrolled["role"] == "generation" and not (counted and is_in_arrears(member, enrolled, own))
    ]
    if "grid" in advance and "generation" in advance:
        generation.append((UNDECLARED, stated_generated - advance["generation"][0]))
    resolution = sum(meter["resolutionMilliWh"] for meter in stated["meters"])
    return Measured(generated, consumed, generated_by_fuel(generation, generated), resolution, counted)
