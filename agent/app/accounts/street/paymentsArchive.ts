/**
 * Keeps a street's payments after their blocks are pruned, and saves reading them from the blocks again.
 *
 * @source docs/reference/accounts.md
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import { readPaymentsFile, writePaymentsFile } from "../../../config/stored/paymentsFile.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../../core/ledger/transactions/validateTransaction.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { height } from "../../../core/units.ts";
import type { Accounting } from "../accounting.ts";
import type { ReadAccounts } from "./streetAccounts.ts";
import { movementOf, paymentsFrom, type StreetPayment } from "./streetPayments.ts";

/** All payments that are known, including the waiting ones. Some before the interval `knownFrom` may be missing. */
export type KnownPayments = { readonly payments: readonly StreetPayment[]; readonly knownFrom: number };

const known = new WeakMap<ReadAccounts, Promise<KnownPayments>>();

/** @throws FileError `CLI_FILE_UNREADABLE` if the archive is damaged */
export function allPayments(street: ReadAccounts): Promise<KnownPayments> {
  if (!known.has(street)) known.set(street, readPayments(street));
  return known.get(street) as Promise<KnownPayments>;
}

/** Returns all known payments as movements of the households' accounts. */
export async function streetMovements(street: ReadAccounts): ReturnType<Accounting["movements"]> {
  const { payments, knownFrom } = await allPayments(street);
  return {
    movements: payments.map((one) => movementOf(street, one)),
    knownFromMs: knownFrom * street.genesis.intervalMs,
  };
}

async function readPayments(street: ReadAccounts): Promise<KnownPayments> {
  const { ledger, state, modules } = street;
  const chainId = chainIdOf(street.genesis);
  const { base } = ledger;
  const read = await readPaymentsFile(modules.dataDirectory);
  const stored = read?.chainId === chainId ? read : null;
  const { height: at = -1, hash = "", to = 0, sequence = 0 } = stored?.head ?? {};
  const heldFrom = base.height === 0 ? 0 : base.nextInterval;
  // After a start from a snapshot, the agent fetches older blocks than those that the archive was made from.
  const hasOlderBlocks = heldFrom < (stored?.knownFrom ?? 0);
  // A recovery may have undone the blocks that the archive ends with.
  const isOnChain =
    !hasOlderBlocks &&
    at >= base.height &&
    at <= state.height &&
    (await ledger.source.block(height(at)))?.blockHash === hash;
  const from = isOnChain ? to : heldFrom;
  const isWhole = isOnChain || (!hasOlderBlocks && sequence >= lastSequence(base, GRID_ADMIN));
  const knownFrom = isWhole ? (stored?.knownFrom ?? 0) : from;
  const head = {
    height: state.height,
    hash: state.head,
    to: state.nextInterval,
    sequence: lastSequence(state, GRID_ADMIN),
  };
  const isCurrent = isOnChain && sequence === head.sequence;
  const payments = [
    ...(stored?.payments.filter(({ interval }) => interval < from) ?? []),
    ...(await paymentsFrom(street, isCurrent ? state.nextInterval : from)),
  ];
  if (!isCurrent && existsSync(join(modules.dataDirectory, BILL_FILE_NAME))) {
    const posted = payments
      .filter(({ interval }) => interval < head.to)
      .map((one) => ({ ...one, amount: `${one.amount}` }));
    // The blocks still have these payments, so a full disk must not stop a command that only reads.
    await writePaymentsFile(modules.dataDirectory, { chainId, head, knownFrom, payments: posted }).catch(
      () => {},
    );
  }
  return { payments, knownFrom };
}
