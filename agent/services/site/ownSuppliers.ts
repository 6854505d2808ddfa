/**
 * Keeps the site's own energy from the flats that have their own supplier. Each gets a source restriction to a fuel
 * that the site lacks, so the ledger needs no rule for such flats.
 *
 * @source docs/reference/protocol/sites.md, "A flat with its own supplier"
 */

import { gridOf } from "../../core/grid/gridState.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FUELS } from "../../core/membership/meterRoles.ts";
import { meteringPointsOf } from "../../core/membership/roster.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { MeteringPointMeter } from "../metering/meteringPoints.ts";

export type OwnSupplierModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "state" | "next" | "onCommit">;
  readonly pointMeters?: readonly MeteringPointMeter[];
  readonly own: {
    submit(content: TransactionContent, signer: MemberId): Promise<SignedTransaction>;
    waiting(): readonly SignedTransaction[];
  };
  readonly logger: Logger;
};

/** Submits the restrictions that are due, now and after every block. Returns a function that stops it. */
export function restrictOwnSuppliers(modules: OwnSupplierModules): () => void {
  const { ledger, pointMeters = [], logger } = modules;
  if (pointMeters.length === 0) return () => {};

  let turn = Promise.resolve();
  const check = () => {
    turn = turn
      .then(() => submitRestrictions(modules))
      .catch((error: unknown) => logger.error("own-supplier.not-submitted", error));
  };
  check();
  return ledger.onCommit(check);
}

async function submitRestrictions({
  self,
  ledger,
  pointMeters = [],
  own,
}: OwnSupplierModules): Promise<void> {
  const { roster } = ledger.next;
  const present = new Set(roster.members.flatMap(({ meters }) => meters.map(({ fuel }) => fuel)));
  const lacking = FUELS.findLast((fuel) => !present.has(fuel)) ?? "grid-mix";

  for (const { id, name, point } of meteringPointsOf(roster, self)) {
    const meter = pointMeters.find((one) => one.point === name);
    const isWaiting = own.waiting().some(({ transaction }) => transaction.signer === id);
    if (meter === undefined || isWaiting) continue;

    // An import writes the configuration before the ledger has its list, and a tenant can hold the flat until then.
    const wanted = meter.ownSupplier && point?.kind === "common" ? lacking : undefined;
    const active = gridOf(ledger.state).conditions.find(({ member }) => member === id);
    if (active?.fuels[0] === wanted) continue;

    const condition = { fuels: wanted === undefined ? [] : [wanted], area: null };
    await own.submit({ kind: "grid", request: { kind: "condition", condition } }, id);
  }
}
