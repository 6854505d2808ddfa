/**
 * `npm run rig -- site-line [BOUNDARIES] [SEED]` reads 24 SDM120 meters on one terminal device at 9600 baud. Three are
 * always silent, and three others at every second boundary. The reads take real time, and the clock skips the
 * quarter-hours between them.
 */

import { systemClock } from "../../../agent/adapters/clock/systemClock.ts";
import { MIN_DEFAULT_TIMEOUT_MS } from "../../../agent/config/settings/lineSettings.ts";
import { unixMs } from "../../../agent/core/units.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import { LineRound } from "../../../agent/services/metering/lineRound.ts";
import { eastronSdm120 } from "../../../drivers/definitions/eastronSdm120.ts";
import { openLine } from "../../../drivers/line.ts";
import { SETTINGS } from "../../support/simulatedLine.ts";
import { IGNORE_TIMING, optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";
import { drawFor } from "../sim/draw.ts";
import { startHouse } from "./simulatedHouse.ts";

const QUARTER_MS = 900_000;
const TOLERANCE_MS = 9_000;

const { boundaries, seed, flats, isTimed } = optionsOrExit({
  name: "site-line",
  usage: "npm run rig -- site-line [BOUNDARIES] [SEED] [--flats 22] [--ignore-timing]",
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: { flats: valueFlag(22), ...IGNORE_TIMING },
    });
    return {
      boundaries: whole("BOUNDARIES", positionals[0] ?? "100", 1),
      seed: whole("SEED", positionals[1] ?? "1"),
      flats: whole("flats", values.flats, 2, 60),
      isTimed: !values["ignore-timing"],
    };
  },
});
const house = await startHouse({ flats, lines: 1 });
const wire = house.lines[0]!;
let aheadMs = 0;
const clock: Clock = { ...systemClock({ trust: "assume" }), nowMs: () => unixMs(Date.now() + aheadMs) };
const line = await openLine({ ...SETTINGS, path: wire.path, nowMs: clock.nowMs, onEvent: () => {} });
const round = new LineRound(clock, QUARTER_MS);
const definition = {
  ...eastronSdm120,
  timing: { ...eastronSdm120.timing, answerTimeoutMs: MIN_DEFAULT_TIMEOUT_MS },
};
const seats = house.meters.map(({ unitId }) => ({
  unitId,
  meter: round.seat(line.meter({ definition, unitId }), unitId === 1),
}));
const draw = drawFor(seed, "silent");
const offsetsMs: number[] = [];
let silent: readonly (typeof seats)[number][] = [];

for (let count = 0; count < boundaries; count += 1) {
  if (count % 2 === 0) silent = draw.some(seats, 3);
  for (const seat of seats) wire.setFault(seat.unitId, { kind: silent.includes(seat) ? "silent" : "none" });
  const boundaryMs = (Math.round(clock.nowMs() / QUARTER_MS) + 1) * QUARTER_MS;
  aheadMs += boundaryMs - TOLERANCE_MS - clock.nowMs();
  await Promise.all(
    seats.map(async (seat) => {
      const sample = await seat.meter.sample().catch((error) => {
        if (!silent.includes(seat))
          console.error(`boundary ${count}, at ${clock.nowMs() - boundaryMs} ms: ${error}`);
      });
      if (!silent.includes(seat)) offsetsMs.push((sample?.takenAtMs ?? Infinity) - boundaryMs);
    }),
  );
}
await line.close();
await house.stop();
const failed = offsetsMs.filter((offsetMs) => Math.abs(offsetMs) > TOLERANCE_MS).length;
console.log(
  `${boundaries} boundaries, ${offsetsMs.length} samples from ${Math.min(...offsetsMs)} to ${Math.max(...offsetsMs)} ms; ${failed} failed`,
);
process.exitCode = failed === 0 || !isTimed ? 0 : 1;
