/** `npm run site:kills -- [--kills N]`: `kill -9` at N moments of a cut; the flat must be on within a minute of each start. */

import { parseArgs } from "node:util";
import { buildProgram } from "../../support/demoProcess.ts";
import { killDuringCuts } from "./killedCuts.ts";

const LIMIT_MS = 60_000;
/** Side by side: each mostly waits for its next cut. */
const HOUSES = 3;

const { values } = parseArgs({ options: { kills: { type: "string", default: "100" } } });
await buildProgram();
const kills = Number(values.kills);
const moments = Array.from({ length: kills }, (_, at) => (at % 10 === 0 ? null : at / kills));
const houses = Array.from({ length: HOUSES }, (_, house) => moments.filter((_, at) => at % HOUSES === house));
const runs = houses.map(killDuringCuts);
// Each ends its agent before a failure ends this process.
await Promise.allSettled(runs);
const waitsMs = (await Promise.all(runs))
  .flat()
  .map(Math.round)
  .sort((one, other) => one - other);
const late = waitsMs.filter((waitMs) => waitMs > LIMIT_MS).length;
console.log(
  `${waitsMs.length} kills; on after ${waitsMs[waitsMs.length >> 1]} ms in the median, ${waitsMs.at(-1)} at most; ${late} too late`,
);
process.exitCode = late === 0 ? 0 : 1;
