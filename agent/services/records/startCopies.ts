/** Starts the service for the copies of the gateways' backups. */

import type { CopiesApi } from "../../api/copies.ts";
import type { CopiesIo, OpenCopies } from "../../ports/copies.ts";
import type { SecondCopyState } from "../../ports/secondCopy.ts";
import type { Closers } from "../base/closers.ts";
import { BackupCopies } from "./backupCopies.ts";
import { presentGateways } from "./peerRequests.ts";
import { ledgerStanding, runningLedger } from "./runningLedger.ts";
import type { TreasuryModules } from "./treasury.ts";

/** Only a site has a second copy. */
export type Copies = CopiesApi & { readonly secondCopy?: () => SecondCopyState | null };

/** A gateway that persists nothing has no backup, and holds none. */
const NO_COPIES: CopiesApi = {
  own: () => ({ schema: "edso.own-copy/1", state: "alone", copy: null, holders: [] }),
  copyNow: async () => NO_COPIES.own(),
  homes: async () => ({ schema: "edso.copied-homes/1", homes: [] }),
  find: async () => null,
  block: async () => null,
};

export async function startCopies(
  modules: TreasuryModules & { readonly openCopies?: OpenCopies },
  closers: Closers,
): Promise<Copies> {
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
  return withSecondCopy(copies, io, modules, closers);
}

async function withSecondCopy(
  copies: CopiesApi,
  { own, line, secondCopy }: CopiesIo,
  modules: TreasuryModules,
  closers: Closers,
): Promise<Copies> {
  if (secondCopy === undefined) return copies;

  const { SecondCopy } = await import("../site/secondCopy.ts");
  const peers = { ...modules, line, isStopping: () => false };
  const copyToHolders = async () =>
    presentGateways(peers).length > 0 && (await copies.copyNow()).state === "held";
  const site = new SecondCopy({ ...modules, ...secondCopy, own, copyToHolders });
  closers.push(() => site.stop());
  await site.start();
  return {
    own: () => copies.own(),
    copyNow: () => site.copyNow().then(() => copies.copyNow()),
    homes: () => copies.homes(),
    find: (member) => copies.find(member),
    block: (asked) => copies.block(asked),
    secondCopy: () => site.state(),
  };
}
