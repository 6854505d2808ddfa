/**
 * Makes this gateway the treasurer's, with the GridAdmin's signature.
 *
 * @source docs/guides/recovery.md, "Hand over the street's accounts"
 */

import { existsSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import type { LocalApi } from "../../../api/endpoints.ts";
import type { TransactionView } from "../../../api/governance.ts";
import type { TreasurerView } from "../../../api/treasurer.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import {
  forgetRestore,
  UNCHECKED_HANDOVER_FILE,
  UNCHECKED_IBANS_FILE,
  UNRECONCILED_FILE,
} from "../../../config/stored/accountsFiles.ts";
import { changeAccounts } from "../../../config/stored/accountsStore.ts";
import { noteLastBillUnknown } from "../../../config/stored/billNumberFiles.ts";
import { INCOMING } from "../../../config/stored/formerAccountsFiles.ts";
import { skipBillNumbers } from "../../../config/stored/issuedBillsFiles.ts";
import { ACCOUNTS_DIRECTORY } from "../../../config/stored/tenantsFile.ts";
import type { AccountsRevision } from "../../../core/ledger/state/treasurer.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import {
  makeDirectoryDurably,
  removeDurably,
  replaceDurably,
  syncDirectory,
} from "../../../files/durableFile.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { RecordPacking } from "../../../ports/records.ts";
import type { Identity } from "../../../ports/signer.ts";
import { stageBatch } from "../sepa/batchFiles.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { submitPlanned } from "../street/submitPlanned.ts";
import { asTreasurer, storedAccountsOf } from "../street/treasurer.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import { checkPayee, type PayeeCheck } from "./checkPayee.ts";
import { confirmTreasurer, hasConfirmation } from "./confirmTreasurer.ts";
import { unpackCopy } from "./copy.ts";
import { type Destinations, destinationsOf } from "./destinations.ts";
import { digestOf, type Numbers, StoredAccounts } from "./storedAccounts.ts";

export type TakeOverOrder = {
  readonly agent: Pick<LocalApi, "treasurer" | "copyBlock" | "copyHolders">;
  readonly packing: RecordPacking;
  readonly admin: Identity;
  /**
   * `current` takes only the newest revision. `newest` takes the newest one that still exists, and skips the numbers
   * that were used since. `own` takes this gateway's files, and disregards the ledger's revisions.
   */
  readonly accounts: "current" | "newest" | "own";
  /** The IBANs in an unconfirmed treasurer's accounts that the user knows to be the street's. */
  readonly acceptedIbans?: readonly string[] | undefined;
  /** Shows the plan, and throws unless the user agrees. */
  readonly confirm: (plan: TakeOverPlan) => Promise<void>;
};

export type TakeOverPlan = PayeeCheck & {
  /** The address of the treasurer's gateway until now. */
  readonly former: string | null;
  /** The revision whose copy replaces this gateway's accounts, or null if they stay. */
  readonly installs: AccountsRevision | null;
  /** The folder in the data directory to which existing accounts are moved. */
  readonly movesTo: string | null;
  /** The last numbers in the accounts that are taken over. */
  readonly has: Numbers;
  /** The last numbers afterwards. Those above `has` are lost. */
  readonly last: Numbers;
  /** The address of this gateway. */
  readonly gateway: string;
  /** True if this gateway already writes the current accounts, and lacks only the GridAdmin's signature. */
  readonly isConfirmation: boolean;
  /** The same for the accounts that a copy replaces, if they can be read. */
  readonly replaced: Destinations | null;
  /** True unless the former treasurer's gateway has said that the newest revision has all its changes. */
  readonly mayLackChanges: boolean;
  /** The last numbers of the accounts that this gateway's own replace, if they are disregarded. */
  readonly discards: Numbers | null;
  /** True if the copy comes from another gateway, for which the GridAdmin's present key has not signed. */
  readonly isFromUnconfirmed: boolean;
  /** The homes that are not known to check the treasurer's confirmation. */
  readonly unprotected: readonly string[];
};

/**
 * Installs the accounts, confirms this gateway and submits the handover, as far as each is still needed. After a
 * failure or a power cut, it can simply be run again.
 *
 * @throws TreasuryError `TREASURER_NO_COPY`, `TREASURER_WOULD_LOSE`, `TREASURER_WAITING`, `TREASURER_UNRECORDED`,
 *   `TREASURER_PAYEE_UNKNOWN`, `BOOKS_BEHIND`; the errors of {@link submitPlanned}
 */
