"""Applies the tariff of a policy. See docs/reference/protocol/tariffs.md."""

from plants import is_planted

PRICE_NAMES = ("trade", "supplierSells", "supplierBuys")
MINUTES_PER_DAY = 1_440


def unreplaced(policies):
    """Returns the policies after each has ended the older ones that it overlaps."""
    standing = []
    for new in sorted(policies, key=lambda policy: policy["version"]):
        overlapped = [old for old in standing if old["from"] < new["to"] and new["from"] < old["to"]]
        ended = [old | {"to": new["from"]} for old in overlapped if old["from"] < new["from"]]
        standing = [old for old in standing if old not in overlapped] + ended + [new]
    return standing


def minute_of_week(given, tariff, interval):
    offset = [entry["minutes"] for entry in tariff["offsets"] if entry["from"] <= interval][-1]
    return (interval * given["intervalMs"] // 60_000 + offset + 4_320) % 10_080


def weekly_prices(given, policy, interval):
    """Returns an interval's prices in µcoin per kWh, or None if the policy has no weekly prices."""
    tariff = policy.get("tariff")
    if not tariff or not tariff["week"]:
        return None
    at = min(interval, policy["to"] - 1) if policy.get("afterEnd") == "last-price" else interval
    entry = [entry for entry in tariff["week"] if entry["minute"] <= minute_of_week(given, tariff, at)][-1]
    return {name: int(entry[name]) for name in PRICE_NAMES} | dated_prices(given, policy, interval)


def dated_prices(given, policy, interval):
    """Returns the prices that follow from the interval's market price, if the publisher has stated one."""
    terms = policy["tariff"]["dated"]
    stated = [
        int(series["prices"][(interval - series["from"]) // series["step"]])
        for series in given["series"]
        if terms and series["publisher"] == terms["publisher"]
        if 0 <= interval - series["from"] < series["step"] * len(series["prices"])
    ]
    if not stated:
        return {}
    market = stated[0 if is_planted("oldest-series") else -1]
    formulas = {name: terms[name] for name in PRICE_NAMES if terms[name]}
    derived = {name: market * one["permille"] // 1_000 + int(one["markup"]) for name, one in formulas.items()}
    return {name: min(int(policy["cap"]), max(int(policy["floor"]), price)) for name, price in derived.items()}


def supplier_payer(given, policy):
    """Returns "homes" or "street", or None without a tariff or a supplier."""
    tariff = policy and policy.get("tariff")
    if not tariff or given["mode"] == "islanded":
        return None
    return "street" if is_planted("street-always-pays") else tariff["supplierPaidBy"]


def mix_entry(given, policy):
    """Returns (the interval's target mix, the index of its tally, the number of tallies)."""
    entries = policy.get("tariff", {}).get("mix")
    if not entries:
        return policy["mixTarget"], 0, 1
    minute = minute_of_week(given, policy["tariff"], given["interval"]) % MINUTES_PER_DAY
    target = [entry["target"] for entry in entries if entry["minute"] <= minute][-1]
    index = 0 if is_planted("one-tally") else [entry["target"] for entry in entries].index(target)
    return target, index, len(entries)
