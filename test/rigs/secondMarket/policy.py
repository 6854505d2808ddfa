"""Finds the policy of an interval and its terms. See docs/reference/protocol/settlement.md, "Policy"."""

from plants import is_planted
from tariffs import unreplaced, weekly_prices

MS_PER_DAY = 86_400_000


def policy_at(given, interval):
    """Returns the policy whose window [from, to) contains the interval, an expired one that continues, or None."""
    begun = [policy for policy in unreplaced(given["policies"]) if policy["from"] <= interval]
    last = max(begun, key=lambda policy: policy["from"], default=None)
    if last is None or interval < last["to"]:
        return last
    return last if given["edition"] >= 3 and last.get("afterEnd") != "free" else None


def cycle_of(policy, interval_ms):
    """Returns how many of its last intervals a policy repeats after its end."""
    if policy.get("afterEnd") == "last-price" or is_planted("last-price-always"):
        return 1
    length = policy["to"] - policy["from"]
    cycles = (ceil_div(7 * MS_PER_DAY, interval_ms), ceil_div(MS_PER_DAY, interval_ms), length)
    return next(cycle for cycle in cycles if cycle <= length)


def step_at(given, policy, interval):
    """Returns an interval's prices in µcoin per kWh, from the weekly prices or the last step that has begun."""
    if weekly := weekly_prices(given, policy, interval):
        return weekly
    if interval >= policy["to"]:
        cycle = cycle_of(policy, given["intervalMs"])
        interval = policy["to"] - cycle + (interval - policy["to"]) % cycle
    begun = [step for step in policy["prices"] if step["from"] <= interval]
    return {name: int(begun[-1][name]) for name in ("trade", "supplierSells", "supplierBuys")}


def credit_limit(policy, member):
    """Returns how far below 0 a member's balance may be while it can still buy, in µcoin."""
    own = {bytes.fromhex(entry): int(limit) for entry, limit in policy["creditLimits"]}
    return own.get(member, int(policy["creditLimit"]))


def is_eligible(policy, member, balance):
    """Returns whether the member may buy on credit, given its balance before the block."""
    return policy is None or balance > -credit_limit(policy, member)


def rating_at(policy, member):
    """Returns a member's connection rating in W, from the policy or else from its enrolment."""
    ratings = dict(policy["connectionRatings"]) if policy is not None else {}
    return ratings.get(member["id"], member["ratingW"])


def carbon_premium(policy, fuels):
    """Returns the carbon premium in µcoin for Wh by fuel, rounded up once. A fuel that the policy omits is free."""
    grams = dict(policy["carbon"]["grams"])
    scaled = sum(wh * int(grams.get(fuel, 0)) for fuel, wh in fuels)
    return ceil_div(scaled * int(policy["carbon"]["rate"]), 10**6)


def ceil_div(dividend, divisor):
    return -(-dividend // divisor)
