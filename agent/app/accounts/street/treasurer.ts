/**
 * The one way by which a street's stored accounts are changed.
 *
 * It needs two calls of the agent. `treasurer()` returns the treasurer with the waiting transactions applied.
 * `recordAccounts()` signs a `treasurer` transaction for whatever `revisionsOf` in treasury/revisions.ts returns, unless
 * another gateway is the treasurer or a handover is waiting. The agent does the same after every block.
 *
 * @source docs/reference/protocol/treasurer.md, "Who may write"
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { TreasurerView } from "../../../api/treasurer.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import {
  hasKnownRevisions,
  isRestored,
  passOnRestore,
  REVISIONS_FILE,
  UNRECONCILED_FILE,
} from "../../../config/stored/accountsFiles.ts";
import { isAdministratorsGateway } from "../../../config/stored/administratorsGateway.ts";
import { noteLastBillUnknown } from "../../../config/stored/billNumberFiles.ts";
import { hasOwnRecords } from "../../../config/stored/formerAccountsFiles.ts";
import { waitingHandoverFile } from "../../../config/stored/waitingHandoverFile.ts";
import { isAgentError } from "../../../core/errors.ts";
import { isInForce } from "../../../core/ledger/state/protocolVersion.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { removeDurably } from "../../../files/durableFile.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { assertUnusedNumbers, busyError, type Commit, commitTo } from "../commitChange.ts";
import { keepingProof } from "../treasury/provenHandover.ts";
import { StoredAccounts } from "../treasury/storedAccounts.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { TreasuryError } from "./treasuryError.ts";

/** Who writes the accounts. While the agent is stopped, this comes from the stored ledger, and `self` is null. */
export type Standing = Omit<TreasurerView, "schema" | "self"> & { readonly self: string | null };

type AnyAccounts =
  | { readonly kind: "street"; readonly street: StreetAccounts }
  | { readonly kind: Exclude<Accounting["kind"], "street"> };

export const UNGUARDED =
  "before protocol version 6, edso cannot stop a second gateway or a restored backup from repeating a bill number, a debit or a payment; write the accounts on one gateway only";

/**
 * Runs `write`, which changes the accounts that this gateway stores, and has the agent sign their new revision. The
 * first gateway that writes becomes the treasurer's.
 *
 * @throws TreasuryError `TREASURER_OTHER`, `TREASURER_OUTDATED`, `TREASURER_WAITING`, `TREASURER_UNRECONCILED`,
 *   `BOOKS_BEHIND`
 */
export async function asTreasurer<Result>(
  street: StreetAccounts,
  write: () => Promise<Result>,
): Promise<Result> {
  const { dataDirectory, warn } = street.modules;
  if (!isInForce("treasurer", street.genesis, street.state)) {
    if (street.state.members.size > 1) warn?.(UNGUARDED);
    return write();
  }
  const standing = await standingOf(street);
  const stored = storedAccountsOf(street);
  await assertMayWrite(street, standing);
  // This comes first, so that the agent claims the accounts even if a power cut follows the write.
  const isFirst = !hasKnownRevisions(dataDirectory);
  if (isFirst) await stored.remember();
  const result = await write().catch(async (error: unknown) => {
    if (isFirst) await removeDurably(join(dataDirectory, REVISIONS_FILE));
    throw error;
  });

  // Not even a current ledger knows the bills and SEPA files of a former SD card that was cut off. The notes change
  // the accounts, so they would have made the write outdated if they had come first.
  if (isRestored(dataDirectory)) {
    await noteLastBillUnknown(dataDirectory);
    await passOnRestore(dataDirectory);
  }

  if (standing.ledger !== "current")
    warn?.(
      msg`this gateway is stopped or receives no blocks, so it cannot see a recent handover, and the neighbours' copy lacks this change until it is back`,
    );
  if (standing.self !== null) await recordWrite(street);
  return result;
}

/** Returns the commit of a street's accounts. A former treasurer may still erase details, but only from its own files. */
export function changeInStreet(street: StreetAccounts): Commit {
  return async (action, stage) => {
    const write = () => commitInStreet(street)(action, stage);
    const isErasure = action.kind === "erasure" && action.values.length === 0 && action.undoes === undefined;
    const newest = street.state.treasurer?.revisions[0];
    if (!isErasure || newest === undefined || !(await isFormerTreasurer(street)))
      return asTreasurer(street, write);

    await keepingProof(storedAccountsOf(street), newest, write);
    street.modules.warn?.(
      msg`this erases the details only from this gateway, and the treasurer's gateway keeps its own`,
    );
  };
}

/** Returns true if this gateway still has accounts, although a block has named another one as the treasurer's. */
export async function isFormerTreasurer(street: StreetAccounts): Promise<boolean> {
  // A waiting handover may still be refused, and these accounts would then be the current ones again.
  if (!hasOwnRecords(street.modules.dataDirectory) || (await standingOf(street)).isHandoverWaiting)
    return false;
  return (await whyNotTreasurer({ kind: "street", street })) !== null;
}

/** Returns why this gateway's web UI must not open a street's accounts, or null if it is the treasurer's. */
export async function whyNotTreasurer(accounting: AnyAccounts): Promise<TreasuryError | null> {
  if (accounting.kind !== "street") return null;
  const { street } = accounting;
  if (!isInForce("treasurer", street.genesis, street.state)) return whyUnnamed(street);

  // The treasurer's own gateway is recognised without reading its files.
  const standing = await standingOf(street);
  if (standing.treasurer === null) return whyUnnamed(street);
  if (standing.treasurer.gateway === standing.self) return null;
  return refusalOf(street, { ...standing, isHandoverWaiting: false });
}

