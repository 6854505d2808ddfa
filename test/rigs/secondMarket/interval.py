"""Settles one interval from its readings, and encodes it as a block does.

See docs/reference/protocol/settlement.md, "Encoding".
"""

from functools import partial

from accounts import Money, is_within_bounds, postings
from address import member_text
from balance import allocate, excess_and_deficit, residuals_of, signal_of, stop_of, walk
from cbor import Encoded, encode
from compliance import entry_of
from corrections import adjustment_of
from curtail import consumption_limits, generation_limits, orders_after, spare_feed_in
from measure import measure
from offers import auctioned, counting, island_bids, wished_pairs
from plants import is_planted
from policy import is_eligible, policy_at, step_at
from provenance import excess_by_fuel, fuels_of_trades
from settlement import fee_of, imbalance_entry, residual_entry, trade_entry
from split import split, tie_order
from tariffs import supplier_payer
from totals import street_totals


def settled_interval(given, rules=None):
    """Returns the canonical encoding of one input line's settled interval, and of the money and boundaries after it."""
    interval = (rules or Interval)(given)
    edges = [counted.remembered() for _, counted in interval.counted()]
    return encode([interval.layout(), interval.money.layout(), *edges])


class Interval:
    """Settles one interval step by step."""

    def __init__(self, given):
        self.given = given
        self.at = given["interval"]
        self.is_islanded = given["mode"] == "islanded"
        self.follows_flows = given["edition"] >= 5
        self.charges_all = self.is_islanded and self.follows_flows
        self.members = {bytes.fromhex(member["id"]): member for member in given["members"]}
        self.order = tie_order(bytes.fromhex(given["seed"]), list(self.members), self.at)
        self.policy = policy_at(given, self.at)
        self.step = None if self.policy is None else step_at(given, self.policy, self.at)
        self.bids = island_bids(given["bids"], self.policy) if self.charges_all and self.policy else given["bids"]
        self.measure_members()
        self.allocate()
        self.pair()
        self.settle()
        self.adjust()

    def measure_members(self):
        results = {member: measure(self.given, self.policy, enrolled) for member, enrolled in self.members.items()}
        self.missing = {member: found for member, found in results.items() if isinstance(found, str)}
        self.measured = {member: found for member, found in results.items() if member not in self.missing}
        self.money = Money(self.given["money"])
        self.ineligible = [
            member
            for member, found in self.measured.items()
            if found.position < 0 and not is_eligible(self.policy, member, self.money.of(member))
        ]

    def allocate(self):
        positions = {member: found.position for member, found in self.measured.items()}
        self.excess, deficit = excess_and_deficit(positions)
        self.barred = {member: wh for member, wh in deficit.items() if member in self.ineligible and not self.charges_all}
        self.deficit = {member: wh for member, wh in deficit.items() if member not in self.barred}
        self.price = None if self.step is None else self.step["trade"]
        if self.is_auction():
            self.price, self.sold, self.bought = auctioned(
                self.excess, self.deficit, self.bids, self.at, self.policy, self.order
            )
        else:
            self.sold, self.bought = allocate(self.excess, self.deficit, self.order)
        self.signal = signal_of(self.excess, self.deficit, self.sold)

    def is_auction(self):
        return self.policy is not None and self.policy["pricing"] == "auction"

    def pair(self):
        self.by_fuel = {member: excess_by_fuel(wh, self.measured[member].by_fuel) for member, wh in self.excess.items()}
        wished, sold, bought = [], self.sold, self.bought
        if self.is_auction():
            areas = {member: enrolled["area"] for member, enrolled in self.members.items()}
            buys = counting(self.bids, "buy", self.at)
            wished, sold, bought = wished_pairs(sold, bought, buys, areas, self.by_fuel, self.order)
        self.trades = wished + walk(sold, bought, self.order)

    def traded_fuels(self):
        return fuels_of_trades(self.trades, {member: dict(left) for member, left in self.by_fuel.items()})

    def standing(self, kind):
        """Maps each member to the (limit, wanted) of the order that applies to the interval."""
        return {
            bytes.fromhex(order["member"]): (int(order["max"]), int(order["wanted"]))
            for order in self.given["orders"]
            if order["kind"] == kind
        }

    def orders(self):
        missing = {*self.missing, *(self.barred if self.is_islanded else ())}
        kind = "consumption" if self.is_islanded else "generation"
        if self.is_islanded:
            amounts, limits, spare = self.deficit, consumption_limits(self.deficit, self.bought), self.signal[3]
        else:
            limit = None if self.policy is None else self.policy["feedInLimit"]
            if limit is None:
                return []
            allowance, spare = self.allowance(int(limit))
            amounts, limits = self.excess, generation_limits(self.excess, self.sold, allowance, self.order)
        found = orders_after(self.at, amounts, limits, spare, self.standing(kind), missing, partial(split, order=self.order))
        return by_text((member, kind, *rest) for member, *rest in found)

    def allowance(self, limit):
        """Returns how much may stay unsold under a feed-in limit, and how much of that is unused."""
        if not self.follows_flows:
            return limit, spare_feed_in(self.signal, limit)
        drawn = sum(wh for _, kind, wh in self.residuals() if kind == "bought")
        allowance = limit + (0 if is_planted("limit-on-paper") else drawn)
        return allowance, max(0, allowance - self.signal[3])

    def residuals(self):
        barred = self.barred.items()
        if self.charges_all:
            return by_text((one, "imbalance", wh - self.bought[one]) for one, wh in self.deficit.items() if wh > self.bought[one])
        if self.is_islanded:
            return by_text((member, "imbalance", wh) for member, wh in barred)
        usual = residuals_of(self.excess, self.deficit, self.sold, self.bought)
        return by_text(usual + [(member, "bought", wh) for member, wh in barred])

    def compliance(self):
        entries = []
        for order in self.given["orders"]:
            member = bytes.fromhex(order["member"])
            if member in self.members:
                found = self.measured.get(member)
                is_unseen = order["kind"] == "generation" and found and found.counted and found.counted.owing()
                entries.append(entry_of(member, order, None if is_unseen else found))
        return by_text(entries)

    def settle(self):
        """Returns the settlement and the money after it. No money moves without a policy or beyond 64 bits."""
        self.settlement = None
        if self.policy is None:
            return
        fuels = self.traded_fuels()
        price = (int(self.policy["floor"]) + int(self.policy["cap"])) // 2 if self.price is None else self.price
        fees = {member: fee_of(self.policy, self.step, price, member in self.ineligible) for member in self.deficit}
        trades = [trade_entry(self.policy, price, fees[to], wh, of) for (_, to, wh), of in zip(self.trades, fuels)]
        residuals = [
            imbalance_entry(price + fees[member], wh) if self.charges_all else residual_entry(self.policy, self.step, kind, wh)
            for member, kind, wh in self.residuals()
        ]
        payer = supplier_payer(self.given, self.policy)
        if payer == "homes":
            residuals = [[price_per_kwh, 0, 0] for price_per_kwh, _, _ in residuals]
        if not is_within_bounds(trades, residuals):
            return
        money = self.money.after(postings(self.trades, trades, self.residuals(), residuals))
        if money is None:
            return
        self.money = money
        ineligible = [member for member, in by_text((member,) for member in self.ineligible)]
        self.settlement = [self.policy["version"], self.price, ineligible, trades, residuals]
        if payer is not None:
            self.settlement.append([self.step["supplierSells"], self.step["supplierBuys"], payer])

    def counted(self):
        """Returns each (member, counted energy), sorted by member. The list is empty before protocol version 3."""
        return by_text((member, found.counted) for member, found in self.measured.items() if found.counted)

    def adjust(self):
        self.adjustments = []
        for _, counted in self.counted():
            if counted.arrears or any(counted.set_apart) or counted.over:
                adjustment, self.money = adjustment_of(self.given, counted, self.money)
                self.adjustments.append(adjustment)

    def layout(self):
        """Returns the interval as a block encodes it."""
        readings = by_text(
            (bytes.fromhex(entry["member"]), Encoded(bytes.fromhex(entry["encoded"]))) for entry in self.given["readings"]
        )
        return [
            self.at,
            [encoded for _, encoded in readings],
            by_text(self.missing.items()),
            self.trades,
            self.signal,
            stop_of(self.signal),
            self.orders(),
            self.residuals(),
            self.compliance(),
            self.settlement,
            *([street_totals(self)] if self.given["edition"] >= 2 else []),
            *([self.adjustments] if self.adjustments else []),
        ]


def by_text(entries):
    """Sorts entries that begin with a member by the text of that member's address."""
    return sorted(entries, key=lambda entry: member_text(entry[0]))
