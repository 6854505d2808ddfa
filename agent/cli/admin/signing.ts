/** How every transaction of the GridAdmin comes to be: shown first, then signed and written to a file. */
import type { Command } from "commander";
import type { Charter } from "../../config/charterFile.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { isMemberId, type MemberId, shortName } from "../../core/membership/address.ts";
import { learnSealed } from "../../core/membership/sealedDirectory.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../dependencies.ts";
import { usageError } from "../failures/cliError.ts";
import { inert } from "../failures/inert.ts";
import { forStreet, keysIn, type Signing, type SigningFlags, signingOf } from "../options/authority.ts";
import { writeTransaction } from "../terminal/files.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Options of every command that signs as the GridAdmin. */
export type AdminFlags = SigningFlags & { readonly adminKeys: string };

/** The GridAdmin, ready to sign. */
export type AdminSigning = Signing & {
  readonly admin: Identity;
  readonly flags: AdminFlags;
  readonly terminal: Terminal;
};

/** A transaction, and the words for it. */
export type Decision = {
  readonly content: TransactionContent;
  /** In a few words. */
  readonly what: string;
  /** All that the GridAdmin is to compare, a line each. */
  readonly shown: readonly string[];
  /** What follows `edso submit`. */
  readonly outcome: string;
};

export function withSigning(command: Command, keys = "the GridAdmin's keys"): Command {
  return forStreet(
    command.requiredOption("--admin-keys <dir>", keys),
    "transaction to write, for `edso submit` on any gateway",
  );
}

/** @throws as {@link signingOf} and {@link keysIn} */
export async function adminOf(
  flags: AdminFlags,
  dependencies: CliDependencies,
  as: "key" | "successor" = "key",
): Promise<AdminSigning> {
  const signing = await signingOf(flags, dependencies);
  const admin = await keysIn(flags.adminKeys, { ...signing, authority: "grid-admin", as }, dependencies);
  for (const record of signing.sealed) learnSealed(signing.context.genesis, record, admin);
  return { ...signing, admin, flags, terminal: dependencies.terminal };
}

/** @throws CliError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE` */
export async function signDecision(
  { context, admin, sequence, flags, terminal }: AdminSigning,
  { content, what, shown, outcome }: Decision,
): Promise<void> {
  if (flags.json !== true)
    terminal.out(
      `signing for ${context.genesis.microgridId}:\n${shown.map((line) => `  ${inert(line)}\n`).join("")}`,
    );
  await writeTransaction(flags.out, admin, context, sequence, content);
  const kind =
    content.kind === "roster"
      ? { schema: "edso.roster-change/1", change: content.change.kind }
      : { schema: "edso.admin-transaction/1", kind: content.kind };
  if (flags.json === true)
    return terminal.out(`${JSON.stringify({ ...kind, sequence, file: flags.out, shown })}\n`);
  terminal.out(`wrote ${flags.out}: ${what}, transaction ${sequence} of the GridAdmin\n`);
  terminal.out(`next: \`edso submit FILE\` on any gateway; ${outcome}\n`);
}

/**
 * @param charter of the street
 * @param typed name or address
 * @returns the member, and how it is shown
 * @throws CliError `CLI_USAGE`; AddressError
 */
export function memberOf(
  { members, source, street }: Charter,
  typed: string,
): { readonly id: MemberId; readonly shown: string } {
  const text = shortName(typed, street);
  const found = members.find(({ name, address }) => name === text || address === text);
  if (found !== undefined)
    return { id: found.address, shown: `${found.address}, ${found.name} by ${source}` };
  if (isMemberId(text)) return { id: text, shown: `${text}, no member by ${source}` };
  throw usageError(
    `no member of ${source} is called ${text}`,
    "who was admitted later is named by its address, or with --charter: `edso charter` on any gateway shows all",
  );
}
