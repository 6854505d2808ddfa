/**
 * `edso backup`: writes a gateway's keys, configuration and accounts to one encrypted file. `--full` adds its history.
 */

import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { Command, Option } from "commander";
import { serviceFiles } from "../../app/backup/contents.ts";
import { handOutCopy } from "../../app/backup/handOutCopy.ts";
import {
  AccountsChangedError,
  type BackupLedger,
  prepareBackup,
  type WrittenBackup,
} from "../../app/backup/makeBackup.ts";
import { AppError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import { configPath, type GatewayFlags } from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { COMMUNITY_DIRECTORY } from "../../config/stored/communityFile.ts";
import { syncDirectory } from "../../files/durableFile.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { ownerAccessOf } from "../shared/options/ownerFilesOption.ts";
import { newPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../shared/options/passphrase.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { withProgressOver } from "../shared/terminal/progress.ts";
import { wrapped } from "../shared/terminal/text.ts";

type Flags = GatewayFlags &
  PassphraseFlags & { readonly out: string; readonly full?: boolean; readonly of?: string };

/** Only the owner may read the file, so that other users cannot try to guess the passphrase. */
const FILE_MODE = 0o600;
/** A month's accounts take about this many changes. */
const MAX_ATTEMPTS = 5;

export function backupCommand(dependencies: MeterDependencies): Command {
  return withGateway(new Command())
    .requiredOption("--out <file>", "file to write; must not exist")
    .option("--full", "also include the ledger, statements and a site's GridAdmin keys")
    .option(...PASSPHRASE_OPTION)
    .addOption(
      new Option("--of <home>", "write the encrypted backup that the neighbours hold of that home").conflicts(
        ["full", "passphraseFile"],
      ),
    )
    .action((flags: Flags) =>
      flags.of === undefined ? backUp(flags, dependencies) : writeCopy(flags.of, flags, dependencies),
    );
}

async function writeCopy(home: string, flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const { terminal, agentClient } = dependencies;
  const { out: path } = flags;
  if (existsSync(path)) throw new AppError("CLI_FILE_EXISTS", { path });

  const agent = agentClient(configOf(flags, dependencies).api.socket);
  const { found, bytes } = await handOutCopy(agent, home, ownerAccessOf(flags, dependencies, "backup").audit);
  await writeNewFile(path, bytes(), FILE_MODE);
  await syncDirectory(dirname(path));

  const warn = (holders: readonly string[], what: string) =>
    holders.length > 0 && terminal.error(`edso: warning: ${what} from ${holders.join(", ")} was not used\n`);
  warn(found.outdated, "an older backup");
  warn(found.invalid, "a damaged or altered backup");
  const lines = [
    `wrote ${path}: backup of gateway ${home}, made at ${new Date(found.madeAtMs).toISOString()}`,
    `Give it only to that household, whose backup code begins with ${found.code}.`,
  ];
  terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
}

async function backUp(flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const { terminal } = dependencies;
  const passphraseOf = ({ name }: Config) => newPassphrase(flags, terminal, name);
  const { config, names, paths, height } = await writeBackup(flags, passphraseOf, dependencies);
  const ledger = height === null ? [] : [`the ledger up to height ${height}`];
  const parts = [...names, ...foldersOf(paths), ...ledger];
  terminal.out(wrapped(summaryText(flags, config, parts), terminal.columns));
}

/** Writes a backup to a new file. It asks for the passphrase only once the gateway's files are known to be usable. */
export async function writeBackup(
  flags: Flags,
  passphraseOf: (config: Config) => Promise<string>,
  dependencies: MeterDependencies,
): Promise<WrittenBackup & { readonly config: Config }> {
  const { terminal, env } = dependencies;
  const { out: path } = flags;
  const config = configOf(flags, dependencies);
  if (existsSync(path)) throw new AppError("CLI_FILE_EXISTS", { path });
  const backup = await prepareBackup({ ...dependencies, configFile: configPath(flags, env), config });
  const passphrase = await passphraseOf(config);

  const watch: BackupLedger["watch"] = (items, total) =>
    withProgressOver(terminal, { label: "Backing up", total, unit: "blocks" }, items);
  const written = await (flags.full === true
    ? withLedger(flags, "agent-first", dependencies, (source, context) =>
        save(path, () => backup.write(passphrase, { source, context, watch })),
      )
    : save(path, () => backup.write(passphrase, null)));
  await written.noteDelivered();
  return { ...written, config };
}

/** Starts again if the accounts change meanwhile, because a scheduled backup has nobody to repeat it. */
async function save(
  path: string,
  write: () => AsyncGenerator<Uint8Array, WrittenBackup>,
  attempt = 1,
): Promise<WrittenBackup> {
  let written!: WrittenBackup;
  async function* bytes(): AsyncGenerator<Uint8Array, void> {
    written = yield* write();
  }
  try {
    await writeNewFile(path, bytes(), FILE_MODE);
  } catch (error) {
    if (error instanceof AccountsChangedError && attempt < MAX_ATTEMPTS)
      return save(path, write, attempt + 1);
    throw error;
  }
  await syncDirectory(dirname(path));
  return written;
}

function foldersOf(paths: readonly string[]): readonly string[] {
  const partOf = (path: string) => {
    if (path.startsWith(`${COMMUNITY_DIRECTORY}/`)) return `${COMMUNITY_DIRECTORY}/`;
    return [".", "accounts"].includes(dirname(path)) ? path : `${dirname(path)}/`;
  };
  return [...new Set(paths.map(partOf))];
}

function summaryText({ out, full }: Flags, config: Config, parts: readonly string[]): string {
  const lacking = serviceFiles(config);
  return [
    `wrote ${out}: backup of gateway ${config.name}`,
    ...parts.map((part) => `  ${part}`),
    full
      ? "It does not include the raw meter frames, the load profile or the passwords of the web UI."
      : "It does not include the ledger or statements. On a site, use --full, because no other gateway has them.",
    "No backup includes unused invitations, so create those again after a restore.",
    ...(lacking.length === 0
      ? []
      : [`Copy these files separately, because no backup contains them: ${lacking.join(", ")}`]),
    ...(parts.includes(GENESIS_FILE_NAME)
      ? []
      : ["It has no genesis, because the gateway is in no street yet."]),
    "Store the file away from this gateway, and the passphrase separately. The file cannot be opened without it.",
    "",
  ].join("\n");
}
