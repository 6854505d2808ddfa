/**
 * `edso recover renounce`: permanently stops this gateway from voting in the current epoch, and writes its
 * recovery report.
 */

import { existsSync } from "node:fs";
import { Command } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { encodeReport } from "../../core/ledger/chain/recoveryReport.ts";
import { enclose } from "../../core/membership/enclosure.ts";
import type { MeterDependencies, RenouncedEpoch } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { wrapped } from "../shared/terminal/text.ts";

type Flags = GatewayFlags & { readonly out: string; readonly force?: boolean; readonly json?: boolean };

export function renounceCommand(dependencies: MeterDependencies): Command {
  const recover = new Command();
  withGateway(recover.command("renounce"))
    .description("leave this epoch and write a report; stop the agent first")
    .requiredOption("--out <file>", "report file to write, for the GridAdmin")
    .option("--force", "report even if another recovery of this epoch was or may have been signed")
    .option("--json", "print the result as JSON")
    .action((flags: Flags) => renounce(flags, dependencies));
  return recover;
}

async function renounce(flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const config = configOf(flags, dependencies);
  if (existsSync(flags.out)) throw new AppError("CLI_FILE_EXISTS", { path: flags.out });
  const renounced = await dependencies.renounceEpoch(config, flags.force === true);
  await writeNewFile(flags.out, enclose(encodeReport(renounced.signed), renounced.enclosure ?? null));
  printReport(renounced, flags, dependencies);
}

function printReport(
  { signed, abstention, waiting = [] }: RenouncedEpoch,
  flags: Flags,
  { terminal }: MeterDependencies,
): void {
  const { epoch, head, prepared, isSound } = signed.report;
  const preparedHeight = prepared?.height ?? null;
  if (flags.json === true) {
    const { height, hash } = head;
    const body = { schema: "edso.renounced/1", file: flags.out, epoch, height, head: hash, preparedHeight };
    const facts = {
      sound: isSound,
      because: abstention?.reason ?? null,
      ...(waiting.length > 0 && { waiting }),
    };
    terminal.out(`${JSON.stringify({ ...body, ...facts })}\n`);
    return;
  }
  const above =
    preparedHeight === null
      ? "no block that may have been decided"
      : `block ${preparedHeight}, which may have been decided; its proof is included`;
  terminal.out(
    wrapped(
      [
        `renounced epoch ${epoch}: this gateway no longer votes in it; metering continues`,
        `  chain    height ${head.height}, head ${head.hash}`,
        `  pending  ${above}`,
        isSound
          ? "  valid    yes"
          : `  valid    no: ${abstention?.reason ?? "unknown reason"}; send it to the GridAdmin anyway`,
        ...waiting.map((what) => `  waiting  ${escapeControls(what)}`),
        `  wrote    ${flags.out}`,
        ...nextSteps(waiting),
      ].join("\n"),
      terminal.columns,
    ),
  );
}

function nextSteps(waiting: readonly string[]): readonly string[] {
  return [
    "next:",
    "  1. send the report to the GridAdmin; the gateway with the greatest height also sends its blocks:",
    "     edso ledger export --format cbor --short > blocks.cbor",
    "  2. replace the old genesis with the one you get back, then start the agent",
    ...(waiting.length > 0
      ? ["  3. send the GridAdmin the waiting changes above, which may have to be signed again"]
      : []),
    "",
  ];
}
