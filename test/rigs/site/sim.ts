/** `npm run site:sim -- [--seeds N] [--from SEED]`: lives of sites against their books; every 25th has 60 flats. */

import { parseArgs } from "node:util";
import { runSite } from "./siteLife.ts";

const { values } = parseArgs({
  options: { seeds: { type: "string", default: "100" }, from: { type: "string", default: "1" } },
});
const counts = new Map<string, number>();
let failed = 0;
for (let seed = Number(values.from); seed < Number(values.from) + Number(values.seeds); seed += 1) {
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
console.log(`${values.seeds} seeds, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
