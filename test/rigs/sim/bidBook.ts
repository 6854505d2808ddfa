/** Tracks the active bids independently of the production code, and checks each auction by trying every price. */

import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledTransaction } from "../../../agent/core/ledger/settlement/settledTransaction.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { isMemberSigner } from "../../../agent/core/ledger/state/transaction.ts";
import type { AuctionInput, Clearing, Offer } from "../../../agent/core/market/auction.ts";
import type { BalanceInput } from "../../../agent/core/market/balance.ts";
import type { Bid } from "../../../agent/core/market/bid.ts";
import type { MatchingPreferences, Trade } from "../../../agent/core/market/pairing.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Fuel } from "../../../agent/core/membership/enrolment.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { pricePerKwh, type Wh, wh as whOf } from "../../../agent/core/units.ts";
import { clearingViolations, pairViolations } from "../../support/market/auctionProperties.ts";
import { turned } from "../../support/market/marketCases.ts";
import { chargesAll } from "../../support/market/marketProperties.ts";
import { excessFuels } from "./expectedFuels.ts";
import type { ExpectedRoster } from "./rosterBook.ts";

/** Checks the bids and auctions of one run. */
export class BidBook {
  readonly #roster: () => ExpectedRoster;
  readonly #standing = new Map<string, { readonly member: MemberId; readonly bid: Bid }>();

  /** `roster` returns the members of the block that is being checked. */
  constructor(roster: () => ExpectedRoster) {
    this.#roster = roster;
  }

  /** Checks the result of a bid and returns the errors. `nextInterval` follows the block's last interval. */
  enterTransaction({ signed, refusal }: SettledTransaction, nextInterval: number): readonly string[] {
    const { signer, content } = signed.transaction;
    if (content.kind !== "bid") return [];
    const { side, cap, from, to, wish } = content.bid;
    const key = `${signer}/${side}`;
    const isWished = wish.area !== null || wish.fuel !== null;
    const isOver = to !== null && (to <= from || to <= nextInterval);
    const isDue =
      isMemberSigner(signer) &&
      this.#roster().members.has(signer) &&
      (cap === 0n ? this.#standing.has(key) : !(side === "sell" && isWished) && !isOver);
    if (isDue && cap === 0n) this.#standing.delete(key);
    else if (isDue) this.#standing.set(key, { member: signer, bid: content.bid });
    return isDue === (refusal === null) ? [] : [`bid of ${signer} ${refusal ?? "taken"}`];
  }

  /** Checks an auctioned interval and returns the errors. */
  enterInterval(settled: SettledInterval, input: BalanceInput, policy: Policy): readonly string[] {
    const { interval, outcome, settlement } = settled;
    const auction = this.#auctionOf(input, policy);
    const cleared = clearingOf(outcome.trades, auction.order, settlement?.price ?? null);
    const faults = [
      ...clearingViolations(auction, cleared),
      ...pairViolations(cleared, this.#preferences(input, settled), outcome.trades),
    ];
    return faults.map((fault) => `auction of ${interval}: ${fault}`);
  }

  /** Drops the bids that end with this interval, and the bids of members that have left. */
  closeInterval(interval: number): void {
    const { members } = this.#roster();
    for (const [key, { member, bid }] of this.#standing)
      if (!members.has(member) || (bid.to !== null && bid.to <= interval + 1)) this.#standing.delete(key);
  }

  /** Lists the differences between the bids in the state and the expected bids. */
  differences({ bids }: LedgerState): readonly string[] {
    const text = (list: Iterable<{ readonly member: MemberId; readonly bid: Bid }>) =>
      [...list]
        .map(({ member, bid: { side, limit, cap, from, to, wish } }) =>
          [member, side, limit, cap, from, to ?? "-", wish.area ?? "-", wish.fuel ?? "-"].join(" "),
        )
        .toSorted()
        .join("; ");
    const claimed = text(bids);
    const right = text(this.#standing.values());
    return claimed === right ? [] : [`bids are ${claimed}, not ${right}`];
  }

  #auctionOf(input: BalanceInput, { floor, cap }: Policy): AuctionInput {
    const { interval, positions, tieOrder, ineligible } = input;
    const offers = (side: Bid["side"], anyPrice: bigint): readonly Offer[] =>
      positions.flatMap(({ member, position }) => {
        const amount = side === "sell" ? position : -position;
        if (amount <= 0n || (side === "buy" && ineligible.has(member))) return [];
        const bid = this.#bidAt(member, side, interval);
        if (chargesAll(input)) {
          const limit = side === "sell" ? (bid?.limit ?? floor) : cap;
          return [{ member, wh: whOf(amount), limit: limit < cap ? limit : cap }];
        }
        const most = bid === undefined || bid.cap > amount ? amount : bid.cap;
        return [{ member, wh: whOf(most), limit: pricePerKwh(bid?.limit ?? anyPrice) }];
      });
    return {
      bounds: { floor, cap },
      sells: offers("sell", floor),
      buys: offers("buy", cap),
      order: turned(tieOrder, interval),
    };
  }

  #preferences({ interval, positions }: BalanceInput, settled: SettledInterval): MatchingPreferences {
    const wishes = positions.flatMap(({ member }) => {
      const bid = this.#bidAt(member, "buy", interval);
      return bid === undefined ? [] : [[member, bid.wish] as const];
    });
    const origins = positions.map(({ member }) => {
      const enrolled = this.#roster().members.get(member)!;
      const made = excessFuels(settled, member, enrolled).map(([fuel]) => fuel);
      const fuels = new Set(made.filter((fuel): fuel is Fuel => fuel !== "undeclared"));
      return [member, { area: enrolled.area, fuels }] as const;
    });
    return { wishes: new Map(wishes), origins: new Map(origins) };
  }

  #bidAt(member: MemberId, side: Bid["side"], interval: number): Bid | undefined {
    const bid = this.#standing.get(`${member}/${side}`)?.bid;
    if (bid === undefined || interval < bid.from || (bid.to !== null && interval >= bid.to)) return undefined;
    return bid;
  }
}

function clearingOf(
  trades: readonly Trade[],
  order: readonly MemberId[],
  price: Clearing["price"],
): Clearing {
  const amounts = (of: (trade: Trade) => MemberId) =>
    new Map<MemberId, Wh>(
      order.flatMap((member) => {
        const sum = trades.filter((trade) => of(trade) === member).reduce((total, { wh }) => total + wh, 0n);
        return sum === 0n ? [] : [[member, whOf(sum)] as const];
      }),
    );
  return { price, sold: amounts(({ from }) => from), bought: amounts(({ to }) => to) };
}
