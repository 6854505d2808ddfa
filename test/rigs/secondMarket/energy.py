"""Computes a household's E_G and E_C from the registers of its meters.

See docs/reference/protocol/market.md, "Quantities".
"""

from plants import is_planted

MS_PER_HOUR = 3_600_000


def advances(roles, meters):
    """Maps each role to the advance of each register in Wh, summed over the meters with that role."""
    by_role = {}
    for role, meter in zip(roles, meters):
        own = [int(end) - int(start) for start, end in zip(meter["start"], meter["end"])]
        others = [0, 0] if is_planted("last-meter-only") else by_role.get(role, [0, 0])
        by_role[role] = [wh + more for wh, more in zip(own, others)]
    return by_role


def energy_of(advance, carry, follows_grid=False):
    """Returns (E_G, E_C, carry for the next reading). A grid meter's registers are import and then export."""
    generated = advance["generation"][0] if "generation" in advance else 0
    if "grid" not in advance:
        return generated, advance["consumption"][0] if "consumption" in advance else 0, carry
    imported, exported = advance["grid"]
    if "generation" not in advance:
        return exported, imported, carry
    if follows_grid:
        generated = max(generated, exported - imported)
    consumed = generated - (exported - imported) + carry
    return generated, max(consumed, 0), min(consumed, 0)


def measured_energy(given, advance, stated):
    """Returns (E_G, E_C) of a measured reading. Its stated E_G only shows whether it has the form of version 5."""
    follows_grid = given["edition"] >= 5 and int(stated["generated"]) != advance.get("generation", [0])[0]
    return energy_of(advance, int(stated["carryIn"]), follows_grid)[:2]


def carried_at_most(rating_w, interval_ms, time_lapse):
    """Returns the Wh that a connection can carry in one interval, rounded up."""
    return -(-rating_w * interval_ms * time_lapse // MS_PER_HOUR)


def is_plausible(advance, generated, consumed, most_wh):
    """Returns False if an energy or a register's advance exceeds the connection capacity."""
    registers = [wh for of_meter in advance.values() for wh in of_meter]
    return all(wh <= most_wh for wh in [generated, consumed, *registers])
