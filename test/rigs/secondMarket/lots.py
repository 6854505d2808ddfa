"""Implements the ten steps of trading by lots. See docs/reference/protocol/allocation.md, "Trading by lots"."""

from collections import Counter

from auction import price_of
from offers import counting, offers_of
from plants import is_planted
from provenance import FUELS
from sharing import FOSSIL, equal, serve
from split import split


class Lots:
    """`taken` maps (seller, buyer) to Wh by fuel, in order of first allocation. `price` is the auction price."""

    def __init__(self, interval):
        self.of = interval
        self.taken = {}
        self.price = None
        self.offer()
        self.cut_into_lots()
        if interval.is_auction():
            self.find_price()
        self.keep_conditions()
        self.serve_others()
        self.pair()

    def offer(self):
        of = self.of
        bids = counting(of.bids, "buy", of.at)
        self.bids = {member: bid for member, bid in bids.items() if not of.takes_anything(member)}
        self.sells, self.buys = offers_of(of.excess, {}, 0), offers_of(of.deficit, {}, 0)
        if of.is_auction():
            floor, cap = self.bounds = int(of.policy["floor"]), int(of.policy["cap"])
            sells = offers_of(of.excess, counting(of.bids, "sell", of.at), floor)
            buys = offers_of(of.deficit, self.bids, cap)
            self.sells = {member: (max(limit, floor), wh) for member, (limit, wh) in sells.items() if limit <= cap}
            self.buys = {member: (min(limit, cap), wh) for member, (limit, wh) in buys.items() if limit >= floor}

    def cut_into_lots(self):
        lots = {
            (seller, fuel): part
            for seller, (_, wh) in self.sells.items()
            for fuel, part in split(wh, self.of.by_fuel[seller], FUELS).items()
            if part > 0
        }
        in_order = sorted(lots, key=lambda lot: (self.tier_of(lot), self.of.order.index(lot[0]), FUELS.index(lot[1])))
        self.lots = {lot: lots[lot] for lot in in_order}
        for buyer in () if self.of.charges_all else self.buys.keys() & self.of.conditions.keys():
            limit, wh = self.buys[buyer]
            self.buys[buyer] = limit, min(wh, sum(lots[lot] for lot in self.meeting(*self.of.conditions[buyer])))

    def tier_of(self, lot):
        return self.sells[lot[0]][0], self.of.mix.place(lot[1])

    def meeting(self, fuels=(), area=None):
        areas = {member: enrolled["area"] for member, enrolled in self.of.members.items()}
        is_anywhere = area is None or is_planted("area-ignored")
        return [lot for lot in self.lots if (not fuels or lot[1] in fuels) and (is_anywhere or areas[lot[0]] == area)]

    def find_price(self):
        price = self.price = price_of(self.sells, self.buys, *self.bounds)
        self.lots = {lot: wh for lot, wh in self.lots.items() if price is not None and self.tier_of(lot)[0] <= price}
        self.buys = {buyer: offer for buyer, offer in self.buys.items() if price is not None and offer[0] >= price}

    def shares_of(self, buyers):
        of = self.of
        leaves_fossil = of.mix.holds and not of.is_islanded and of.policy["supplierFuel"] in FOSSIL
        way = equal if leaves_fossil and of.chosen_split is None else of.way
        first = () if is_planted("critical-like-any") else of.critical
        amounts = {buyer: self.buys[buyer][1] for buyer in buyers}
        tiers = {buyer: (buyer not in first, buyer in of.ineligible, -self.buys[buyer][0]) for buyer in buyers}
        return serve(sum(self.lots.values()), amounts, way, of.order, tiers.get)

    def keep_conditions(self):
        of = self.of

        def turn(buyer):
            fuels, area = of.conditions[buyer]
            return buyer not in of.critical, len(fuels) or len(FUELS), area is None, of.order.index(buyer)

        self.open = self.shares_of(self.buys)
        for buyer in sorted(self.buys.keys() & of.conditions.keys(), key=turn):
            self.take(buyer, self.meeting(*of.conditions[buyer]))

    def serve_others(self):
        if not self.of.charges_all:
            self.open = self.shares_of(self.buys.keys() - self.of.conditions.keys())
        left = sum(self.open.values())
        for tier in sorted({self.tier_of(lot) for lot in self.lots}):
            by_seller = {}
            for (seller, fuel), wh in self.lots.items():
                if self.tier_of((seller, fuel)) == tier:
                    by_seller.setdefault(seller, {})[fuel] = wh
            amounts = {seller: sum(own.values()) for seller, own in by_seller.items()}
            for seller, share in serve(left, amounts, self.of.way, self.of.order).items():
                self.lots |= {(seller, fuel): wh for fuel, wh in split(share, by_seller[seller], FUELS).items()}
                left -= share

    def pair(self):
        of = self.of
        buyers = [member for member in of.order if member in self.open]
        for buyer in buyers if of.is_auction() or of.mix.holds else ():
            bid = self.bids.get(buyer)
            if bid and (bid["fuel"] or bid["area"]):
                self.take(buyer, self.meeting([bid["fuel"]] if bid["fuel"] else (), bid["area"]))
        for buyer in sorted(buyers, key=lambda one: (one in of.critical, -of.deficit[one])) if of.mix.holds else ():
            self.take(buyer, self.meeting(FOSSIL))
        for buyer in buyers:
            self.take(buyer, self.meeting())

    def take(self, buyer, lots):
        for seller, fuel in lots:
            wh = min(self.open[buyer], self.lots[seller, fuel])
            if wh > 0:
                self.taken.setdefault((seller, buyer), Counter())[fuel] += wh
                self.open[buyer] -= wh
                self.lots[seller, fuel] -= wh
