/** Draws the valid bids, withdrawals and invalid bids that members submit during a run. */
import type { Bid } from "../../../agent/core/market/bid.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../agent/core/units.ts";
import type { Draw } from "./draw.ts";

/** This is above every simulated price cap, and its negative is below every floor. */
const HIGHEST_LIMIT = 420_000;
/** Few distinct prices are used, so that bids tie at the margin. */
const LIMIT_STEP = 30_000;
const CAPS = [0, 1, 300, 1_500, 1_000_000_000] as const;
const AREAS = ["north", "south", "nowhere", null] as const;
const WISHED_FUELS = ["solar", "diesel", "hydro", null] as const;
const BELOW_ZERO_SHARE = 0.2;
const WRONG_SHARE = 0.1;

/** Draws a bid, which the ledger may refuse. `nextInterval` comes from the bidder's gateway. */
export function drawnBid(draw: Draw, nextInterval: number): Bid {
  const side = draw.one(["buy", "sell"] as const);
  const isWished = (side === "buy") !== draw.chance(WRONG_SHARE);
  const limit = draw.chance(0.5)
    ? draw.integer(0, HIGHEST_LIMIT)
    : draw.integer(0, HIGHEST_LIMIT / LIMIT_STEP) * LIMIT_STEP;
  return {
    side,
    limit: pricePerKwh(BigInt(draw.chance(BELOW_ZERO_SHARE) ? -limit : limit)),
    cap: wh(BigInt(draw.one(CAPS))),
    from: intervalIndex(nextInterval + draw.integer(-2, 3)),
    to: draw.chance(0.5) ? null : intervalIndex(nextInterval + draw.integer(-1, 8)),
    wish: isWished ? { area: draw.one(AREAS), fuel: draw.one(WISHED_FUELS) } : { area: null, fuel: null },
  };
}
