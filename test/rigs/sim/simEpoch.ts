/**
 * Enters a simulated gateway's epoch by running the production service on the simulated journal. The service does all
 * of its work before its first `await`, so this code does not wait for its promise.
 */

import { reportSignBytes, type SignedReport } from "../../../agent/core/ledger/chain/recoveryReport.ts";
import { newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import type { Epoch } from "../../../agent/core/membership/epoch.ts";
import { refuseEntry } from "../../../agent/services/ledger/epochStart.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { type EntryJournal, enterEpoch, renunciation } from "../../../agent/services/voting/epochEntry.ts";
import { reportOf } from "../../../agent/services/voting/renounce.ts";
import type { Draw } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import type { GatewayDisk } from "./gatewayDisk.ts";
import { SimLedger } from "./simLedger.ts";

/** Tries to enter the newest epoch of a gateway's genesis file, and returns true if the gateway is now in it. */
export function entersEpoch(disk: GatewayDisk, epoch: Epoch): boolean {
  const journal: EntryJournal = {
    damage: null,
    starts: disk.journal.starts,
    epoch: () => disk.journal.epoch,
    renounced: () => renounced(disk),
    enter: async (entered, forgiven) => disk.enter(entered, forgiven),
  };
  if (isRefused(disk, epoch)) return false;
  enterEpoch(journal, disk.outboxStarts, epoch).catch(() => undefined);
  return disk.journal.epoch?.number === epoch.number;
}

/** Returns true if the gateway has neither lost its votes nor renounced its epoch. */
export function mayVote(disk: GatewayDisk): boolean {
  return disk.journal.abstention === null && renunciation({ renounced: () => renounced(disk) }) === null;
}

/**
 * Durably renounces the epoch of a stopped gateway, and creates its report.
 * @param isCutBetween cuts the power before the report, so that the journal may or may not contain the renunciation
 * @returns null if the power was cut
 */
export function renounceEpoch(gateway: Gateway, draw: Draw, isCutBetween: boolean): SignedReport | null {
  const { disk, context, options } = gateway;
  const { member } = options;
  disk.open();
  const ledger = new SimLedger(context, disk.blocks);
  ledger.open();
  entersEpoch(disk, newestEpoch(context));
  if (!disk.journal.isRenounced) disk.renounce();
  if (isCutBetween) {
    disk.cutPower("cache-only", draw);
    return null;
  }
  disk.standing.sync();
  const report = reportOf({
    self: member.id,
    context,
    ledger: ledger as unknown as LedgerService,
    votes: disk.ownVotes,
    isSound: disk.journal.abstention === null,
  });
  return { report, signature: member.sign(reportSignBytes(report)) };
}

function isRefused(disk: GatewayDisk, epoch: Epoch): boolean {
  try {
    refuseEntry(disk.journal.epoch, epoch);
    return false;
  } catch {
    return true;
  }
}

function renounced({ journal: { epoch, isRenounced } }: GatewayDisk): number | null {
  return isRenounced ? (epoch?.number ?? null) : null;
}
