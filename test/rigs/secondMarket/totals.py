"""Computes the street's totals of an interval, from protocol version 2 on.

See docs/reference/protocol/settlement.md, "Street totals".
"""

from collections import Counter

from plants import is_planted
from provenance import FUELS, fuels_of_trades


def street_totals(interval):
    """Returns [policy version, price, energies, counts, fuels] of a settled interval."""
    version, price = (None, None) if interval.settlement is None else interval.settlement[:2]
    measured, orders = interval.measured.values(), interval.orders()
    results = Counter(entry[-1] for entry in interval.compliance())
    base_load, fed_in = (sum(wh for _, of, wh in interval.residuals() if of == kind) for kind in ("bought", "fed-in"))
    energies = [
        sum(member.generated for member in measured),
        sum(member.consumed for member in measured),
        sum(interval.sold.values()),
        base_load,
        fed_in,
        *(interval.signal[2:] if interval.is_islanded else (0, 0)),
        sum(wanted - limit for *_, limit, wanted in orders),
    ]
    counts = [len(part) for part in (measured, interval.missing, interval.trades, orders)]
    return [version, price, energies, [*counts, results["complied"], results["exceeded"]], mix_of(interval, base_load)]


def mix_of(interval, base_load):
    """Returns each (fuel, Wh) that was sold, fed in or delivered. In a grid-tied street, all excess is used."""
    mix = Counter()
    left = {member: dict(by_fuel) for member, by_fuel in interval.by_fuel.items()}
    is_sold_only = interval.is_islanded or is_planted("totals-without-feed-in")
    sold = fuels_of_trades(interval.trades, left) if interval.settlement is None else interval.traded_fuels()
    for part in sold if is_sold_only else interval.by_fuel.values():
        mix.update(dict(part))
    if interval.settlement is not None:
        mix[interval.policy["supplierFuel"]] += base_load
    return [(fuel, mix[fuel]) for fuel in FUELS if mix[fuel] > 0]
