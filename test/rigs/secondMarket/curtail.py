"""Issues and relaxes the orders to consume or generate less.

See docs/reference/protocol/curtailment.md, "Curtailment orders".
"""

from split import split

FIRST_BOUND = 2


def consumption_limits(deficit, bought):
    """Maps each member to (the Wh that it may draw, whether that is less than its deficit)."""
    return {member: (bought[member], wh > bought[member]) for member, wh in deficit.items()}


def generation_limits(excess, sold, feed_in_limit, order):
    """Maps each member to (its sales plus its share of the limit, whether that is less than its excess)."""
    unsold = {member: wh - sold[member] for member, wh in excess.items()}
    shares = split(min(feed_in_limit, sum(unsold.values())), unsold, order)
    return {member: (sold[member] + shares[member], unsold[member] > shares[member]) for member in excess}


def spare_feed_in(signal, feed_in_limit):
    """Returns the unused part of the limit plus the unmet energy, or 0 if more than the limit was unsold."""
    _, _, unmet, unsold = signal
    return feed_in_limit - unsold + unmet if unsold <= feed_in_limit else 0


def orders_after(interval, amounts, limits, spare, standing, missing, share):
    """Returns the orders (member, interval, limit, wanted) that follow from `interval`.

    `amounts` are the deficits or excesses, and `limits` are the parts of them that were served. `standing` maps a
    member to the (limit, wanted) that applied to `interval`. `missing` contains the members that were not measured.
    `share` splits a total over amounts.
    """
    binds = interval + FIRST_BOUND
    orders = []
    for member, (limit, is_too_much) in limits.items():
        if is_too_much:
            wanted = max(amounts[member], standing[member][1]) if member in standing else amounts[member]
            orders.append((member, binds, limit, wanted))
    limited_anew = {entry[0] for entry in orders}
    served = {member: wanted - limit for member, (limit, wanted) in standing.items() if member not in limited_anew | missing}
    raised = share(min(spare, sum(served.values())), served)
    for member, taken_away in served.items():
        limit, wanted = standing[member]
        if raised[member] < taken_away:
            orders.append((member, binds, limit + raised[member], wanted))
    orders += [(member, binds, *standing[member]) for member in standing if member in missing]
    return orders