/** Returns the commit for use within {@link asTreasurer}. It refuses bills and SEPA files that may repeat lost ones. */
export function commitInStreet({ store }: StreetAccounts): Commit {
  const commit = commitTo(store, (action) =>
    action.kind === "bills"
      ? new TreasuryError("BILL_NUMBER_TAKEN", { number: action.first })
      : busyError(action),
  );
  return async (action, stage) => {
    if (action.kind === "sepa" && existsSync(join(store.dataDirectory, UNRECONCILED_FILE)))
      throw new TreasuryError("TREASURER_UNRECONCILED");
    assertUnusedNumbers(store, action);
    await commit(action, stage);
  };
}

/** Returns true if the households' gateways are not asking them to pay, because the GridAdmin has not signed. */
export async function lacksConfirmation(street: StreetAccounts): Promise<boolean> {
  return (
    isInForce("treasurer", street.genesis, street.state) && (await standingOf(street)).isConfirmed === false
  );
}

/** Returns why the accounts that this gateway stores may be incomplete, or null if they are the current ones. */
export async function whyNotCurrent(street: StreetAccounts): Promise<TreasuryError | null> {
  if (!isInForce("treasurer", street.genesis, street.state)) return null;
  return refusalOf(street, { ...(await standingOf(street)), isHandoverWaiting: false });
}

/** Asks the agent who writes the accounts, or reads it from the stored ledger if the agent is stopped. */
export function standingOf({ modules, state }: StreetAccounts): Promise<Standing> {
  return modules.agent.treasurer().catch((error: unknown): Standing => {
    if (!isAgentError(error) || error.code !== "API_UNREACHABLE") throw error;
    const isHandoverWaiting = waitingHandoverFile(modules.dataDirectory).read() !== null;
    return { self: null, ledger: "old", treasurer: state.treasurer ?? null, isHandoverWaiting };
  });
}

export function storedAccountsOf({ modules, genesis }: StreetAccounts): StoredAccounts {
  return new StoredAccounts(modules.dataDirectory, chainIdOf(genesis));
}

/** Names a gateway, and says so if it has left the street or has a new key. */
export function gatewayText({ households }: StreetAccounts, gateway: string): string {
  const found = households.find(({ keys }) => keys.has(gateway as MemberId));
  if (found === undefined) return gateway;
  if (found.hasLeft) return msg`${found.name}, which has left the street`;
  return found.member === gateway ? found.name : msg`${found.name}, under its former key`;
}

/**
 * While the ledger names no treasurer, the accounts belong to a gateway that has some, or that has had the admin key. A
 * household's password alone creates none of these files.
 */
function whyUnnamed({ modules: { dataDirectory } }: StreetAccounts): TreasuryError | null {
  const hasAccounts =
    hasKnownRevisions(dataDirectory) ||
    hasOwnRecords(dataDirectory) ||
    existsSync(join(dataDirectory, BILL_FILE_NAME));
  return hasAccounts || isAdministratorsGateway(dataDirectory)
    ? null
    : new TreasuryError("TREASURER_UNNAMED");
}

/** A write that a handover has overtaken fails, so that nobody hands out its bills or its SEPA file. */
async function recordWrite(street: StreetAccounts): Promise<void> {
  const { agent, warn } = street.modules;
  const after = await agent.recordAccounts().catch((error: unknown) => {
    if (!isAgentError(error)) throw error;
    warn?.(
      msg`the change is stored, but reaches the ledger and the neighbours' copy only after the next block (${error.detail.apiCode ?? error.code})`,
    );
    return null;
  });
  if (!after?.treasurer || after.treasurer.gateway === after.self) return;
  throw await refusalOf(street, after);
}

async function assertMayWrite(street: StreetAccounts, standing: Standing): Promise<void> {
  const { ledger } = standing;
  if (ledger === "behind")
    throw new TreasuryError("BOOKS_BEHIND", { why: msg`this gateway is still fetching blocks` });
  if (ledger === "old" && isRestored(street.modules.dataDirectory))
    throw new TreasuryError("BOOKS_BEHIND", {
      why: msg`these accounts come from a backup, and only a current ledger shows whether they are out of date`,
    });
  const refusal = await refusalOf(street, standing);
  if (refusal !== null) throw refusal;
}

async function refusalOf(
  street: StreetAccounts,
  { self, treasurer, isHandoverWaiting }: Standing,
): Promise<TreasuryError | null> {
  // A stopped gateway's ledger names no treasurer while the first handover waits.
  if (treasurer === null)
    return self === null && isHandoverWaiting ? new TreasuryError("TREASURER_WAITING") : null;
  const gateway = gatewayText(street, treasurer.gateway);
  const [newest] = treasurer.revisions;
  const other = new TreasuryError("TREASURER_OTHER", {
    gateway,
    home: street.households.find(({ keys }) => keys.has(treasurer.gateway as MemberId))?.name ?? gateway,
    why: msg`the treasurer's gateway is ${gateway}`,
  });
  if (self !== null && self !== treasurer.gateway) return other;
  if (isHandoverWaiting) return new TreasuryError("TREASURER_WAITING");
  // Only the treasurer's files continue the newest revision, so this also identifies a stopped gateway.
  if (await storedAccountsOf(street).continues(newest)) return null;
  const why = msg`the ledger has revision ${newest.number}, with bills up to ${newest.lastBill} and SEPA files up to ${newest.lastSepaFile}`;
  return self === null ? other : new TreasuryError("TREASURER_OUTDATED", { why });
}

export async function warnUnlessCurrent(street: StreetAccounts): Promise<void> {
  const { warn } = street.modules;
  if (warn === undefined) return;
  const why = (await whyNotCurrent(street))?.detail.why;
  if (why) warn(msg`this gateway does not have the current accounts, so the figures may be wrong: ${why}`);
}
