/** `edso meter read`: reads every quantity of the meters, once or repeatedly. */

import { Command } from "commander";
import { chosenDefinition, definitionWarning } from "../../app/meters/definitionChoice.ts";
import { lineSettings, meterFailure } from "../../app/meters/failure.ts";
import { type OpenLines, openLines, sampleOf, withBorrowedLines } from "../../app/meters/lines.ts";
import { isHttpAddress } from "../../config/settings/lineAddress.ts";
import type { MeterDefinitionInfo } from "../../ports/commissioning.ts";
import type { MeterReadOut } from "../../ports/meter.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { pause, untilInterrupted } from "../shared/terminal/terminal.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";
import { counterFailure } from "./counters.ts";
import { type MeterFlags, type SelectedMeter, selectedMeters, withMeter } from "./target.ts";

type ReadFlags = MeterFlags & {
  readonly repeat?: string | true;
  readonly every: string;
  readonly json?: boolean;
};
type MeterResult = SelectedMeter & { readonly readOut: MeterReadOut; readonly ageMs: number };

const MS_PER_SECOND = 1_000;

export function readCommand(dependencies: MeterDependencies): Command {
  return withMeter(withGateway(new Command("read")))
    .description("read all values of the configured meters, or of one meter")
    .option("--repeat [count]", "read this many times, or until Ctrl-C")
    .option("--every <seconds>", "pause between reads, with --repeat", "10")
    .option("--json", "print one line of JSON per read")
    .action((flags: ReadFlags) => read(flags, dependencies));
}

async function read(flags: ReadFlags, dependencies: MeterDependencies): Promise<void> {
  const wanted = selectedMeters(flags, dependencies);
  const rounds = roundsOf(flags);
  const everyMs = wholeNumber("--every", flags.every, 1, 86_400) * MS_PER_SECOND;
  if (flags.json !== true) warn(wanted, dependencies);
  const ports = wanted.map(({ target }) => target.port);
  await withBorrowedLines(ports, flags, dependencies, () =>
    untilInterrupted(dependencies.terminal, async (signal) => {
      const lines = openLines(dependencies);
      let failure: Error | undefined;
      try {
        for (let round = 1; round <= rounds && !signal.aborted; round++) {
          if (round > 1) await pause(everyMs, signal);
          if (signal.aborted) break;
          const failed = await readRound(wanted, lines, flags.json === true, dependencies);
          failure = failed;
          if (failed !== undefined && round < rounds) dependencies.terminal.error(`${failed.message}\n`);
        }
      } finally {
        await lines.close();
      }
      // Ctrl-C is a normal way to finish, so an earlier failure does not count then.
      if (failure !== undefined && !signal.aborted) throw failure;
    }),
  );
}

/** Reads each meter once and returns the first error. The values of the other meters are still printed. */
async function readRound(
  wanted: readonly SelectedMeter[],
  lines: OpenLines,
  isJson: boolean,
  dependencies: MeterDependencies,
): Promise<Error | undefined> {
  const { terminal } = dependencies;
  const meters: MeterResult[] = [];
  let failure: Error | undefined;
  for (const { role, target } of wanted) {
    try {
      const readOut = await lines.readOut(target);
      meters.push({ role, target, readOut, ageMs: Math.max(0, dependencies.nowMs() - readOut.takenAtMs) });
      failure ??= counterFailure({ role, target }, sampleOf(readOut)) ?? undefined;
    } catch (error) {
      failure ??= meterFailure(error, target, dependencies.meterDefinitions());
    }
  }
  if (meters.length === 0) return failure;
  if (isJson)
    terminal.out(`${JSON.stringify({ schema: "edso.meter-read/1", meters: meters.map(meterJson) })}\n`);
  else terminal.out(meters.map((meter) => meterText(meter, terminal.columns)).join("\n"));
  return failure;
}

/** Prints the warnings of each meter definition once. */
function warn(wanted: readonly SelectedMeter[], dependencies: MeterDependencies): void {
  const ids = new Set(wanted.map(({ target }) => target.definition));
  const chosen = [...ids].map((id): MeterDefinitionInfo | undefined => chosenDefinition(id, dependencies));
  for (const line of chosen.flatMap((info) => (info === undefined ? [] : definitionWarning(info))))
    dependencies.terminal.error(wrapped(`edso: ${line}\n`, dependencies.terminal.columns));
}

function roundsOf({ repeat }: ReadFlags): number {
  if (repeat === undefined) return 1;
  return repeat === true ? Number.POSITIVE_INFINITY : wholeNumber("--repeat", repeat, 1, 1_000_000);
}

function meterText({ role, target, readOut, ageMs }: MeterResult, columns: number | undefined): string {
  const { definition, unitId, port } = target;
  const settings = isHttpAddress(port) ? "" : ` (${lineSettings(target)})`;
  const title = `${role === null ? "" : `${role}: `}${definition}, unit ${unitId} on ${port}${settings}`;
  const age = `${(ageMs / 1000).toFixed(1)} s`;
  const rows = readOut.values.map(({ quantity, value, unit, obis }) => [
    quantity,
    shown(value),
    unit,
    obis ?? "n/a",
    age,
  ]);
  return [
    wrapped(title, columns),
    `serial ${readOut.meterSerial ?? "n/a (the meter reports none)"}, read at ${new Date(readOut.takenAtMs).toISOString()}`,
    ...textTable(["quantity", "value", "unit", "OBIS", "age"], rows, [
      "left",
      "right",
      "left",
      "left",
      "right",
    ]),
    ...(readOut.notes ?? []).map((note) => wrapped(`note: ${note}`, columns)),
    "",
  ].join("\n");
}

function meterJson({ role, target, readOut, ageMs }: MeterResult): object {
  const { port, definition, unitId } = target;
  const takenAt = new Date(readOut.takenAtMs).toISOString();
  return {
    role,
    port,
    definition,
    unitId,
    meterSerial: readOut.meterSerial,
    takenAt,
    ageMs,
    values: readOut.values,
    notes: readOut.notes ?? [],
  };
}

/** Formats a value with no more digits than a float32 register holds. */
function shown(value: number): string {
  return Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(6)));
}
