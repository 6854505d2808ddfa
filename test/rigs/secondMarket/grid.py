"""Settles an interval with everything that protocol version 4 adds to the market.

See docs/reference/protocol/allocation.md, docs/reference/protocol/dispatch.md.
"""

from collections import Counter

from accounts import MOST_COINS
from balance import signal_of
from cbor import encode
from curtail import FIRST_BOUND, orders_after
from dispatch import Devices, gives, number, span_at
from interval import Interval, by_text, settled_interval
from lots import Lots
from plants import is_planted
from provenance import FUELS
from sharing import Mix, serve, way_of
from split import split
from totals import street_totals

RECORD_PLACE = 14
MOST_TALLIED = 2**62
UNUSED_GRID = dict.fromkeys(("supply", "calls", "offers", "conditions", "plans", "misses"), ()) | {"mix": None}


def settled_without_grid(given):
    """Like `settled_interval`. From protocol version 5 on, even a street without grid services may trade by lots."""
    if given["edition"] < 5:
        return settled_interval(given)
    return settled_interval(given | {"grid": UNUSED_GRID, "critical": [], "height": 0}, GridInterval)


def settled_with_grid(given):
    """Like `settled_interval`, but also encodes the grid state after the interval."""
    interval = GridInterval(given)
    edges = [counted.remembered() for _, counted in interval.counted()]
    return encode([interval.layout(), interval.money.layout(), *edges, interval.grid_after()])


def listed(by_fuel):
    return [(fuel, by_fuel[fuel]) for fuel in FUELS if by_fuel.get(fuel, 0) > 0]


