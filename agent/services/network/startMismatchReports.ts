/** Connects the sharing of mismatch reports to the ledger and to this gateway's meters. */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { MismatchReportStore } from "../../ports/mismatchReportStore.ts";
import type { Closers } from "../base/closers.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type MismatchSharingModules, mismatchSharing } from "./mismatchSharing.ts";

type Modules = Omit<MismatchSharingModules, "chainId" | "members" | "verify" | "intervalMs" | "store"> & {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "next">;
  readonly mismatchReportStore?: MismatchReportStore | undefined;
};

/** Starts the sharing, unless nothing is persisted. */
export function startMismatchReports(modules: Modules, closers: Closers): void {
  const { context, ledger, mismatchReportStore: store } = modules;
  if (store === undefined) return;
  const sharing = mismatchSharing({
    ...modules,
    store,
    chainId: chainIdOf(context.genesis),
    intervalMs: context.genesis.intervalMs,
    members: () => ledger.next.roster.members,
    verify: context.voters.verify,
  });
  closers.push(() => sharing.stop());
  sharing.start();
}
