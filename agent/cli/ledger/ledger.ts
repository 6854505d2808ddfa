/** `edso ledger`: shows, verifies and exports this gateway's blocks. */

import { Command, Option } from "commander";
import type { VerifyReport } from "../../api/printed/ledgerVerify.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { exportBytes } from "../../app/ledger/exportBytes.ts";
import { ownFrames, ownMember } from "../../app/ledger/frames.ts";
import { type NamedBlock, namedBlocks } from "../../app/ledger/namedBlocks.ts";
import { prunedDetail } from "../../app/ledger/reader/failures.ts";
import { type LedgerSource, openLedgerSource, type SourceOrder } from "../../app/ledger/source.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readOwnStreet } from "../../config/stored/directoryFiles.ts";
import { type ErrorDetail, isAgentError } from "../../core/errors.ts";
import { SNAPSHOT_EVERY } from "../../core/ledger/chain/snapshotPlan.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { height as heightOf, intervalIndex } from "../../core/units.ts";
import { type CheckedTotals, checkTotals } from "../../history/totals/checkTotals.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { configuredName, placesOf } from "../shared/options/gatewayOption.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { withProgressOver } from "../shared/terminal/progress.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { blockText } from "./blockText.ts";
import { framesText } from "./framesText.ts";
import { streetTerms } from "./streetTerms.ts";
import { verifyLedger } from "./verify.ts";

type Flags = GatewayFlags & { readonly json?: boolean };
type FramesFlags = Flags & { readonly interval: string };
type ExportFlags = GatewayFlags & {
  readonly from: string;
  readonly to?: string;
  readonly short?: boolean;
  readonly format: "json" | "cbor";
};

export function ledgerCommand(dependencies: CliDependencies): Command {
  const ledger = new Command();
  withGateway(ledger.command("show"))
    .argument("[height]", "height of the block (default: the newest)")
    .description("show one block")
    .option("--json", "print as JSON")
    .action((height: string | undefined, flags: Flags) => show(height, flags, dependencies));
  withGateway(ledger.command("verify"))
    .description("verify blocks, signatures, statements and membership history")
    .option("--json", "print the result as JSON")
    .action((flags: Flags) => verify(flags, dependencies));
  withGateway(ledger.command("export"))
    .description("export blocks as JSON lines or as a CBOR sequence")
    .option("--from <height>", "first block to export", "1")
    .option("--to <height>", "last block to export (default: the newest)")
    .addOption(
      new Option("--short", "start at the newest certified state, which is enough for a recovery").conflicts([
        "from",
        "to",
      ]),
    )
    .addOption(new Option("--format <format>", "output format").choices(["json", "cbor"]).default("json"))
    .action((flags: ExportFlags) => exportBlocks(flags, dependencies));
  withGateway(ledger.command("frames"))
    .description("show and verify the raw frames behind one of your readings")
    .requiredOption("--interval <interval>", "interval number of the reading")
    .option("--json", "print as JSON")
    .action((flags: FramesFlags) => frames(flags, dependencies));
  return ledger;
}

/** Opens the ledger of the selected gateway, calls `use` with it, and always closes it afterwards. */
export async function withLedger<Result>(
  flags: GatewayFlags,
  order: SourceOrder,
  dependencies: CliDependencies,
  use: (source: LedgerSource, context: LedgerContext) => Promise<Result>,
): Promise<Result> {
  const places = placesOf(flags, dependencies);
  const context = await readOwnStreet(places, dependencies.verify);
  const source = await openLedgerSource(places, order, dependencies);
  try {
    return await use(source, context);
  } finally {
    await source.close();
  }
}

/** Returns the height of the newest block, or 0 if no block has been committed yet. */
export async function newestHeight(source: LedgerSource): Promise<number> {
  return (await source.head())?.height ?? 0;
}

async function show(height: string | undefined, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const wanted = height === undefined ? null : wholeNumber("the height", height, 1, Number.MAX_SAFE_INTEGER);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const newest = await newestHeight(source);
    const at = wanted ?? newest;
    if (at === 0 || at > newest) throw new AppError("LEDGER_NO_BLOCK", { height: at, newestHeight: newest });
    const { currency } = await streetTerms({ source, context }, dependencies.terminal);
    for await (const { view } of namedBlocks(source, context, at, at, currency)) {
      terminal.out(
        flags.json === true
          ? `${JSON.stringify(view)}\n`
          : wrapped(blockText(view, terminal.hasColour, currency), terminal.columns),
      );
    }
  });
}

async function frames(flags: FramesFlags, dependencies: CliDependencies): Promise<void> {
  const interval = intervalIndex(wholeNumber("--interval", flags.interval, 0, Number.MAX_SAFE_INTEGER));
  const name = configuredName(flags, dependencies);
  const { dataDirectory } = placesOf(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const self = await ownMember(context.roster, name, dataDirectory);
    const found = await ownFrames({ source, context }, self, interval);
    const body =
      flags.json === true
        ? `${JSON.stringify(found)}\n`
        : wrapped(framesText(found), dependencies.terminal.columns);
    dependencies.terminal.out(body);
    const { framesHash, height, signedFramesHash } = found;
    if (framesHash !== signedFramesHash)
      throw new AppError("FRAMES_DIFFER", { interval, height, framesHash, signedFramesHash });
  });
}

