"""Computes the balances of a street on day-ahead prices, from a price file and each home's energy.

It follows docs/reference/protocol/ (market.md, settlement.md and tariffs.md) and shares no code with the product.
It reads the price file itself, and takes local time from zoneinfo instead of the offsets in the policy.
Prices are in millionths of a euro per kWh, and amounts in millionths of a euro.
"""

import csv
import hashlib
import json
import sys
from collections import Counter
from datetime import datetime, timezone
from decimal import Decimal
from zoneinfo import ZoneInfo

ZONE = ZoneInfo("Europe/Vienna")
LENGTH_S = 900
FEE, FLOOR, CAP, CREDIT_LIMIT = 5_000, -20_000, 450_000, 5_000_000_000
# Each triple is the trade price, the supplier's selling price and its buying price.
NIGHT, DAY = (160_000, 240_000, 80_000), (200_000, 320_000, 80_000)
# Each formula is a factor in thousandths and a markup. The trade price lies halfway between the other two.
FORMULAS = ((1_085, 70_000), (1_200, 150_000), (970, -10_000))


def market_prices(path, plant):
    """Returns the price of each interval number. The second row with the same local time is in winter time."""
    prices, seen, offset = {}, set(), None
    with open(path, encoding="utf-8-sig", newline="") as file:
        for start, _, text in list(csv.reader(file, delimiter=";"))[1:]:
            local = datetime.strptime(start, "%d.%m.%Y %H:%M").replace(tzinfo=ZONE, fold=int(start in seen))
            seen.add(start)
            offset = offset or local.utcoffset()
            if plant == "one-offset":
                local = local.replace(tzinfo=timezone(offset))
            if text != "-":
                price = int(Decimal(text.replace(",", ".")) * 1_000)
                prices[int(local.timestamp()) // LENGTH_S] = max(0, price) if plant == "no-negative-prices" else price
    return prices


def prices_of(interval, market, plant, seen):
    if interval not in market:
        seen["intervals on the weekly tariff"] += 1
        if plant == "free-missing-day":
            return 0, 0, 0
        return DAY if datetime.fromtimestamp(interval * LENGTH_S, ZONE).hour >= 6 else NIGHT
    free = [market[interval] * factor // 1_000 + markup for factor, markup in FORMULAS]
    seen["intervals with a negative market price"] += market[interval] < 0
    seen["intervals with a negative trade price"] += free[0] < 0
    seen["intervals at the floor"] += min(free) < FLOOR
    seen["intervals at the cap"] += max(free) > CAP
    return free if plant == "no-bounds" else [min(CAP, max(FLOOR, price)) for price in free]


def split(total, amounts):
    """Divides a total by the largest remainder method. The amounts are in tie order, and the sort is stable."""
    whole = sum(amounts.values())
    shares = {name: total * amount // whole for name, amount in amounts.items()}
    by_remainder = sorted(amounts, key=lambda name: -(total * amounts[name] % whole))
    for name in by_remainder[: total - sum(shares.values())]:
        shares[name] += 1
    return shares


def trades_of(sold, bought):
    sellers = [[name, wh] for name, wh in sold.items() if wh > 0]
    buyers = [[name, wh] for name, wh in bought.items() if wh > 0]
    while sellers:
        wh = min(sellers[0][1], buyers[0][1])
        yield sellers[0][0], buyers[0][0], wh
        for side in (sellers, buyers):
            side[0][1] -= wh
            if side[0][1] == 0:
                side.pop(0)


def down(wh, price):
    return wh * price // 1_000


def up(wh, price):
    return -(-wh * price // 1_000)


def settle(balances, positions, prices, payer):
    def post(source, target, amount):
        balances[source] -= amount
        balances[target] += amount

    trade, sells, buys = prices
    excess = {name: wh for name, wh in positions.items() if wh > 0}
    deficit = {name: -wh for name, wh in positions.items() if wh < 0}
    assert all(balances[name] > -CREDIT_LIMIT for name in deficit), "every buyer must be eligible"
    total = min(sum(excess.values()), sum(deficit.values()))
    sold, bought = split(total, excess), split(total, deficit)
    for seller, buyer, wh in trades_of(sold, bought):
        post(buyer, seller, down(wh, trade))
        post(buyer, "rounding", up(wh, trade) - down(wh, trade))
        post(buyer, "fees", up(wh, FEE))
    if payer == "street":
        for name, wh in deficit.items():
            post(name, "supplier", up(wh - bought[name], sells))
        for name, wh in excess.items():
            post("supplier", name, down(wh - sold[name], buys))


def main():
    given = json.load(sys.stdin)
    plant, addresses = given.get("plant"), given["addresses"]
    market = market_prices(given["path"], plant)
    drawn = sorted(addresses, key=lambda name: hashlib.sha256(bytes.fromhex(given["seed"] + addresses[name])).digest())
    balances = Counter({name: 0 for name in [*sorted(addresses), "supplier", "fees", "rounding"]})
    seen, days = Counter({"intervals": len(given["flows"])}), Counter()
    for interval, flows in enumerate(given["flows"], given["first"]):
        turn = interval % len(drawn)
        positions = {name: flows[name][0] - flows[name][1] for name in drawn[turn:] + drawn[:turn]}
        settle(balances, positions, prices_of(interval, market, plant, seen), given["payer"])
        days[datetime.fromtimestamp(interval * LENGTH_S, ZONE).date()] += interval in market
    seen.update({f"market prices on {day}": count for day, count in days.items() if count not in (0, 96)})
    json.dump({"balances": {name: str(amount) for name, amount in balances.items()}, "seen": seen}, sys.stdout)


main()
