"""Prices trades and residuals. See docs/reference/protocol/settlement.md, "Amounts"."""

from plants import is_planted
from policy import carbon_premium, ceil_div

WH_PER_KWH = 1_000
HIGHEST_PRICE = 10**12


def fee_of(policy, step, price, is_ineligible):
    """Returns a buyer's fee for one kWh."""
    return max(int(policy["fee"]), step["supplierSells"] - price) if is_ineligible else int(policy["fee"])


def imbalance_entry(price_with_fee, wh):
    """Returns [price, amount, carbon premium] of an imbalance from protocol version 5 on."""
    price = min(price_with_fee, HIGHEST_PRICE)
    return [price, ceil_div(wh * price, WH_PER_KWH), 0]


def trade_entry(policy, price, fee_per_kwh, wh, fuels):
    """Returns [price, buyer's payment, seller's receipt, fee, carbon premium, fuels] of one trade, in µcoin."""
    carbon = carbon_premium(policy, fuels)
    paid = ceil_div(wh * price, WH_PER_KWH) if not is_planted("paid-rounded-down") else wh * price // WH_PER_KWH
    fee = ceil_div(wh * fee_per_kwh, WH_PER_KWH)
    return [price, paid, wh * price // WH_PER_KWH, fee, carbon, fuels]


def residual_entry(policy, step, kind, wh):
    """Returns [price, amount, carbon premium] of a member's exchange with the supplier or the imbalance account."""
    if kind == "fed-in":
        return [step["supplierBuys"], wh * step["supplierBuys"] // WH_PER_KWH, 0]
    carbon = carbon_premium(policy, [(policy["supplierFuel"], wh)]) if kind == "bought" else 0
    return [step["supplierSells"], ceil_div(wh * step["supplierSells"], WH_PER_KWH), carbon]
