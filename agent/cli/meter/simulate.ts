/**
 * `edso meter simulate`: simulates a household's meters on a port, for trying `init` and `start` without
 * hardware.
 */
import { once } from "node:events";
import { rm, symlink } from "node:fs/promises";
import { resolve } from "node:path";
import { Command } from "commander";
import { DEFAULT_BAUD_RATE } from "../../config/settings/lineSettings.ts";
import { unixMs } from "../../core/units.ts";
import { FileError } from "../../files/fileError.ts";
import type { PlannedLine, PlannedMeter } from "../../ports/simulatedLine.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { untilInterrupted } from "../shared/terminal/terminal.ts";

type SimulateFlags = {
  readonly port?: string;
  readonly home: string;
  readonly solarWatts: string;
  readonly battery?: boolean;
  readonly json?: boolean;
};

const FIRST_SERIAL = 90_000_000;
const BATTERY = {
  role: "generation",
  definition: "eastron-sdm120",
  curve: { kind: "battery", capacityWh: 10_000, ratedW: 5_000, chargePercent: 80 },
} as const;

export function simulateCommand(dependencies: MeterDependencies): Command {
  return new Command("simulate")
    .description("simulate the meters of a home with solar until Ctrl-C")
    .option("--port <path>", "fixed path for the port (default: a temporary path)")
    .option("--home <number>", "household number; each has its own serial numbers and load pattern", "1")
    .option("--solar-watts <W>", "peak solar power; generation follows the local time", "4000")
    .option("--battery", "add a 10 kWh, 5 kW battery and its meter at unit 3; unit 2 becomes a grid meter")
    .option("--json", "print the port and meters as JSON")
    .action((flags: SimulateFlags) => simulate(flags, dependencies));
}

async function simulate(
  flags: SimulateFlags,
  { terminal, startSimulatedLine, nowMs }: MeterDependencies,
): Promise<void> {
  const home = wholeNumber("--home", flags.home, 1, 9_999);
  const plan = planOf(
    home,
    wholeNumber("--solar-watts", flags.solarWatts, 0, 15_000),
    flags.battery === true,
    nowMs(),
  );
  await untilInterrupted(terminal, async (signal) => {
    const line = await startSimulatedLine(plan);
    try {
      const link = flags.port === undefined ? null : await linked(resolve(flags.port), line.path);
      const output = {
        schema: "edso.meter-simulate/1",
        port: link ?? line.path,
        meters: plan.meters.map(specOf),
      };
      terminal.out(
        flags.json === true
          ? `${JSON.stringify(output)}\n`
          : textOf(`home${home}`, output.port, output.meters),
      );
      if (!signal.aborted) await once(signal, "abort");
      if (link !== null) await rm(link, { force: true });
    } finally {
      await line.stop();
    }
  });
}

/**
 * Plans the simulated bus. The counters run from midnight, so that they continue from the same values after a
 * restart on the same day.
 */
function planOf(seed: number, ratedW: number, hasBattery: boolean, nowMs: number): PlannedLine {
  const unit = (unitId: number) => ({
    unitId,
    serial: String(FIRST_SERIAL + 10 * seed + unitId),
    registerSeed: seed,
    limiter: null,
  });
  return {
    baudRate: DEFAULT_BAUD_RATE,
    timeLapse: 1,
    startedAtMs: unixMs(new Date(nowMs).setHours(0, 0, 0, 0)),
    startMinute: 0,
    meters: [
      {
        ...unit(1),
        role: "generation",
        definition: "eastron-sdm120",
        curve: { kind: "solar", seed, ratedW },
      },
      // Setup accepts a battery only behind a grid meter.
      {
        ...unit(2),
        role: hasBattery ? "grid" : "consumption",
        definition: "eastron-sdm630",
        curve: { kind: "household", seed },
      },
      ...(hasBattery ? [{ ...unit(3), ...BATTERY }] : []),
    ],
  };
}

async function linked(path: string, device: string): Promise<string> {
  await symlink(device, path).catch((cause: NodeJS.ErrnoException) => {
    const errno = cause.code ?? "";
    throw new FileError(errno === "EEXIST" ? "CLI_FILE_EXISTS" : "CLI_FILE_UNWRITABLE", { path, errno });
  });
  return path;
}

function specOf({ role, definition, unitId, serial, curve }: PlannedMeter): string {
  return `${role}:${definition}:${unitId}:${serial}${role === "generation" ? `:${curve.kind}` : ""}`;
}

function textOf(name: string, port: string, meters: readonly string[]): string {
  const quoted = `'${port.replaceAll("'", "'\\''")}'`;
  const init = [
    `edso init --name ${name} --data ${name}`,
    `--line ${quoted}`,
    ...meters.map((meter) => `--meter ${meter}`),
  ];
  return `simulating ${meters.length === 2 ? "two" : "three"} meters until Ctrl-C; in another terminal, run:\n  ${init.join(" \\\n    ")}\n  edso meter read --data ${name}\n`;
}
