"""Derives each member's sales and purchases, and the trading pairs, from the active bids.

See docs/reference/protocol/market.md, "Bids", "Auction" and "Preferences".
"""

from auction import clear


def counting(bids, side, interval):
    """Maps each member to its bid on one side that applies to the interval."""
    return {
        bytes.fromhex(bid["member"]): bid
        for bid in bids
        if bid["side"] == side and bid["from"] <= interval and (bid["to"] is None or interval < bid["to"])
    }


def island_bids(bids, policy):
    """Returns the bids as they apply in an islanded street.

    See docs/reference/protocol/market.md, "Islanded streets".
    """
    cap = int(policy["cap"])
    return [bid | {"cap": None, "limit": min(int(bid["limit"]), cap) if bid["side"] == "sell" else cap} for bid in bids]


def offers_of(amounts, bids, limit):
    """Maps each member to (limit, Wh). A member without a bid offers all of its energy at `limit`."""
    offers = {}
    for member, wh in amounts.items():
        bid = bids.get(member)
        most = wh if bid is None or bid["cap"] is None else min(wh, int(bid["cap"]))
        offers[member] = (limit if bid is None else int(bid["limit"]), most)
    return offers


def auctioned(excess, deficit, bids, interval, policy, order):
    """Returns (price or None, sold, bought) for all members with an excess or a deficit."""
    floor, cap = int(policy["floor"]), int(policy["cap"])
    sells = offers_of(excess, counting(bids, "sell", interval), floor)
    buys = offers_of(deficit, counting(bids, "buy", interval), cap)
    price, sold, bought = clear(sells, buys, floor, cap, order)
    return price, dict.fromkeys(excess, 0) | sold, dict.fromkeys(deficit, 0) | bought


def wished_pairs(sold, bought, bids, areas, fuels, order):
    """Returns the trades that follow from preferences, and the rest. `fuels` maps a seller to its excess by fuel."""
    sold, bought = dict(sold), dict(bought)
    trades = []
    for buyer in (member for member in order if bought.get(member, 0) > 0):
        bid = bids.get(buyer)
        if bid is None or (bid["area"] is None and bid["fuel"] is None):
            continue
        for seller in (member for member in order if meets(bid, member, areas, fuels)):
            wh = min(sold.get(seller, 0), bought[buyer])
            if wh > 0:
                trades.append((seller, buyer, wh))
                sold[seller] -= wh
                bought[buyer] -= wh
    return trades, sold, bought


def meets(bid, seller, areas, fuels):
    """Returns whether a seller is in the preferred area and has some of the preferred fuel."""
    is_near = bid["area"] is None or areas[seller] == bid["area"]
    return is_near and (bid["fuel"] is None or fuels.get(seller, {}).get(bid["fuel"], 0) > 0)
