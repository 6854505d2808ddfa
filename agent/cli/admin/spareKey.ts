/** `edso admin spare-key` and `edso admin replace-key`: create the spare key's words, and use them. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { Command } from "commander";
import type { AdminSecrets } from "../../app/admin/sealedAdminKey.ts";
import { checkSpareKey, replaceAdminKey, secretsOfWords } from "../../app/admin/spareKey.ts";
import { nameSpareKey } from "../../app/admin/succession.ts";
import { AppError } from "../../app/failures/appError.ts";
import { currentGridAdmin } from "../../app/founding/gridAdminSuccession.ts";
import { readGenesisLayers } from "../../config/stored/genesisFile.ts";
import { toHex } from "../../core/bytes.ts";
import { chainContext } from "../../core/ledger/state/context.ts";
import {
  SPARE_ENTROPY_BYTES,
  SPARE_WORD_COUNT,
  spareSecretsOf,
  spareWordsOf,
} from "../../core/membership/spareWords.ts";
import { publicKeyOf } from "../../core/signature.ts";
import { syncDirectory } from "../../files/durableFile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withGateway } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { newPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../shared/options/passphrase.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type AdminKeyFlags, loadAdminKey, withAdminKey } from "./adminKey.ts";

type ReplaceFlags = AgentFlags & PassphraseFlags & { readonly out: string };

const WORDS_PER_LINE = 4;
/** Only the owner may read the file, so that other users cannot try to guess the passphrase. */
const FILE_MODE = 0o600;

export function spareKeyCommands(dependencies: CliDependencies): readonly Command[] {
  return [
    withGateway(withAdminKey(new Command("spare-key")))
      .description("show new words, and name them as the spare key")
      .action((flags: AgentFlags & AdminKeyFlags) => createSpareKey(flags, dependencies)),
    withGateway(new Command("replace-key"))
      .description("replace a lost admin key, with the spare key's words")
      .requiredOption("--out <file>", "file to write the new admin key to, encrypted with a passphrase")
      .option(...PASSPHRASE_OPTION)
      .action((flags: ReplaceFlags) => replaceKey(flags, dependencies)),
  ];
}

/** Returns false in a script, whose output may be logged or discarded. It gets a new street's spare key in a file. */
export function showsWords({ json }: { readonly json?: boolean }, terminal: Terminal): boolean {
  return terminal.isAttended === true && json !== true;
}

/** Writes a spare key into a directory, and returns the path. Its name has the key's number, so none is in the way. */
export async function writeSpareKey(
  directory: string,
  publicKey: Uint8Array,
  content: string | Uint8Array,
): Promise<string> {
  const ending = typeof content === "string" ? "txt" : "edso";
  const path = join(directory, `spare-key-${numberOf(publicKey)}.${ending}`);
  await writeNewFile(path, content, FILE_MODE);
  await syncDirectory(directory);
  return path;
}

/** Returns new words as a numbered table, with their public key. */
export function drawWords(): { readonly publicKey: Uint8Array; readonly table: string } {
  const words = spareWordsOf(randomBytes(SPARE_ENTROPY_BYTES));
  const cells = words.map((word, at) => `${`${at + 1}`.padStart(4)}. ${word.padEnd(8)}`);

  let table = "";
  while (cells.length > 0) table += `${cells.splice(0, WORDS_PER_LINE).join("").trimEnd()}\n`;
  return { publicKey: publicKeyOf(spareSecretsOf(words).ledger), table };
}

/**
 * Shows new words, and returns their public key once the user has kept them.
 *
 * @throws AppError `SIGNING_UNCONFIRMED`
 */
export async function showNewWords(terminal: Terminal): Promise<Uint8Array> {
  const { publicKey, table } = drawWords();
  terminal.out(`These words are the spare key, number ${numberOf(publicKey)}:\n\n${table}`);
  const advice =
    "They replace a lost admin key, and are not shown again. Write them on paper, and keep it apart from the key file.";
  terminal.out(wrapped(`\n${advice}\n`, terminal.columns));

  if (await isConfirmed(terminal, "Have you written them down?")) return publicKey;
  throw new AppError("SIGNING_UNCONFIRMED", { why: "the words were not written down" });
}

/**
 * Reads the spare key's words from one or several lines.
 *
 * @throws AppError `SPARE_KEY_WORDS`
 */
export async function askWords(terminal: Terminal): Promise<AdminSecrets> {
  let typed = "";
  for (let question = `the spare key's ${SPARE_WORD_COUNT} words: `; ; question = "more words: ") {
    const { text } = await terminal.ask(question, "shown");
    typed += `${text}\n`;

    // The rest of a pasted list must not reach the shell and its history, so a misspelt word does not end the input.
    const count = typed.match(/\p{L}+/gu)?.length ?? 0;
    if (text.trim() === "" || count >= SPARE_WORD_COUNT) return secretsOfWords(typed);
  }
}

async function createSpareKey(
  flags: AgentFlags & AdminKeyFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const street = await streetOf(flags, dependencies);
  const { identity } = await loadAdminKey(flags, street.dataDirectory, dependencies);
  const admin = await currentGridAdmin(identity, street.context.genesis, street.agent);

  await nameSpareKey(street, admin, await showNewWords(dependencies.terminal));
  dependencies.terminal.out("these words are the spare key from the next block on\n");
}

async function replaceKey(flags: ReplaceFlags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  if (existsSync(flags.out)) throw new AppError("CLI_FILE_EXISTS", { path: flags.out });
  const street = await streetOf(flags, dependencies);
  const secrets = await askWords(terminal);
  const spare = await dependencies.identityOf(secrets);
  await checkSpareKey(street, spare);

  // The user holds the new words and the new key before anything is signed.
  const passphrase = await newPassphrase(flags, terminal, street.context.genesis.microgridId, "the new key");
  const nextSpare = await showNewWords(terminal);
  const { identity: admin, seal } = await dependencies.generateAdmin(secrets);
  await writeNewFile(flags.out, await seal(passphrase), FILE_MODE);
  await syncDirectory(dirname(flags.out));

  await replaceAdminKey(street, { spare, admin, nextSpare });
  const lines = [
    `wrote ${flags.out}: the new admin key; move it off this gateway`,
    "the replacement takes four blocks; keep the used words until `edso changes` lists every step as applied",
  ];
  terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
}

function numberOf(publicKey: Uint8Array): string {
  return toHex(publicKey.subarray(1, 5));
}

async function streetOf(flags: AgentFlags, dependencies: CliDependencies) {
  const { api, genesisFile, dataDirectory } = placesOf(flags, dependencies);
  const context = chainContext(
    await readGenesisLayers(genesisFile, dependencies.verify),
    dependencies.verify,
  );
  return { agent: dependencies.agentClient(api.socket), context, dataDirectory };
}
