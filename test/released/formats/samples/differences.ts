/** A sample of what the final settlement adds to a block. */

import type { BlockDifferences, Difference } from "../../../../agent/core/ledger/reports/difference.ts";
import { height, intervalIndex, microCoins, pricePerKwh, wh } from "../../../../agent/core/units.ts";
import { ANNA, BEN, CARA } from "./values.ts";

export const DIFFERENCES_HEIGHT = height(1_801);

const MINIMAL: Difference = {
  ref: { height: DIFFERENCES_HEIGHT, section: "d", interval: intervalIndex(1_802), place: 2 },
  member: ANNA,
  counterparty: null,
  cause: "reversal",
  kind: "correction",
  interval: intervalIndex(1_802),
  booked: intervalIndex(1_803),
  received: wh(-1_804n),
  given: wh(1_805n),
  fuels: [],
  price: null,
  amount: microCoins(-1_806n),
  fee: microCoins(1_807n),
  carbon: microCoins(1_808n),
};

export const BLOCK_DIFFERENCES: BlockDifferences = {
  differences: [
    MINIMAL,
    {
      ...MINIMAL,
      counterparty: BEN,
      cause: "own-reading",
      kind: "bought",
      fuels: [["solar", wh(1_809n)]],
      price: pricePerKwh(1_810n),
      direct: microCoins(1_811n),
      alone: microCoins(1_812n),
      networkCharge: microCoins(1_813n),
      isUnregistered: true,
      soldWh: wh(1_814n),
      soldAmount: microCoins(1_815n),
    },
    { ...MINIMAL, member: BEN, counterparty: ANNA, cause: "neighbour-reading", kind: "sold" },
    { ...MINIMAL, cause: "untraded", kind: "supplier-bought" },
    { ...MINIMAL, cause: "estimate", kind: "supplier-fed-in" },
    { ...MINIMAL, cause: "remainder", kind: "imbalance" },
  ],
  positions: [
    {
      member: BEN,
      interval: intervalIndex(1_816),
      booked: intervalIndex(1_817),
      generated: wh(1_818n),
      consumed: wh(1_819n),
    },
  ],
  unchecked: [{ member: CARA, from: intervalIndex(1_820), to: intervalIndex(1_821) }],
};