function verify(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const json = (body: object) => terminal.out(`${JSON.stringify(body)}\n`);
  const verification = withLedger(flags, "store-first", dependencies, async (source, context) => {
    if (source.kind === "agent") {
      terminal.error(
        "edso: the agent is running, so blocks are read through it and the stored state is not checked\n",
      );
    }
    const verified = await verifyLedger(source, context, terminal);
    const { dataDirectory } = placesOf(flags, dependencies);
    const gateway = { dataDirectory, name: () => configuredName(flags, dependencies) };
    const totals = await verifyTotals(source, context, gateway, terminal);
    const report = { ...verified, ...(totals && { totals }) };
    if (flags.json === true) json(report);
    else terminal.out(wrapped(verifyText(report), terminal.columns));
  });
  return verification.catch((error) => {
    if (flags.json === true && isAgentError(error)) json(failureOf(error.code, error.detail));
    throw error;
  });
}

async function exportBlocks(flags: ExportFlags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  if (flags.format === "cbor" && terminal.isTerminal) {
    const fix = "redirect the output: `edso ledger export --format cbor > FILE`";
    throw usageError("CBOR is binary and cannot be written to a terminal", fix);
  }
  const from = wholeNumber("--from", flags.from, 1, Number.MAX_SAFE_INTEGER);
  const last = flags.to === undefined ? null : wholeNumber("--to", flags.to, 1, Number.MAX_SAFE_INTEGER);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const { height: newest = 0, base: begin = 0 } = (await source.head()) ?? {};
    const to = last ?? newest;
    if (to > newest) throw new AppError("LEDGER_NO_BLOCK", { height: to, newestHeight: newest });
    // Blocks from before an adopted snapshot may still be stored. They are exported if the whole range lies
    // below the base.
    const lowest = heightOf(to < begin ? 0 : begin);
    const base = flags.short === true ? heightOf(Math.max(begin, to - (to % SNAPSHOT_EVERY))) : lowest;
    if (from < base && flags.short !== true) terminal.error(`edso: ${prunedDetail(base).why}\n`);
    const first = Math.max(from, base);
    const chunks: AsyncIterable<string | Uint8Array> =
      flags.format === "cbor"
        ? exportBytes(source, context, { from, to, base })
        : jsonLines(namedBlocks(source, context, first, to));
    const task = { label: "Exporting", total: to - first + 1, unit: "blocks" };
    for await (const chunk of withProgressOver(terminal, task, chunks)) await terminal.write(chunk);
  });
}

async function* jsonLines(blocks: AsyncIterable<NamedBlock>): AsyncGenerator<string, void> {
  const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
  for await (const { stored, view } of blocks) {
    const bytes = { block: base64(stored.block), certificate: base64(stored.certificate) };
    yield `${JSON.stringify({ ...view, ...bytes })}\n`;
  }
}

function verifyText(report: VerifyReport): string {
  const own =
    report.outboxHeight === null
      ? "no reading from this gateway is in a block yet"
      : `matches the ledger up to block ${report.outboxHeight}`;
  const isStore = report.source === "store";
  const begins =
    report.base === 0
      ? []
      : [`  start    block ${report.base}, certified by a quorum; earlier blocks are not stored`];
  return [
    `ledger is valid: height ${report.height}, head ${report.head}, ${report.signatures} signatures checked`,
    ...begins,
    ...(report.statementBlocks === 0
      ? []
      : [`  archive  statements for ${report.statementBlocks} earlier blocks, every line verified`]),
    `  state    ${isStore ? "the stored state matches the recomputed state" : "not checked while the agent is running"}`,
    `  members  ${isStore ? rosterHistoryText(report) : "not checked while the agent is running"}`,
    `  outbox   ${isStore ? own : "not checked while the agent is running"}`,
    ...(report.totals === undefined ? [] : [totalsText(report.totals)]),
    "",
  ].join("\n");
}

function rosterHistoryText({ trail, base }: VerifyReport): string {
  if (trail === null)
    return "no history to check: nothing is settled in this epoch yet, or an older release truncated the history";
  const { changes, changesToBase } = trail;
  const toHead =
    changes === 0
      ? "no roster changes in this epoch, so the voters are unchanged"
      : `roster changes in this epoch: ${changes}, all certified`;
  return base === 0 || changes === 0 ? toHead : `${toHead} (${changesToBase} up to block ${base})`;
}

function failureOf(code: string, detail: ErrorDetail): object {
  const { height = null, reason = code } = detail;
  return { schema: "edso.ledger-verify/1", ok: false, code, height, reason };
}

/**
 * Checks the daily totals against the blocks. Returns null if the gateway has no totals.
 *
 * @param gateway the data directory and the name of its household
 * @throws TotalsError `TOTALS_WRONG`, `TOTALS_SOURCE`
 */
async function verifyTotals(
  source: LedgerSource,
  context: LedgerContext,
  gateway: { readonly dataDirectory: string; readonly name: () => string },
  terminal: Terminal,
): Promise<CheckedTotals | null> {
  const head = (await source.head()) ?? { height: 0, base: 0 };
  const files = new TotalsFiles(gateway.dataDirectory);
  if ((await files.names()).length === 0) return null;
  return checkTotals({ ...source, context, head, files, self: gateway.name() }, (days) =>
    withProgressOver(terminal, { label: "Checking totals", total: days.length, unit: "days" }, days),
  );
}

/** Formats the result as one line of the verification report. */
function totalsText({ checked, unused }: CheckedTotals): string {
  const rest =
    unused === 0 ? "" : `; damaged or outdated files: ${unused} (not used; the agent will replace them)`;
  return `  totals   files that match their blocks: ${checked}${rest}`;
}
