/**
 * `npm run rig -- site-kills [--kills N]` kills the agent at N moments of a disconnection. The flat must have power
 * within a minute of each start.
 */

import { buildProgram } from "../../support/processes/demoProcess.ts";
import { IGNORE_TIMING, optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";
import { killDuringCuts } from "./killedDisconnections.ts";

const LIMIT_MS = 60_000;
/** The houses run in parallel, because each mostly waits for its next disconnection. */
const HOUSES = 3;

const { kills, hasLaterSteps, isTimed } = optionsOrExit({
  name: "site-kills",
  usage: "npm run rig -- site-kills [--kills 100] [--kills-only] [--ignore-timing]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { kills: valueFlag(100), "kills-only": { type: "boolean", default: false }, ...IGNORE_TIMING },
    });
    return {
      kills: whole("kills", values.kills, 1),
      hasLaterSteps: !values["kills-only"],
      isTimed: !values["ignore-timing"],
    };
  },
});
await buildProgram();
const moments = Array.from({ length: kills }, (_, at) => (at % 10 === 0 ? null : at / kills));
const houses = Array.from({ length: Math.min(HOUSES, kills) }, (_, house) =>
  moments.filter((_, at) => at % HOUSES === house),
);
const runs = houses.map((some) => killDuringCuts(some, hasLaterSteps));
// Let each run stop its agent before a failure ends this process.
await Promise.allSettled(runs);
const waitsMs = (await Promise.all(runs))
  .flat()
  .map(Math.round)
  .sort((one, other) => one - other);
const late = waitsMs.filter((waitMs) => waitMs > LIMIT_MS).length;
console.log(
  `${waitsMs.length} kills; on after ${waitsMs[waitsMs.length >> 1]} ms in the median, ${waitsMs.at(-1)} at most; ${late} too late`,
);
process.exitCode = late === 0 || !isTimed ? 0 : 1;
