/**
 * The spare key of a street from `edso admin genesis`. A genesis has no field for a successor, and the command runs
 * without a gateway, so it writes the transactions that name one.
 */

import { rm } from "node:fs/promises";
import { signFirstSpareKey } from "../../app/founding/firstSpareKey.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { drawWords, showNewWords, showsWords, writeSpareKey } from "./spareKey.ts";

/** `spareKey` is the file with the words, or null if they were shown. */
export type SpareKeyFiles = { readonly spareKey: string | null; readonly transactions: readonly string[] };

/** @throws AppError `SIGNING_UNCONFIRMED`, `CLI_FILE_UNWRITABLE` */
export async function prepareSpareKey(
  genesis: Uint8Array,
  admin: Identity,
  flags: { readonly out: string; readonly adminKeys: string; readonly json?: boolean },
  { terminal, verify }: CliDependencies,
): Promise<SpareKeyFiles> {
  // A script's words go to the admin's keys, which are as secret, and never beside the genesis, which is passed on.
  const words = showsWords(flags, terminal) ? null : drawWords();
  const publicKey = words?.publicKey ?? (await showNewWords(terminal));

  const transactions: string[] = [];
  for (const signed of await signFirstSpareKey(genesis, verify, admin, publicKey)) {
    // The genesis does not exist yet, so a file of this name belongs to one that was discarded.
    const path = `${flags.out}.spare-${transactions.length + 1}.tx`;
    await rm(path, { force: true });
    await writeNewFile(path, signed);
    transactions.push(path);
  }
  return { spareKey: words && (await writeSpareKey(flags.adminKeys, publicKey, words.table)), transactions };
}

export function spareKeyLines({ spareKey, transactions }: SpareKeyFiles): readonly string[] {
  return [
    ...(spareKey === null ? [] : [`next: print the spare key's words in ${spareKey}, and delete that file`]),
    `next: once the street runs, and before any other change, name the spare key with \`edso submit ${transactions.join(" ")}\` on a gateway`,
  ];
}
