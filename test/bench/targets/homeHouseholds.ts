/** Sets up the two households of the `home-` targets: a home in a street of four, and a site. */

import { existsSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { intervalAt, intervalStartMs } from "../../../agent/core/metering/interval.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { startHouseLines } from "../../../agent/demo/site/createHouse.ts";
import { demoHouse, flatName } from "../../../agent/demo/site/demoHouse.ts";
import { HistoryMeter } from "../../../agent/demo/site/historyMeter.ts";
import { dateAt, firstOfDate, laterDate } from "../../../agent/input/calendar.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { OwnNetwork } from "../../support/processes/ownNetwork.ts";
import { TIME_ZONE, timedNode } from "../agedLedger/processes.ts";
import { withStreet } from "../street/measuredStreet.ts";
import type { Run } from "./figure.ts";
import type { Household } from "./homeGateway.ts";

export const QUARTER_HOUR_MS = 900_000;
const STOP_MS = 60_000;
const SURPLUS = { claims: true, sharesPower: true } as const;
/** The shortest history that `edso site demo` writes. It replaces two meters at the start of the second day. */
const SITE_DAYS = 2;

/** The neighbours also have the load profile and the surplus signal. */
export function withStreetHome<Result>(
  run: Run,
  { gateways, intervalMs }: { readonly gateways: number; readonly intervalMs: number },
  use: (household: Household) => Promise<Result>,
): Promise<Result> {
  const settings = { profile: undefined, surplus: SURPLUS };
  const plan = { gateways, intervalSeconds: intervalMs / 1000, mode: "grid-tied", isShowcase: true } as const;
  return withStreet(run, { ...plan, settings, hasBegun: true }, async ({ gateways: [first], inside }) => {
    await first!.stop(STOP_MS);
    return use({
      directory: first!.place.directory,
      intervalMs,
      device: "heater",
      inside,
      hasHttps: hasHttps(run.program),
    });
  });
}

/** The measured program writes the site's history, and the simulated meters continue from its end. */
export function withSiteHome<Result>(
  { program }: Run,
  flats: number,
  use: (household: Household) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory(async (directory) => {
    const intervalMs = QUARTER_HOUR_MS;
    const time = new LocalTime(TIME_ZONE);
    const today = dateAt(time, Date.now() - intervalMs);
    const startOf = (day: number) => firstOfDate(time, laterDate(today, day - SITE_DAYS), intervalMs);
    const size = ["--points", `${flats}`, "--days", `${SITE_DAYS}`];
    await timedNode(program, "site", "demo", ...size, "--no-live", "--data", directory);
    const beginMs = intervalStartMs(startOf(0), intervalMs);
    const meters = demoHouse(flats, beginMs).map(
      (point, at) => new HistoryMeter(point, at, beginMs, intervalMs),
    );
    for (const meter of meters)
      if ([flatName(0), flatName(flats - 1)].includes(meter.point.name)) meter.replace(startOf(1));
    const past = {
      modules: { meters, context: { genesis: { intervalMs } } },
      state: { nextInterval: intervalAt(unixMs(Date.now()), intervalMs) },
    };
    const lines = await startHouseLines(directory, past, startOf(0), Date.now);
    const network = await OwnNetwork.open();
    try {
      await appendFile(join(directory, CONFIG_FILE_NAME), `surplus: ${JSON.stringify(SURPLUS)}\n`);
      const inside = (command: readonly string[]) => network.inside(command);
      return await use({ directory, intervalMs, device: flatName(1), inside, hasHttps: hasHttps(program) });
    } finally {
      await Promise.allSettled([...lines.map((line) => line.stop()), network.close()]);
    }
  });
}

function hasHttps(program: string): boolean {
  return existsSync(join(program, "../../agent/web/https"));
}
