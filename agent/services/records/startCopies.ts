/** Starts the service for the copies of the gateways' backups. */

import type { CopiesApi } from "../../api/copies.ts";
import type { OpenCopies } from "../../ports/copies.ts";
import type { Closers } from "../base/closers.ts";
import { BackupCopies } from "./backupCopies.ts";
import { ledgerStanding, runningLedger } from "./runningLedger.ts";
import type { TreasuryModules } from "./treasury.ts";

/** A gateway that persists nothing has no backup, and holds none. */
const NO_COPIES: CopiesApi = {
  own: () => ({ schema: "edso.own-copy/1", state: "no-code", copy: null, holders: [] }),
  copyNow: async () => NO_COPIES.own(),
  homes: async () => ({ schema: "edso.copied-homes/1", homes: [] }),
  find: async () => null,
  block: async () => null,
};

export async function startCopies(
  modules: TreasuryModules & { readonly openCopies?: OpenCopies },
  closers: Closers,
): Promise<CopiesApi> {
  const { ledger, openCopies } = modules;
  if (openCopies === undefined) return NO_COPIES;

  const position = () => ({ epoch: ledger.next.roster.epoch, height: ledger.state.height });
  const io = await openCopies(runningLedger(modules), position);
  const copies = new BackupCopies({
    ...modules,
    ...io,
    isCurrent: () => ledgerStanding(modules) === "current",
  });
  closers.push(() => copies.stop());
  await copies.start();
  return copies;
}
