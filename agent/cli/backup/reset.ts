/** `edso reset`: deletes a gateway's keys, configuration and all of its stored data. */

import { join, resolve } from "node:path";
import { Command } from "commander";
import type { LedgerReader } from "../../app/dependencies.ts";
import { AppError } from "../../app/failures/appError.ts";
import { deleteGateway } from "../../app/reset/deleteGateway.ts";
import { refuseUnsentReadings } from "../../app/reset/unsentReadings.ts";
import { configPath } from "../../config/settings/configPath.ts";
import { COMMUNITY_DIRECTORY } from "../../config/stored/communityFile.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentOf, configuredName, placesOf } from "../shared/options/gatewayOption.ts";
import { wrapped } from "../shared/terminal/text.ts";

type Flags = { readonly data: string; readonly yes?: boolean; readonly acceptLoss?: boolean };

const HAS_ACCOUNTS =
  "edso: warning: this gateway has accounts that may exist nowhere else; hand them over, or make a full backup first\n";

export function resetCommand(dependencies: CliDependencies): Command {
  return new Command()
    .requiredOption("--data <dir>", "data directory that contains edso.yaml")
    .option("--accept-loss", "also delete readings that the street has not received")
    .option("--yes", "do not ask for confirmation")
    .action((flags: Flags) => reset(flags, dependencies));
}

async function reset(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal, openLedger, env, verify } = dependencies;
  const { dataDirectory, genesisFile } = placesOf(flags, dependencies);
  const name = configuredName(flags, dependencies);
  const config = resolve(configPath(flags, env));
  const print = (...lines: readonly string[]) =>
    terminal.out(wrapped([...lines, ""].join("\n"), terminal.columns));
  const confirm = async (doomed: readonly string[], kept: readonly string[]) => {
    print(
      `these files of gateway ${name} will be permanently deleted:`,
      ...[...doomed.map((entry) => join(dataDirectory, entry)), config].map((path) => `  ${path}`),
      ...(kept.length === 0 ? [] : [`kept, because edso did not create them: ${kept.join(", ")}`]),
      `They can only be restored from a backup: edso backup --full --data ${flags.data} --out FILE`,
    );
    if (doomed.includes(ACCOUNTS_DIRECTORY) || doomed.includes(COMMUNITY_DIRECTORY))
      terminal.error(wrapped(HAS_ACCOUNTS, terminal.columns));
    if (flags.yes === true) return;
    const { text } = await terminal.ask(`type ${name} to delete it, or anything else to cancel: `, "shown");
    if (text.trim() !== name)
      throw new AppError("RESET_UNCONFIRMED", { why: "the answer was not the gateway's name" });
  };
  const check = async (ledger: LedgerReader) => {
    if (flags.acceptLoss !== true) await refuseUnsentReadings({ dataDirectory, genesisFile, ledger, verify });
  };

  const agent = agentOf(flags, dependencies);
  await deleteGateway({ dataDirectory, config, agent, openLedger, check, confirm });
  print(
    `deleted gateway ${name}; its account remains on the street's ledger`,
    "Deleted keys can be recovered from an SD card. Destroy the card instead of giving it away.",
  );
}
