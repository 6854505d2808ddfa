/** `edso admin seal`: a keys directory as the one file that the page and `edso street admit|invite` take. */
import { existsSync } from "node:fs";
import { Command } from "commander";
import { newPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../backup/passphrase.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError } from "../failures/cliError.ts";
import { writeNewFile } from "../terminal/files.ts";

type Flags = PassphraseFlags & { readonly out: string };

/** Nobody but its owner may even try passphrases. */
const FILE_MODE = 0o600;

export function sealCommand(dependencies: CliDependencies): Command {
  return new Command("seal")
    .description(
      "seal the keys of a GridAdmin or its successor with a passphrase, for the page and `edso street`",
    )
    .argument("<dir>", "the keys")
    .requiredOption("--out <file>", "file to write, for --admin-key")
    .option(...PASSPHRASE_OPTION)
    .action((directory: string, flags: Flags) => seal(directory, flags, dependencies));
}

async function seal(directory: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { out } = flags;
  if (existsSync(out)) throw new CliError("CLI_FILE_EXISTS", { path: out });
  const passphrase = await newPassphrase(flags, dependencies.terminal, "", "the GridAdmin's key");
  await writeNewFile(out, await dependencies.sealAdminKeys(directory, passphrase), FILE_MODE);
  dependencies.terminal.out(
    `wrote ${out}\nnext: give it to the page, or as --admin-key to \`edso street admit\` and \`edso street invite\`\n`,
  );
}
