import { join, resolve } from "node:path";
import { Command } from "commander";
import { type BackupContents, SETTINGS_FILES, serviceFiles } from "../../app/backup/contents.ts";
import { refuseUnlessEmpty } from "../../app/backup/directory.ts";
import { openBackup } from "../../app/backup/openBackup.ts";
import { restoreGateway } from "../../app/backup/restoreGateway.ts";
import type { RestoredLedger } from "../../app/backup/restoreHistory.ts";
import { checkFile } from "../../app/backup/sealedStream.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { COMMUNITY_DIRECTORY, isCommunity } from "../../config/stored/communityFile.ts";
import { readExportFile } from "../ledger/exportFile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { givenPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../shared/options/passphrase.ts";
import { interruptible } from "../shared/terminal/interruptible.ts";
import { wrapped } from "../shared/terminal/text.ts";

type Flags = PassphraseFlags & { readonly data: string };

const ACCOUNTS_NOTE =
  "The accounts are as old as the backup. In a street, check them with `edso street treasurer` before you bill or collect.";
const COMMUNITY_NOTE =
  "The community's accounts are as old as the backup. Import later files again, and add --last-bill with the number of the last issued bill to the next `edso bill`.";

export function restoreCommand(dependencies: CliDependencies): Command {
  return new Command()
    .argument("<file>", "backup file")
    .requiredOption("--data <dir>", "data directory to create; may be an empty directory")
    .option(...PASSPHRASE_OPTION)
    .action((path: string, flags: Flags) => restore(path, flags, dependencies));
}

async function restore(path: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const directory = resolve(flags.data);
  const file = await checkFile(path);
  await refuseUnlessEmpty(directory);
  const { terminal } = dependencies;
  const backup = await openBackup(file, await givenPassphrase(flags, terminal));
  const tools = { ...dependencies, readExport: (exported: string) => readExportFile(exported, terminal) };
  const { ledger, config } = await interruptible(terminal, (interrupted) =>
    restoreGateway(backup, { directory, interrupted }, tools),
  );
  printSummary(backup.contents, ledger, config, dependencies);
}

function votingNotes(ledger: RestoredLedger | null, hasNeighbours: boolean): readonly string[] {
  if (ledger === null)
    return [
      "The gateway fetches the ledger and does not vote at first (AMNESIA). It regains its vote automatically.",
      ...(hasNeighbours
        ? []
        : ["If there is no other gateway, see docs/guides/recovery.md#after-restoring-a-backup."]),
    ];
  if (hasNeighbours || !ledger.isOnlyGateway)
    return [
      `The ledger is restored up to height ${ledger.height}. The gateway fetches newer blocks and does not vote at first (AMNESIA).`,
      "The other voters restore its vote. If it was the only voter, run `edso recover alone` once its witness has answered.",
    ];
  return [
    `The ledger is restored up to height ${ledger.height}.`,
    "The backup names no other gateway, so this one waits for any neighbour or witness that has joined since. If it is still the only gateway, start it and run `edso recover alone`. In that case:",
    "Energy since the backup is settled from the meter registers. Enter any later payments, adjustments and tenant moves again.",
    "If bills were issued after the backup, add --last-bill with the number of the last one.",
    "SEPA files that were created after the backup are unknown too. Do not upload their orders a second time.",
    "See docs/guides/recovery.md#after-restoring-a-backup.",
  ];
}

function printSummary(
  { name, version, neighboursAt, files }: BackupContents,
  ledger: RestoredLedger | null,
  config: Config,
  { terminal }: CliDependencies,
): void {
  const directory = config.dataDirectory;
  const lacking = serviceFiles(config);
  const hasGenesis = files.some(([file]) => file === GENESIS_FILE_NAME);
  const hasAccounts = files.some(([file]) => SETTINGS_FILES.includes(file)) && !ledger?.isOnlyGateway;
  const steps = [
    `check the serial ports in ${join(directory, CONFIG_FILE_NAME)}: a different adapter has a different name`,
    ...(hasGenesis ? [] : [`copy the GridAdmin's genesis to ${join(directory, GENESIS_FILE_NAME)}`]),
    ...(lacking.length === 0 ? [] : [`put back the files that no backup contains: ${lacking.join(", ")}`]),
    `edso start --data ${directory} (as a service: sudo systemctl restart edso)`,
  ];
  terminal.out(
    wrapped(
      [
        `restored gateway ${name} into ${directory}, from a backup created by edso ${version}`,
        "next:",
        ...steps.map((step, index) => `  ${index + 1}. ${step}`),
        ...votingNotes(ledger, neighboursAt !== undefined),
        ...(hasAccounts ? [ACCOUNTS_NOTE] : []),
        ...(isCommunity(join(directory, COMMUNITY_DIRECTORY)) ? [COMMUNITY_NOTE] : []),
        "",
      ].join("\n"),
      terminal.columns,
    ),
  );
  terminal.error(
    wrapped(
      "edso: warning: the old gateway must never run again with these keys; remove its SD card, or run `edso reset --accept-loss` on it\n",
      terminal.columns,
    ),
  );
}
