/** Plans a home's bill for its whole run with the product's accounts, from its ledger and its mismatch reports. */
import { planDecision } from "../../../agent/app/accounts/doubts/planDecision.ts";
import { streetAccounting } from "../../../agent/app/accounts/street/streetAccounting.ts";
import { encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { cborDifferences } from "../../../agent/core/ledger/reports/differenceCodec.ts";
import { headerOf, inventedStreet } from "../../support/accounts/inventedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { keepMismatches } from "../../support/storage/keptMismatches.ts";
import type { Gateway } from "./gateway.ts";
import type { HomeLedger } from "./ledger.ts";

export type PlannedBill = {
  /** The causes of the doubts for which the bill waits. */
  readonly waitsFor: readonly string[];
  /** The number of doubts that the rule for small amounts has settled. */
  readonly smallDoubts: number;
  /** The total. That of a bill that waits includes the proposed amounts. */
  readonly cents: number;
};

/** With one price for all energy, the final settlement changes no amount. */
const NO_DIFFERENCES = encode(cborDifferences({ differences: [], positions: [], unchecked: [] }));

export function planBill({ ledger, reported }: Gateway): Promise<PlannedBill> {
  return withTemporaryDirectory(async (directory) => {
    await keepMismatches(directory, [[ledger.member.id, ...reported]]);
    const period = { from: ledger.base.nextInterval, to: ledger.state.nextInterval };
    const order = { period, corrects: false };
    const open = async () => streetAccounting(await streetOf(ledger, directory));

    let planned = await (await open()).planBills(order);
    const waitsFor = planned.preview.doubts.map(({ cause }) => cause);
    if (waitsFor.length > 0) {
      await (await planDecision(await open(), { order, amount: "accept", isAlways: false })).commit();
      planned = await (await open()).planBills(order);
    }

    const bill = planned.bills[0]?.bill;
    const small = bill?.doubts?.filter(({ decidedBy }) => decidedBy === "threshold") ?? [];
    return { waitsFor, smallDoubts: small.length, cents: bill?.figures.totalCents ?? 0 };
  });
}

async function streetOf({ next: context, member, bodies, base, state }: HomeLedger, directory: string) {
  const stored = bodies.map((body, at) => {
    const header = headerOf(at + 1, body.intervals[0]!.interval, body.intervals.at(-1)!.interval);
    const rest = { parentCertificate: null, mandateProof: null, transactions: [] };
    const block = encodeBlock({ header, body: { ...body, ...rest } });
    return { height: at + 1, block, blockHash: hashOf(block) };
  });
  const source = {
    block: async (at: number) => stored[at - 1] ?? null,
    head: async () => ({ height: stored.length, base: 0 }),
    history: { stateAfter: async () => null },
    differences: { read: () => NO_DIFFERENCES },
  };

  const head = { ...state, height: stored.length };
  const stay = { from: base.nextInterval, to: null, hasLeft: false };
  const home = { account: "0001", name: member.name, keys: new Set([member.id]), member: member.id, ...stay };
  const street = await inventedStreet(directory, { households: [home] });
  return {
    ...street,
    modules: { ...street.modules, context },
    ledger: { source, context, base, head },
    genesis: context.genesis,
    state: head,
  };
}