export async function takeOver(
  street: StreetAccounts,
  order: TakeOverOrder,
): Promise<TransactionView | "confirmed" | null> {
  const view = await order.agent.treasurer();
  const { self, ledger, treasurer, isHandoverWaiting, isConfirmed } = view;
  if (ledger !== "current")
    throw new TreasuryError("BOOKS_BEHIND", { why: "this gateway lacks the newest blocks" });
  if (isHandoverWaiting) throw new TreasuryError("TREASURER_WAITING");
  const own = storedAccountsOf(street);
  const isConfirmation = treasurer?.gateway === self && (await continues(own, treasurer.revisions[0]));
  if (isConfirmation && isConfirmed) return null;
  try {
    // While this folder exists, the agent does not delete a former treasurer's accounts.
    await makeDirectoryDurably(join(own.directory, INCOMING));
    const plan = await planTakeOver(street, order, view, isConfirmation);
    await order.confirm(plan);
    if (plan.unknownIbans.length > 0)
      throw new TreasuryError("TREASURER_PAYEE_UNKNOWN", {
        why: `they name ${plan.unknownIbans.join(", ")}`,
      });
    if (!isConfirmation) return await handOver(street, order, plan, treasurer?.revisions[0]);
    await asTreasurer(street, () => confirmTreasurer(own, self as MemberId, order.admin));
    return "confirmed";
  } finally {
    await rm(join(own.directory, INCOMING), { recursive: true, force: true });
  }
}

/** Allows SEPA files again, once the treasurer has imported what the bank did with the lost ones. */
export function markReconciled(street: StreetAccounts): Promise<void> {
  return asTreasurer(street, () => removeDurably(join(street.modules.dataDirectory, UNRECONCILED_FILE)));
}

async function planTakeOver(
  street: StreetAccounts,
  order: TakeOverOrder,
  { self, treasurer }: TreasurerView,
  isConfirmation: boolean,
): Promise<TakeOverPlan> {
  const own = storedAccountsOf(street);
  const incoming = new StoredAccounts(join(own.directory, INCOMING), own.chainId);

  // No revision is binding if the user has chosen this gateway's files, or if it already writes the current accounts.
  const binding = order.accounts === "own" || isConfirmation ? [] : (treasurer?.revisions ?? []);

  // The former treasurer is asked first, so that `current` fails before it fetches a copy that lacks the newest
  // changes. `newest` accepts such a copy, and the plan reports it in `mayLackChanges`.
  const { isComplete, unprotected } = await askFormer(order, binding[0]);
  const installs = await fetchAccounts(order, binding, own, incoming.directory);

  const taken = installs === null ? own : incoming;
  const has = await taken.numbers();
  // With `current`, the copy must not replace accounts that have issued more than it has. `newest` accepts a loss.
  if (installs !== null && order.accounts === "current") await assertNoMoreThan(own, has);
  const { lastBill, lastSepaFile } = binding[0] ?? has;
  const replaces = installs !== null && (await own.pieces()).length > 0;
  const former = treasurer?.gateway ?? null;
  // Damaged accounts must not prevent the copy from replacing them.
  const replaced = replaces ? await destinationsOf(own, street).catch(() => null) : null;

  // A gateway that the GridAdmin never confirmed could have entered any IBAN, so the payee in its copy is checked.
  const isFromUnconfirmed =
    installs !== null && former !== self && !hasConfirmation(incoming, former as MemberId, street);
  const payee = isFromUnconfirmed
    ? await checkPayee(street, taken, replaced?.iban ?? "", order.acceptedIbans ?? [])
    : { destinations: await destinationsOf(taken, street), unknownIbans: [], keepsSettings: false };

  return {
    former,
    installs,
    movesTo: replaces ? `accounts-replaced-${street.modules.nowMs()}` : null,
    has,
    // The ledger's numbers count even if the copy lacks those bills, so that no number is used twice.
    last: {
      lastBill: Math.max(has.lastBill, lastBill),
      lastSepaFile: Math.max(has.lastSepaFile, lastSepaFile),
    },
    gateway: self,
    isConfirmation,
    ...payee,
    replaced,
    mayLackChanges: !isComplete,
    discards: order.accounts === "own" && !isConfirmation ? (treasurer?.revisions[0] ?? null) : null,
    isFromUnconfirmed,
    unprotected,
  };
}

async function handOver(
  street: StreetAccounts,
  order: TakeOverOrder,
  plan: TakeOverPlan,
  newest: AccountsRevision | undefined,
): Promise<TransactionView | null> {
  const { installs, movesTo, has, last } = plan;
  const own = storedAccountsOf(street);
  const gateway = plan.gateway as MemberId;
  // The former treasurer may have written while the user read the plan.
  const isComplete = plan.discards === null && (await askFormer(order, newest)).isComplete;
  if (installs !== null) await install(own.directory, movesTo);
  await skipLostNumbers(street, has, last);

  if (!isComplete) {
    await replaceDurably(join(own.directory, UNCHECKED_HANDOVER_FILE), `${last.lastSepaFile}`);
    await noteLastBillUnknown(own.directory);
  }
  // The former treasurer's answer decides whether bills may be missing, even if this gateway was once restored.
  if (newest !== undefined) await forgetRestore(own.directory);

  if (plan.isFromUnconfirmed)
    await replaceDurably(join(own.directory, UNCHECKED_IBANS_FILE), `${last.lastSepaFile}`);
  await confirmTreasurer(own, gateway, order.admin);
  const number = (newest?.number ?? 0) + 1;
  const digest = digestOf(await own.remember(), number, await own.pieces());
  await own.remember(digest);
  // The neighbours' copy stays valid until this gateway has made its own.
  const copy = installs === newest && !plan.keepsSettings ? installs.copy : null;
  const revision = { number, digest, ...last, copy };
  return (await submitPlanned(street, [{ kind: "treasurer", gateway, revision }], order.admin))[0] ?? null;
}

