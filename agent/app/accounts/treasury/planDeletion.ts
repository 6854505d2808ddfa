/**
 * Plans to delete the accounts that a former treasurer's gateway could not safely delete by itself.
 *
 * @source docs/reference/protocol/treasurer.md, "A former treasurer"
 */

import {
  deleteAccountsFiles,
  hasOwnRecords,
  hasPersonalData,
} from "../../../config/stored/formerAccountsFiles.ts";
import { hasMovedOut } from "../../../core/ledger/state/movedOut.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { gatewayText, standingOf, storedAccountsOf } from "../street/treasurer.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import { unprovenAccounts } from "./provenHandover.ts";

/** `doubts` has a sentence for each reason why something may be lost. */
export type DeletionPreview = { readonly effects: readonly string[]; readonly doubts: readonly string[] };

/**
 * After a power cut, the deletion can simply be repeated.
 *
 * @param acceptsLoss true if the user deletes the accounts although a part of them may exist nowhere else
 * @throws TreasuryError `TREASURER_NOT_FORMER`, `TREASURER_WAITING`, `TREASURER_COPY_UNSAFE`, `BOOKS_BEHIND`. The commit
 *   also throws `TREASURER_UNPROVEN`.
 */
export async function planDeletion(
  street: StreetAccounts,
  acceptsLoss: boolean,
): Promise<LocalPlan<DeletionPreview>> {
  const { agent, dataDirectory } = street.modules;
  if (!hasPersonalData(dataDirectory)) throw notFormer(msg`this gateway has no accounts to delete`);
  const { successor, isCutOff } = await successorOf(street);

  // The successor's SD card must not be the only place that has the accounts.
  const assertCopyHeld = async () => {
    if (!isCutOff && (await agent.copyHolders("one")).names.length === 0)
      throw new TreasuryError("TREASURER_COPY_UNSAFE");
  };
  await assertCopyHeld();

  const doubts = await doubtsOf(street, isCutOff);
  const commit = async () => {
    if (doubts.length > 0 && !acceptsLoss) throw new TreasuryError("TREASURER_UNPROVEN");
    // The accounts may have been handed back while the user read the plan.
    await successorOf(street);
    await assertCopyHeld();
    await deleteAccountsFiles(dataDirectory);
  };
  const effects = [
    msg`The treasurer's gateway is now ${gatewayText(street, successor)}.`,
    msg`This deletes the names, addresses, bank details, bills, SEPA files and billing details from this gateway. It cannot be undone.`,
    msg`Your own statements and bills stay.`,
    msg`The backups that you have downloaded still have the accounts, so delete them.`,
  ];
  return { preview: { effects, doubts }, commit };
}

/** Returns the gateway that a block has made the treasurer's, and whether this one has lost its street for good. */
async function successorOf(street: StreetAccounts): Promise<{ successor: string; isCutOff: boolean }> {
  const { self, ledger, treasurer, isHandoverWaiting } = await standingOf(street);
  const isCutOff = self !== null && ledger === "old" && hasMovedOut(street.state, self as MemberId);

  // A restored backup or a stopped gateway may not know that the accounts were handed back to it.
  if (ledger !== "current" && !isCutOff)
    throw new TreasuryError("BOOKS_BEHIND", {
      why: msg`this gateway is stopped, or lacks the newest blocks`,
    });
  if (isHandoverWaiting) throw new TreasuryError("TREASURER_WAITING");

  // The ledger still names a treasurer that has left, and this gateway's former key.
  const successor = treasurer?.gateway as MemberId | undefined;
  if (successor === undefined || successor === self || hasMovedOut(street.state, successor))
    throw notFormer(msg`no other home has taken the accounts over`);
  if (successor !== street.state.treasurer?.gateway) throw new TreasuryError("TREASURER_WAITING");
  return { successor, isCutOff };
}

async function doubtsOf(street: StreetAccounts, isCutOff: boolean): Promise<readonly string[]> {
  const stored = storedAccountsOf(street);
  const doubts: string[] = [];
  if (isCutOff && hasOwnRecords(stored.directory))
    doubts.push(msg`This gateway has left the street, so it cannot check that a neighbour holds a copy.`);
  const unproven = await unprovenAccounts(street.ledger.source, stored);
  if (unproven !== null) {
    const { lastBill, lastSepaFile } = await unproven.numbers().catch(() => stored.numbers());
    doubts.push(
      msg`The ledger does not show that the treasurer has taken over everything from this gateway, which has ${lastBill} bills and ${lastSepaFile} SEPA files. Ask the treasurer whether anything is missing.`,
    );
  }
  return doubts;
}

function notFormer(why: string): TreasuryError {
  return new TreasuryError("TREASURER_NOT_FORMER", { why });
}
