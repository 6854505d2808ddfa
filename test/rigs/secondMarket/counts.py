"""Computes a reading's counted and netted energy from protocol version 3 on.

See docs/reference/protocol/late-energy.md, "Plausibility limits" and "Netting".
"""

from energy import MS_PER_HOUR, advances, carried_at_most
from plants import is_planted
from policy import policy_at, rating_at

BELIEVED_RATINGS = 4
BELIEVED_W = 100_000
USUAL_NETTING_HOURS = 6


def is_unread(enrolled, stated):
    return enrolled["role"] == "generation" and stated["resolutionMilliWh"] == 0


def is_in_arrears(member, enrolled, stated):
    """Returns whether a meter's advance in a measured reading is paid as arrears."""
    has_grid = any(meter["role"] == "grid" for meter in member["meters"])
    return is_unread(enrolled, stated) and not has_grid and not is_planted("arrears-traded")


class Counted:
    """A, G and C of a member's reading. `energy` is (E_G, E_C), and `gap` contains or precedes the reading."""

    def __init__(self, given, member, energy, gap):
        self.given, self.member, self.gap = given, member, gap
        stated = member["stated"]
        self.meters = list(zip(member["meters"], stated["meters"]))
        self.advance = advances([meter["role"] for meter in member["meters"]], stated["meters"])
        self.is_span = "from" in stated
        self.is_derived = "generation" in self.advance and "grid" in self.advance
        self.first, self.last = stated.get("from", given["interval"]), given["interval"]
        self.length = self.last - self.first + 1
        self.policy = policy_at(given, self.last)
        self.rated = carried_at_most(rating_at(self.policy, member), given["intervalMs"], given["timeLapse"])
        self.believed = max(
            BELIEVED_RATINGS * self.rated, carried_at_most(BELIEVED_W, given["intervalMs"], given["timeLapse"])
        )
        self.since = self.unread_since()
        self.priced_from = self.first if self.since is None or self.is_derived else self.since
        self.arrears, self.generated, self.consumed = self.bounded(*energy)
        self.set_apart = [energy[0] - self.generated - self.arrears, energy[1] - self.consumed]
        self.over = max(self.consumed - self.generated - self.rated * self.length, 0)

    def unread_since(self):
        before = self.member["edge"] if self.gap is None else self.gap["before"]
        remembered = None if before is None or is_planted("since-forgotten") else before["since"]
        if self.is_span:
            return remembered
        if not any(is_unread(*meter) for meter in self.meters):
            return None
        if remembered is not None:
            return remembered
        return self.first if self.gap is None else self.gap["from"]

    def owing(self):
        """Returns the meters whose advance is arrears."""
        return [] if self.is_span else [own for of, own in self.meters if is_in_arrears(self.member, of, own)]

    def bounded(self, generated, consumed):
        """Returns (A, G, C) after the five steps of the specification."""
        rated, believed, length = self.rated, self.believed, self.length
        unread_for = length if self.since is None else self.last - self.since + 1
        made_in = unread_for if self.is_span or self.is_derived else 1
        arrears = sum(int(meter["end"][0]) - int(meter["start"][0]) for meter in self.owing())
        generated -= arrears
        arrears = 0 if arrears > believed * unread_for else min(arrears, rated * unread_for)
        if generated > believed * made_in:
            consumed -= min(generated, consumed) if self.is_derived else 0
            generated = 0
        if consumed < -rated * length:
            consumed = 0
        if consumed - generated > (rated if is_planted("overload-free") else believed) * length:
            consumed = generated + rated * length
        return arrears, min(generated, consumed + rated * (length if self.is_derived else made_in)), consumed

    def met(self):
        """Returns the Wh of generation and consumption that are netted, and therefore have no price."""
        both = min(self.generated, self.consumed)
        if not self.is_span or self.priced_from == self.last:
            return both
        kept = self.advance["generation"][0] - self.advance["grid"][1] if self.is_derived else 0
        if kept < -self.believed * self.length:
            kept = 0
        return min(both, kept + self.length * self.netted())

    def netted(self):
        """Returns m for a catch-up reading."""
        hours = (self.policy or {}).get("nettingHours", USUAL_NETTING_HOURS)
        is_short = self.length * self.given["intervalMs"] <= hours * MS_PER_HOUR or is_planted("netted-for-ever")
        if not is_short or (self.first, self.last) != (self.gap["from"], self.gap["to"]):
            return 0
        return min(0 if edge is None else int(edge["bothWays"]) for edge in (self.gap["before"], self.gap["after"]))

    def remembered(self):
        """Returns [two-way energy, unread-since interval] for the reading's last boundary."""
        if self.is_span:
            return [0, self.since]
        return [min(self.advance["grid"]) if "grid" in self.advance else self.met(), self.since]

    def basis(self, met):
        return [self.priced_from, met, *self.set_apart, self.over]
