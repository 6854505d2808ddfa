/** `edso clock`: commands in which the user states the current time. */

import { Command } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { type UnixMs, unixMs } from "../../core/units.ts";
import { timeIn } from "../../input/typedTime.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { type RewindFlags, rewindLedger } from "./clockRewind.ts";

type ConfirmFlags = GatewayFlags & { readonly time: string; readonly json?: boolean };

/**
 * How far the clock may differ from the user's time. It allows for pressing Enter and starting this program.
 * Two clocks that are off by this much are still within the longest grace period.
 */
const MAX_OFFSET_MS = 10_000;
const EXAMPLE = "2026-03-14T09:30:00+01:00";

export function clockCommand(dependencies: CliDependencies): Command {
  const confirm = withGateway(new Command("confirm"))
    .description("confirm the time without a time server, or after a jump")
    .requiredOption("--time <instant>", `current time from your own watch, such as ${EXAMPLE}`)
    .option("--json", "print the result as JSON")
    .action((flags: ConfirmFlags) => confirmClock(flags, dependencies));
  const rewind = withGateway(new Command("rewind"))
    .description("roll back a site's blocks that are dated in the future")
    .requiredOption(
      "--time <instant>",
      `current time from your own watch, such as ${EXAMPLE}; stop the agent first`,
    )
    .option("--yes", "do not ask for confirmation")
    .action((flags: RewindFlags) =>
      rewindLedger(flags, comparedWith(flags.time, dependencies).nowMs, dependencies),
    );
  return new Command().addCommand(confirm).addCommand(rewind);
}

/**
 * Compares the system clock with the time that the user gave.
 *
 * @returns the system time, and how far it is ahead of the user's time
 * @throws AppError `CLOCK_DIFFERS`
 */
function comparedWith(
  time: string,
  dependencies: CliDependencies,
): { readonly nowMs: UnixMs; readonly aheadMs: number } {
  // The offset is required, because a gateway's time zone often differs from the user's.
  const saidMs = timeIn(["offset"], time)?.atMs;
  if (saidMs === undefined)
    throw usageError(
      `invalid --time ${JSON.stringify(time)}`,
      `give the date, time and UTC offset, such as ${EXAMPLE}`,
    );
  const nowMs = unixMs(dependencies.nowMs());
  const aheadMs = nowMs - saidMs;
  if (Math.abs(aheadMs) <= MAX_OFFSET_MS) return { nowMs, aheadMs };
  const off = `${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? "ahead of" : "behind"}`;
  throw new AppError("CLOCK_DIFFERS", {
    why: `the clock shows ${new Date(nowMs).toISOString()}, which is ${off} your watch`,
  });
}

async function confirmClock(flags: ConfirmFlags, dependencies: CliDependencies): Promise<void> {
  const { nowMs, aheadMs } = comparedWith(flags.time, dependencies);
  const now = new Date(nowMs).toISOString();
  const { dataDirectory } = placesOf(flags, dependencies);
  await dependencies.rememberClockSet(dataDirectory).catch((cause: NodeJS.ErrnoException) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path: dataDirectory, why: cause.message }, cause);
  });
  const text = `the clock shows ${now} and is confirmed until the next boot\nnext: do the same on the street's other gateways; no restart is needed\n`;
  print(flags, dependencies, { schema: "edso.clock-vouch/1", now, aheadMs }, () => text);
}
