/** `npm run site:kills -- [--kills N]`: `kill -9` at N moments of a cut; the flat must be on within a minute of each start. */

import { parseArgs } from "node:util";
import { buildProgram } from "../../support/demoProcess.ts";
import { killDuringCuts } from "./killedCuts.ts";

const LIMIT_MS = 60_000;

const { values } = parseArgs({ options: { kills: { type: "string", default: "100" } } });
await buildProgram();
const waitsMs = (await killDuringCuts(Number(values.kills)))
  .map(Math.round)
  .sort((one, other) => one - other);
const late = waitsMs.filter((waitMs) => waitMs > LIMIT_MS).length;
console.log(
  `${waitsMs.length} kills; on after ${waitsMs[waitsMs.length >> 1]} ms in the median, ${waitsMs.at(-1)} at most; ${late} too late`,
);
process.exitCode = late === 0 ? 0 : 1;
