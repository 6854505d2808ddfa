/**
 * The common steps of every GridAdmin transaction. Through a running gateway, a command shows the transaction,
 * asks for confirmation, signs and submits it. With `--out`, it writes the signed transaction to a file.
 */

import type { Command } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { signTransaction } from "../../app/admin/submitChanges.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { StreetInfo } from "../../config/stored/streetInfoFile.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { isMemberId, type MemberId, shortName } from "../../core/membership/address.ts";
import { learnSealed } from "../../core/membership/sealedDirectory.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  checkedKeys,
  hasOneKey,
  type SigningFlags,
  signingOf,
  withStreetOptions,
} from "../shared/options/authority.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type AdminKeyFlags, loadAdminKey, withAdminKey } from "./adminKey.ts";
import { confirmAndSubmit, type SubmitFlags, withSubmitOptions } from "./confirmAndSubmit.ts";

/** Options of every command that signs as the GridAdmin. */
export type AdminFlags = SigningFlags & AdminKeyFlags & SubmitFlags;

/** The GridAdmin's keys, with everything else that is needed to sign a transaction. */
export type AdminSigning = Signing & {
  readonly admin: Identity;
  readonly flags: AdminFlags;
  readonly terminal: Terminal;
  readonly dependencies: CliDependencies;
};

/** A transaction, with the texts that describe it. */
export type Decision = {
  /**
   * Content that needs a signature of its own, such as the Regulator's, is given as a function. It is called
   * only after the user has confirmed what is shown.
   */
  readonly content: TransactionContent | (() => Promise<TransactionContent>);
  /** True if `content` is a function that returns prices. Prices and payments include the upgrade that is due. */
  readonly isPrices?: boolean;
  /** True for a transaction that goes with another one. It is shown before signing, but gets no result of its own. */
  readonly isUnreported?: boolean;
  /** A summary in a few words. */
  readonly what: string;
  /** The details that the GridAdmin should check, one per line. */
  readonly shown: readonly string[];
  /** What happens after the transaction is submitted, as a clause in lower case. */
  readonly outcome: string;
};

/** Adds the options that every command needs to sign as the GridAdmin. `whose` names the keys in the help. */
export function withSigning(command: Command, whose?: string): Command {
  return withStreetOptions(
    withSubmitOptions(withAdminKey(command, whose)),
    "write the transaction to this file for `edso submit`, instead of submitting it",
  );
}

/**
 * Loads the street and the GridAdmin's keys.
 *
 * @throws the errors of {@link signingOf} and {@link withAdmin}
 */
export async function adminOf(
  flags: AdminFlags,
  dependencies: CliDependencies,
  as: "key" | "successor" = "key",
): Promise<AdminSigning> {
  return withAdmin(await signingOf(flags, dependencies), flags, dependencies, as);
}

/**
 * Adds the GridAdmin's keys to a street that is already loaded.
 *
 * @throws the errors of {@link loadAdminKey} and {@link checkedKeys}
 */
export async function withAdmin(
  signing: Signing,
  flags: AdminFlags,
  dependencies: CliDependencies,
  as: "key" | "successor" = "key",
): Promise<AdminSigning> {
  const { identity, place } = await loadAdminKey(flags, signing.gateway?.dataDirectory ?? null, dependencies);
  const admin = checkedKeys(identity, place, { ...signing, authority: "grid-admin", as });
  for (const record of signing.sealed) learnSealed(signing.context.genesis, record, admin);
  return { ...signing, admin, flags, terminal: dependencies.terminal, dependencies };
}

/**
 * Returns the Regulator's keys from `directory`. Without a directory, it returns the GridAdmin's keys if that
 * key has both roles.
 *
 * @throws AppError `CLI_USAGE`, `REGULATOR_KEYS_OTHER`
 */
export async function regulatorOf(
  { admin, charter, dependencies }: AdminSigning,
  directory: string | undefined,
): Promise<Identity> {
  if (directory !== undefined)
    return checkedKeys(await dependencies.loadIdentity(directory), directory, {
      charter,
      authority: "regulator",
      as: "key",
    });
  if (hasOneKey(charter)) return admin;
  throw usageError(
    "this needs the signature of the Regulator, who has a separate key in this street",
    "add --keys DIR with the Regulator's keys",
  );
}

/**
 * Shows one or more transactions, and signs them with consecutive sequence numbers. It submits them after one
 * confirmation, or writes them to files if `--out` is given.
 *
 * @throws AppError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE`, and the errors of {@link confirmAndSubmit}
 */
export async function signDecision(signing: AdminSigning, ...decisions: readonly Decision[]): Promise<void> {
  const { context, sequence, flags, terminal, gateway } = signing;
  const lines = decisions.flatMap(({ shown }) => shown.map((line) => `  ${escapeControls(line)}\n`));
  if (flags.json !== true)
    terminal.out(wrapped(`signing for ${context.genesis.microgridId}:\n${lines.join("")}`, terminal.columns));
  if (flags.out === undefined && gateway !== null)
    return confirmAndSubmit({ ...signing, gateway }, decisions);
  for (const [index, decision] of decisions.entries()) {
    const suffix = decisions.length === 1 ? "" : `.${sequence + index}`;
    await writeDecision({ ...signing, sequence: sequence + index }, decision, `${flags.out}${suffix}`);
  }
}

/**
 * Finds a member by name or address, and returns its id and a text for display.
 *
 * @throws AppError `CLI_USAGE`; AddressError
 */
export function memberOf(
  { members, source, street }: StreetInfo,
  typed: string,
): { readonly id: MemberId; readonly shown: string } {
  const text = shortName(typed, street);
  const found = members.find(({ name, address }) => name === text || address === text);
  if (found !== undefined) return { id: found.address, shown: `${found.name} (${found.address})` };
  if (isMemberId(text)) return { id: text, shown: `${text}, not a member according to ${source}` };
  throw usageError(
    `${source} has no member named ${text}`,
    "`edso street-info` on any gateway lists all members; to name a later member offline, use its address or add --street-info",
  );
}

async function writeDecision(
  { context, admin, sequence, flags, terminal }: AdminSigning,
  { what, shown, outcome, ...decision }: Decision,
  file: string,
): Promise<void> {
  const content = typeof decision.content === "function" ? await decision.content() : decision.content;
  await writeNewFile(file, (await signTransaction(admin, context, sequence, content)).bytes);
  const kind =
    content.kind === "roster"
      ? { schema: "edso.roster-change/1", change: content.change.kind }
      : { schema: "edso.admin-transaction/1", kind: content.kind };
  if (flags.json === true) return terminal.out(`${JSON.stringify({ ...kind, sequence, file, shown })}\n`);
  terminal.out(wrapped(`wrote ${file}: ${what}, GridAdmin transaction ${sequence}\n`, terminal.columns));
  terminal.out(wrapped(`next: run \`edso submit FILE\` on any gateway; ${outcome}\n`, terminal.columns));
}
