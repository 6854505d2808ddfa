/** What members do in the hope of gaining, and the Regulator's feed-in requests. */

import { gridOf } from "../../../../agent/core/grid/gridState.ts";
import type { TransactionContent } from "../../../../agent/core/ledger/state/transaction.ts";
import { type IntervalIndex, intervalIndex } from "../../../../agent/core/units.ts";
import { energyWh } from "../../../support/ledger/testPolicy.ts";
import { intervalOf } from "../plan/calendar.ts";
import { AUCTION, CALL_PRICE, DEAR_HOURS } from "../plan/prices.ts";
import type { Call, Incident, StreetPlan, Tactic } from "../plan/streetPlan.ts";
import type { Street } from "./street.ts";
import { price, SIGNATURE } from "./streetGenesis.ts";

/** A feed-in request is submitted this long before it begins, which is longer than any halt of the street. */
const CALL_NOTICE_HOURS = 8;
const ANY_AMOUNT_WH = 100_000;

/** Returns the transaction that a tactic consists of, if it is one. */
export function transactionOf(tactic: Tactic, from: IntervalIndex): TransactionContent | null {
  const bid = (side: "buy" | "sell", limit: number, capWh: number): TransactionContent => ({
    kind: "bid",
    bid: {
      side,
      limit: price(limit),
      cap: energyWh(capWh),
      from,
      to: null,
      wish: { area: null, fuel: null },
    },
  });
  const offer = (action: "charge" | "discharge", limit: number): TransactionContent => ({
    kind: "grid",
    request: {
      kind: "offer",
      offer: {
        action,
        fuel: "battery",
        wh: energyWh(2_000),
        total: null,
        price: price(limit),
        from,
        to: null,
      },
    },
  });
  switch (tactic) {
    case "buys-only-wind":
      return { kind: "grid", request: { kind: "condition", condition: { fuels: ["wind"], area: null } } };
    case "low-bid":
      return bid("buy", AUCTION.floor - 1, ANY_AMOUNT_WH);
    case "small-bid":
      return bid("buy", AUCTION.cap, 1);
    case "high-ask":
      return bid("sell", AUCTION.cap + 1, ANY_AMOUNT_WH);
    case "unkept-charge":
      return offer("charge", AUCTION.cap);
    case "unkept-discharge":
      return offer("discharge", 0);
    case "silent-when-dear":
      return null;
    default:
      return tactic satisfies never;
  }
}

/** A member who is silent in the expensive hours unplugs the network on one day and the gateway on the next. */
export function silences({ days, startHour }: StreetPlan): Incident[] {
  const hours = DEAR_HOURS.to - DEAR_HOURS.from;
  return Array.from({ length: days + 1 }, (_, day): Incident => {
    return {
      kind: day % 2 === 0 ? "power-cut" : "network-outage",
      atHour: day * 24 + DEAR_HOURS.from,
      hours,
    };
  }).filter(({ atHour }) => atHour > startHour && atHour + hours < startHour + days * 24);
}

export async function playCall(street: Street, { atHour, hours, wh }: Call): Promise<void> {
  await street.until(atHour - CALL_NOTICE_HOURS);
  const from = intervalIndex(intervalOf(atHour));
  const to = intervalIndex(intervalOf(atHour + hours));
  const spans = [{ from, to, wh: energyWh(wh), price: price(CALL_PRICE) }];
  await street.ledger.administer(() => {
    const word = { kind: "call", spans, number: gridOf(street.ledger.state).words.regulator + 1 } as const;
    return { kind: "grid", request: { kind: "word", signed: { word, signature: SIGNATURE } } };
  });
}
