/** Changes that would fork a running street. The vectors alone must catch each of them. */

import type { Patch } from "../../support/sources/plantedBug.ts";

/** A fault, and the start of a line that the comparison with vectors.json must report for it. */
export type PlantedFault = {
  readonly name: string;
  readonly patches: readonly Patch[];
  readonly reported: string;
};

export const PLANTED_FAULTS: readonly PlantedFault[] = [
  {
    name: "rejoin and present exchange their wire numbers",
    patches: [
      {
        file: "agent/core/ledger/state/transactionKinds.ts",
        from: "rejoin: {\n    wireNumber: 1,",
        to: "rejoin: {\n    wireNumber: 2,",
      },
      {
        file: "agent/core/ledger/state/transactionKinds.ts",
        from: "present: {\n    wireNumber: 2,",
        to: "present: {\n    wireNumber: 1,",
      },
    ],
    reported: "transaction/rejoin/plain: bytes changed",
  },
  {
    name: "two fields of the disconnection record exchange their places",
    patches: [
      {
        file: "agent/core/site/disconnectionRecord.ts",
        from: "spent: plain(coins),\n      intervals: plain(count()),",
        to: "intervals: plain(count()),\n      spent: plain(coins),",
      },
    ],
    reported: "state/only cuts: bytes changed",
  },
  {
    name: "the state root leaves out the disconnections",
    patches: [
      {
        file: "agent/core/ledger/state/stateParts.ts",
        from: '...leafUnlessNull("cuts", orAbsent(DISCONNECTION_RECORD))',
        to: "...orAbsent(DISCONNECTION_RECORD), leaves: () => []",
      },
    ],
    reported: "state/only cuts: root changed",
  },
];
