"""Computes what devices delivered, and what they are asked to do next.

See docs/reference/protocol/dispatch.md, "Delivery" and "Plan".
"""

from collections import Counter, namedtuple

from address import member_text
from plants import is_planted
from policy import ceil_div, policy_at, step_at
from provenance import FUELS

Dispatch = namedtuple("Dispatch", "member action fuel wh called")
Offer = namedtuple("Offer", "member action fuel wh total price first to least")
FORGIVEN_AFTER = 96
BARRED_FROM = 3


def number(text):
    return None if text is None else int(text)


def span_at(spans, interval):
    return next((span for span in spans if span["from"] <= interval < span["to"]), None)


def gives(device):
    return device.action != "charge"


def signed(device, wh):
    return wh if gives(device) else -wh


def less(offer, wh):
    return offer._replace(wh=max(0, offer.wh - wh), least=max(0, (offer.least or 0) - wh))


def in_turn(wh, queue):
    found = Counter()
    for offer in queue:
        share = min(wh, offer.wh)
        if share > 0 and (share >= offer.least or is_planted("least-ignored")):
            found[offer[:3]] = share
            wh -= share
    return found


def device_of(entry):
    return bytes.fromhex(entry["member"]), entry["action"], entry["fuel"], int(entry["wh"])


class Devices:
    """The deliveries of an interval, the offers and misses after it, and the plan for two intervals later."""

    def __init__(self, interval):
        self.of = interval
        self.plans = {
            plan["interval"]: [
                plan["givenAt"],
                number(plan["promised"]),
                [Dispatch(*device_of(entry), int(entry["called"])) for entry in plan["dispatches"]],
            ]
            for plan in interval.grid["plans"]
        }
        made_at, self.was_promised, due = self.plans.get(interval.at, (None, None, []))
        if made_at == interval.given["height"]:
            self.was_promised, due = None, []
        self.deliveries = [(one, *self.delivery_of(one)) for one in due if one.member in interval.members]
        self.delivered = {one[:3]: wh for one, wh, _ in self.deliveries}
        self.move_offers()
        self.move_misses()
        self.plan()

    def delivery_of(self, dispatch):
        measured = self.of.measured.get(dispatch.member)
        if measured is None:
            return 0, "unknown"
        wh = min(dispatch.wh, self.of.generated(dispatch.member).get(dispatch.fuel, 0) if gives(dispatch) else measured.consumed)
        may_lack = dispatch.wh // 10 + ceil_div(measured.resolution_milli_wh, 1_000)
        if not gives(dispatch):
            return wh, "short" if self.of.follows_flows and dispatch.wh - wh > may_lack else "unknown"
        return wh, "kept" if dispatch.wh - wh <= may_lack else "short"

    def move_offers(self):
        self.offers = []
        for entry in self.of.grid["offers"]:
            terms = number(entry["total"]), int(entry["price"]), entry["from"], entry["to"], number(entry.get("least"))
            offer = Offer(*device_of(entry), *terms)
            if offer.total is not None:
                offer = offer._replace(total=max(0, offer.total - self.delivered.get(offer[:3], 0)))
            if offer.total != 0 and (offer.to is None or offer.to > self.of.at + 1):
                self.offers.append(offer)

    def move_misses(self):
        before = {bytes.fromhex(one["member"]): (one["count"], one["last"]) for one in self.of.grid["misses"]}
        self.misses = {}
        for member in self.of.members:
            results = {result for one, _, result in self.deliveries if one.member == member}
            count, last = before.get(member, (0, None))
            if "short" in results:
                self.misses[member] = count + 1, self.of.at
            elif count and "kept" not in results and self.of.at < last + FORGIVEN_AFTER:
                self.misses[member] = count, last

    def open_offers(self, then):
        next_plan = {one[:3]: one.wh for one in self.plans.get(then - 1, [[]])[-1]}
        for offer in self.offers:
            is_barred = self.misses.get(offer.member, [0])[0] >= BARRED_FROM and not is_planted("never-barred")
            holds = offer.first <= then and (offer.to is None or then < offer.to)
            wh = offer.wh if offer.total is None else min(offer.wh, offer.total - next_plan.get(offer[:3], 0))
            if holds and wh > 0 and offer.member in self.of.measured and not is_barred:
                yield offer._replace(wh=wh)

    def unasked(self, member, action, fuel):
        is_its_own = action != "charge" and (member, action, fuel) not in self.delivered
        return self.of.generated(member).get(fuel, 0) if is_its_own else 0

    def going_price(self, policy, then):
        if policy["pricing"] != "auction":
            return step_at(self.of.given, policy, then)["trade"]
        is_found = self.of.is_auction() and self.of.price is not None
        return self.of.price if is_found else (int(policy["floor"]) + int(policy["cap"])) // 2

    def plan(self):
        of, then = self.of, self.of.at + 2
        policy, call = policy_at(of.given, then), span_at(of.grid["calls"], then)
        offers = list(self.open_offers(then)) if policy else []
        offers = [less(one, self.unasked(*one[:3])) for one in offers]
        brought = sum(signed(one, wh) for one, wh, _ in self.deliveries)
        held_back = sum(
            max(0, wanted - max(0, -of.measured[member].position))
            for member, (_, wanted) in of.standing("consumption").items()
            if member in of.measured
        )
        expected = of.net() - brought - held_back + self.generation_held_back()
        self.called = int(call["wh"]) if call else 0
        asked = self.dispatched(offers, expected, call, policy and self.going_price(policy, then))
        self.dispatches = [one._replace(wh=one.wh + self.unasked(*one[:3])) for one in asked]
        given = sum(one.wh for one in asked if gives(one))
        self.promised = call and max(0, min(self.called, expected + given))
        self.change = sum(signed(one, one.wh) for one in asked) - brought
        self.additional = Counter()
        for one, wh in [(one, one.wh) for one in asked] + [(one, -wh) for one, wh, _ in self.deliveries]:
            self.additional[one.member] += wh if gives(one) else 0
        if call or self.dispatches:
            self.plans[then] = [of.given["height"], self.promised, self.dispatches]

    def generation_held_back(self):
        of = self.of
        orders = of.standing("generation") if of.follows_flows else {}
        measured = [(of.measured[member].position, *order) for member, order in orders.items() if member in of.measured]
        return sum(max(0, wanted - max(limit, position)) for position, limit, wanted in measured if 2 * position >= limit)

    def dispatched(self, offers, expected, call, going):
        mix = self.of.mix
        may_run = mix.behind if mix.holds and not self.of.is_islanded and not call else FUELS
        giving = [one for one in offers if gives(one)]
        cheap = [one for one in giving if one.price <= going and (one.action != "run" or one.fuel in may_run)]
        surplus = self.seek(expected - self.called, [one for one in offers if not gives(one) and one.price >= going])
        deficit = self.seek(-expected, cheap)
        lack = -expected - sum(deficit.values())
        if self.of.is_islanded and lack > 0:
            larger = [one for one in self.queue(cheap) if not deficit[one[:3]] and one.least > lack]
            deficit += Counter({one[:3]: one.least for one in [one for one in larger if lack * going >= one.least * one.price][:1]})
        reached = expected + sum(deficit.values())
        left = [less(one, deficit[one[:3]]) for one in giving if call and one.price <= int(call["price"])]
        called = self.seek(self.called - max(0, reached), left)
        if reached + sum(called.values()) <= 0:
            called.clear()
        dispatches = [Dispatch(*device, wh, called[device]) for device, wh in (surplus + deficit + called).items()]
        return sorted(dispatches, key=lambda one: (member_text(one.member), FUELS.index(one.fuel)))

    def queue(self, offers):
        def merit(one):
            tie = self.of.order.index(one.member), FUELS.index(one.fuel)
            return self.of.mix.place(one.fuel), signed(one, one.price), tie

        return sorted((one for one in offers if one.wh > 0 and one.wh >= one.least), key=merit)

    def seek(self, wh, offers):
        queue = self.queue(offers)
        found = in_turn(wh, queue)
        first = next((one for one in queue if not found[one[:3]] and one.least <= wh), None)
        if first is None or sum(found.values()) >= wh:
            return found
        second = in_turn(wh - first.least, [one for one in queue if one != first]) + Counter({first[:3]: first.least})
        return second if sum(second.values()) > sum(found.values()) else found
