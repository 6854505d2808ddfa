/**
 * `npm run rig -- site-sim [--seeds N] [--from SEED]` simulates sites and checks their accounts. Every 25th site has 60
 * flats.
 */

import { optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";
import { runSite } from "./siteLife.ts";

const { seeds, from } = optionsOrExit({
  name: "site-sim",
  usage: "npm run rig -- site-sim [--seeds 100] [--from 1]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { seeds: valueFlag(100), from: valueFlag(1) },
    });
    return { seeds: whole("seeds", values.seeds, 1), from: whole("from", values.from) };
  },
});
const counts = new Map<string, number>();
let failed = 0;
for (let seed = from; seed < from + seeds; seed += 1) {
  const { faults, events } = await runSite(seed, seed % 25 === 0 ? 60 : undefined);
  for (const event of events) counts.set(event, (counts.get(event) ?? 0) + 1);
  if (faults.length === 0) continue;
  failed += 1;
  console.log(`seed ${seed}: ${faults.slice(0, 3).join("; ")}`);
}
console.log(
  [...counts]
    .sort()
    .map(([event, count]) => `${count} ${event}`)
    .join(", "),
);
console.log(`${seeds} seeds, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
