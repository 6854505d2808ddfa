/** The options that state the period, the energy and the prices of a deficit or a feed-in request. */
import type { Command } from "commander";
import { usageError } from "../../../app/failures/appError.ts";
import { timeOf } from "../../../cli/shared/options/period.ts";
import { instantOfText } from "../../../config/policy/instructionTable.ts";
import { MAX_GRID_WH } from "../../../core/grid/periods.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { readPrice } from "../../../input/writtenAmount.ts";
import type { RegionDependencies } from "../../cli/dependencies.ts";
import type { RegionSettings } from "../../region.ts";
import type { EnergyTerms } from "../api.ts";
import { isPeriod } from "../signingApi.ts";

const ENERGY = /^(\d{1,13})(?:\.(\d{1,6}))? ?([kM]?)Wh$/;
const DECIMALS: Readonly<Record<string, number>> = { k: 3, M: 6 };

export type EnergyFlags = Readonly<Record<"from" | "to" | "energy", string>> & { readonly timeZone?: string };

/** Adds the options. `what` says in the help what the energy is. */
export function withEnergyOptions(command: Command, what: string): Command {
  return command
    .requiredOption(
      "--from <time>",
      "start of the period, such as '2027-01-04 18:00' or 2027-01-04T17:00:00Z",
    )
    .requiredOption("--to <time>", "end of the period, at most 7 days later")
    .option("--time-zone <zone>", "time zone of these times (default: the region's)")
    .requiredOption(
      "--energy <amount>",
      `energy ${what} in the whole period, for all streets together, such as 400kWh`,
    );
}

/**
 * Reads the period and the energy, and returns them with the time zone that was used.
 *
 * @throws AppError `CLI_USAGE`
 */
export function energyTermsOf(
  flags: EnergyFlags,
  region: Pick<RegionSettings, "timeZone">,
  dependencies: RegionDependencies,
): EnergyTerms & { time: LocalTime } {
  const time = timeOf({ timeZone: flags.timeZone ?? region.timeZone }, dependencies, "local");
  const instant = (name: "from" | "to") => {
    const atMs = instantOfText(flags[name], time);
    if (atMs !== null) return atMs;
    throw usageError(
      `--${name} ${JSON.stringify(flags[name])} is not a valid time`,
      "use the format '2027-01-04 18:00' or 2027-01-04T18:00+01:00",
    );
  };
  const fromMs = instant("from");
  const toMs = instant("to");
  if (!isPeriod(fromMs, toMs))
    throw usageError("the period is invalid", "set --to after --from, and at most 7 days later");
  return {
    time,
    from: new Date(fromMs).toISOString(),
    to: new Date(toMs).toISOString(),
    energyWh: energyOption(flags.energy),
  };
}

/**
 * Reads a price per kWh, in millionths.
 *
 * @throws AppError `CLI_USAGE`
 */
export function priceOption(option: string, text: string, currency: string): bigint {
  const read = readPrice(text, currency);
  if (read.kind === "refused")
    throw usageError(`${option}: ${read.says}`, "give a price per kWh, such as 0.35");
  return read.micro;
}

/** The unit is required, because a street's requests are in Wh and an area's are usually in kWh or MWh. */
function energyOption(text: string): number {
  const [, whole, fraction = "", prefix = ""] = ENERGY.exec(text.trim()) ?? [];
  const decimals = DECIMALS[prefix] ?? 0;
  const wh =
    whole === undefined || fraction.length > decimals ? null : BigInt(whole + fraction.padEnd(decimals, "0"));
  if (wh !== null && wh <= MAX_GRID_WH) return Number(wh);
  throw usageError(
    `--energy ${JSON.stringify(text)} is not a valid amount of energy`,
    "give a whole number of Wh with its unit, such as 2500Wh, 400kWh or 1.5MWh",
  );
}