/** Asks whether the treasurer's gateway has written anything after a revision. If so, the handover has to wait. */
async function askFormer(
  { agent, accounts }: TakeOverOrder,
  revision: AccountsRevision | undefined,
): Promise<Pick<TakeOverPlan, "unprotected"> & { readonly isComplete: boolean }> {
  const { changes, unprotected = [] } = await agent.copyHolders();
  if (revision === undefined) return { isComplete: true, unprotected };
  const { treasurer } = await agent.treasurer();
  const hasMore = changes === "waiting" || treasurer?.revisions[0].digest !== revision.digest;
  if (hasMore && accounts === "current")
    throw new TreasuryError("TREASURER_UNRECORDED", {
      why: `its accounts are newer than revision ${revision.number}`,
    });
  return { isComplete: changes === "recorded" && !hasMore, unprotected };
}

/** Unpacks the newest acceptable copy and returns its revision. Returns null if this gateway's files are as good. */
async function fetchAccounts(
  { agent, packing, admin, accounts }: TakeOverOrder,
  revisions: readonly AccountsRevision[],
  own: StoredAccounts,
  directory: string,
): Promise<AccountsRevision | null> {
  for (const revision of revisions) {
    if (await continues(own, revision)) return null;
    await rm(directory, { recursive: true, force: true });
    await makeDirectoryDurably(join(directory, ACCOUNTS_DIRECTORY));
    const source = { fetch: agent.copyBlock, packing };
    // A treasurer that was lost together with the admin key has made its last copy for the former keys.
    for (const reader of [admin, ...(admin.formerKey ? [admin.formerKey] : [])])
      if (revision.copy !== null && (await unpackCopy(source, revision.copy, reader, directory)))
        return revision;
    if (accounts === "current")
      throw new TreasuryError("TREASURER_NO_COPY", {
        why: `no gateway that is online has a copy of revision ${revision.number} that this key opens`,
      });
  }
  return null;
}

/** A gateway that claimed by mistake has few bills, and its copy must not replace those of the real treasurer. */
async function assertNoMoreThan(own: StoredAccounts, copy: Numbers): Promise<void> {
  const { lastBill, lastSepaFile } = await own.numbers().catch(() => copy);
  if (lastBill > copy.lastBill || lastSepaFile > copy.lastSepaFile)
    throw new TreasuryError("TREASURER_WOULD_LOSE", {
      why: `this gateway has ${lastBill} bills and ${lastSepaFile} SEPA files, and the copy has ${copy.lastBill} and ${copy.lastSepaFile}`,
    });
}

/** Damaged accounts continue no revision, so that a copy can replace them. */
function continues(own: StoredAccounts, revision: AccountsRevision): Promise<boolean> {
  return own.continues(revision).catch(() => false);
}

/** The installed files continue no revision until the caller notes one, so a power cut here allows no write. */
async function install(dataDirectory: string, movesTo: string | null): Promise<void> {
  if (movesTo !== null) await makeDirectoryDurably(join(dataDirectory, movesTo));
  for (const name of [ACCOUNTS_DIRECTORY, BILL_FILE_NAME]) {
    const from = join(dataDirectory, INCOMING, name);
    const to = join(dataDirectory, name);
    if (movesTo !== null && existsSync(to)) await rename(to, join(dataDirectory, movesTo, name));
    await rm(to, { recursive: true, force: true });
    if (existsSync(from)) await rename(from, to);
  }
  if (movesTo !== null) await syncDirectory(join(dataDirectory, movesTo));
  await syncDirectory(dataDirectory);
}

/** Records the lost bills and SEPA files without content, so that their numbers are not used again. */
async function skipLostNumbers(street: StreetAccounts, has: Numbers, last: Numbers): Promise<void> {
  const { directory, chainId } = storedAccountsOf(street);
  await makeDirectoryDurably(join(directory, ACCOUNTS_DIRECTORY));
  if (last.lastBill > has.lastBill)
    await skipBillNumbers(directory, chainId, has.lastBill + 1, last.lastBill);
  if (last.lastSepaFile > has.lastSepaFile) await replaceDurably(join(directory, UNRECONCILED_FILE), "");
  const createdMs = street.modules.nowMs();
  const lost = { createdMs, createdOn: dateAt(street.time, createdMs), creditorId: null, orders: [] };
  const issuer = { name: "", iban: "", bic: null };
  if (last.lastSepaFile <= has.lastSepaFile) return;
  await changeAccounts(
    directory,
    street.modules.nowMs,
    { kind: "sepa-cancel", number: last.lastSepaFile, accounts: [] },
    (change) => {
      for (let number = has.lastSepaFile + 1; number <= last.lastSepaFile; number += 1)
        stageBatch(change, { number, id: `lost-${number}`, kind: "debit", issuer, ...lost });
    },
  );
}