class GridInterval(Interval):
    def measure_members(self):
        super().measure_members()
        self.grid = self.given["grid"]
        self.critical = {bytes.fromhex(member) for member in self.given["critical"]}
        self.ineligible = [member for member in self.ineligible if member not in self.critical]
        self.chosen_split = (self.policy or {}).get("split")
        self.way = way_of(self.chosen_split)
        self.mix = Mix(self.given, self.policy, self.grid["mix"])
        self.stated = {bytes.fromhex(one["member"]): (one["fuels"], one["area"]) for one in self.grid["conditions"]}

    def takes_anything(self, member):
        return self.is_islanded and not self.charges_all and member in self.critical

    def generated(self, member):
        found = self.measured[member]
        return split(min(found.generated, sum(found.by_fuel.values())), found.by_fuel, FUELS)

    def net(self):
        return sum(found.position for found in self.measured.values())

    def pair(self):
        super().pair()
        choosing = [member for member in self.deficit if not self.takes_anything(member)]
        self.conditions = {member: self.stated[member] for member in choosing if member in self.stated}
        self.lots = None
        has_tiers = self.deficit.keys() & {*self.critical, *self.ineligible}
        if self.chosen_split == "equal" or self.mix.holds or self.conditions or has_tiers:
            self.lots = Lots(self)
            self.trades = [(*pair, sum(fuels.values())) for pair, fuels in self.lots.taken.items()]
            self.sold = {member: sum(wh for of, _, wh in self.trades if of == member) for member in self.excess}
            self.bought = {member: sum(wh for _, of, wh in self.trades if of == member) for member in self.deficit}
            self.signal = signal_of(self.excess, self.deficit, self.sold)
            if self.is_auction():
                self.price = self.lots.price if self.trades else None
        self.devices = Devices(self)

    def traded_fuels(self):
        return super().traded_fuels() if self.lots is None else [listed(of) for of in self.lots.taken.values()]

    def settle(self):
        self.tariff = None
        span = span_at(self.grid["supply"], self.at)
        if self.step and span:
            usual = sells, buys = self.step["supplierSells"], self.step["supplierBuys"]
            sells = sells if span["sells"] is None else min(sells, int(span["sells"]))
            buys = buys if span["buys"] is None else max(buys, int(span["buys"]))
            self.step |= {"supplierSells": sells, "supplierBuys": buys}
            self.tariff = None if (sells, buys) == usual else (sells, buys)
        super().settle()

    def adjust(self):
        super().adjust()
        self.answer, self.rewards = None, []
        call = span_at(self.grid["calls"], self.at)
        if call is None:
            return
        asked, price = int(call["wh"]), int(call["price"])
        given = max(0, min(asked, self.net()))
        if self.settlement is not None:
            self.reward(given, price)
        self.answer = [asked, self.devices.was_promised, given, price, sum(entry[-1] for entry in self.rewards)]

    def reward(self, given, price):
        delivered = Counter()
        for dispatch, wh, _ in self.devices.deliveries:
            delivered[dispatch.member] += max(0, dispatch.called - (dispatch.wh - wh))
        own = {member: min(wh, delivered[member]) for member, wh in self.excess.items()}
        fed_in = {member: max(0, wh - self.sold[member] - own[member]) for member, wh in self.excess.items()}
        shares = serve(max(0, given - sum(own.values())), fed_in, split, self.order)
        fed_in_rate = price - (0 if is_planted("reward-on-top") else self.step["supplierBuys"])
        rewards, amounts = [], Counter()
        for member, wh in own.items():
            fed = min(wh, self.excess[member] - self.sold[member]) if self.follows_flows else wh
            by_rate = Counter({fed_in_rate: fed + shares[member]})
            if wh > fed:
                by_rate[price - self.price] += wh - fed
            rewards += [(member, part, rate, part * rate // 1_000) for rate, part in by_rate.items() if part > 0 and rate > 0]
        for member, *_, amount in rewards:
            amounts[member] += amount
        after = self.money.after(dict(amounts) | {"supplier": -sum(amounts.values())})
        if after is not None and sum(amounts.values()) <= MOST_COINS:
            self.money = after
            self.rewards = by_text(rewards)

    def orders(self):
        kind = "consumption" if self.is_islanded else "generation"
        found = (self.island_orders if self.is_islanded else self.feed_in_orders)(self.standing(kind))
        return by_text((member, kind, *rest) for member, *rest in found)

    def island_orders(self, standing):
        def share(total, amounts):
            return serve(total, amounts, self.way, self.order)

        change, critical = self.devices.change, self.critical & self.measured.keys()
        if self.follows_flows:
            change -= sum(max(0, self.devices.additional[member]) for member in self.devices.misses)
        pool = max(0, self.signal[0] + change)
        needs = {member: max(self.deficit.get(member, 0), standing.get(member, (0, 0))[1]) for member in critical}
        first = [(one, self.at + FIRST_BOUND, wh, needs[one]) for one, wh in share(pool, needs).items() if wh < needs[one]]
        rest = max(0, pool - sum(needs.values()))
        bought = {member: wh for member, wh in self.bought.items() if member not in critical}
        lacked = {member: self.deficit[member] - wh for member, wh in bought.items()}
        kept, more = share(rest, bought), share(max(0, min(change, rest - sum(bought.values()))), lacked)
        limits = {one: (kept[one] + more[one], kept[one] + more[one] < self.deficit[one]) for one in bought}
        spare = rest - sum(limit for limit, _ in limits.values())
        others = {member: order for member, order in standing.items() if member not in self.critical}
        return first + orders_after(self.at, self.deficit, limits, spare, others, {*self.missing, *self.barred}, share)

    def feed_in_orders(self, standing):
        def tier_of(member):
            fuels = listed(self.generated(member)) if member in self.measured else ()
            return max((self.mix.place(fuel) for fuel, _ in fuels), default=len(FUELS)) if self.mix.holds else 0

        def share(total, amounts):
            return serve(total, amounts, self.way, self.order, tier_of)

        if self.policy is None or self.policy["feedInLimit"] is None:
            return []
        change = sum(self.devices.additional.values()) if self.follows_flows else self.devices.change
        limit, spare = self.allowance(max(int(self.policy["feedInLimit"]), self.devices.called) + max(0, -change))
        unsold = {member: wh - self.sold[member] for member, wh in self.excess.items()}
        limits = {member: (self.sold[member] + wh, wh < unsold[member]) for member, wh in share(limit, unsold).items()}
        found = orders_after(self.at, self.excess, limits, spare, standing, set(self.missing), share)
        if self.follows_flows:
            raised = [(member, at, self.with_room(member, most), wanted) for member, at, most, wanted in found]
            return [order for order in raised if order[2] < order[3]]
        asked = {one.member for one in self.devices.dispatches if gives(one)}
        return [order for order in found if order[0] not in asked]

    def with_room(self, member, limit):
        more = self.devices.additional[member]
        return max(limit, self.measured[member].position + more) if more > 0 else limit

    def met(self, buyer):
        lots = self.lots.meeting(*self.conditions[buyer])
        return sum(self.lots.taken.get((seller, buyer), {}).get(fuel, 0) for seller, fuel in lots)

    def layout(self):
        devices, before = self.devices, super().layout()
        kept = by_text((one, self.met(one), self.deficit[one] - self.met(one)) for one in self.conditions)
        record = [self.tariff, self.answer, devices.promised, devices.dispatches, devices.deliveries, self.rewards, kept]
        if all(part in (None, []) for part in record):
            return before
        return before + [None] * (RECORD_PLACE - len(before)) + [record]

    def grid_after(self):
        def lasting(spans, *fields):
            return [[number(one[field]) for field in ("from", "to", *fields)] for one in spans if one["to"] > self.at + 1]

        devices = self.devices
        tally = Counter(self.mix.tally) + Counter(dict(street_totals(self)[-1]))
        tallies = [listed(kept) for kept in self.mix.tallies]
        tallies[self.mix.entry] = listed({fuel: min(wh, MOST_TALLIED) for fuel, wh in tally.items()})
        first, *later = tallies
        return [
            None,
            [0, 0],
            lasting(self.grid["supply"], "deficit", "sells", "buys"),
            lasting(self.grid["calls"], "wh", "price"),
            [(offer.member, offer[1:-1] if offer.least is None else offer[1:]) for offer in devices.offers],
            by_text(self.stated.items()),
            [(at, *plan) for at, plan in sorted(devices.plans.items()) if at > self.at],
            by_text((member, *misses) for member, misses in devices.misses.items()),
            [self.policy["version"], first, *([later] if later else [])] if self.mix.holds else None,
        ]
