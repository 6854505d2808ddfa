/** `npm run rig -- bench-replug` unplugs a running agent's adapter for 60 s, and plugs it in under another name. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { IGNORE_TIMING, optionsOrExit, parseFlags, valueFlag, whole } from "../rigs/rig.ts";
import { buildProgram } from "../support/demoProcess.ts";
import { closingLine } from "../support/runTests.ts";
import { pullAndReplug } from "./pullAndReplug.ts";

/** The longest recovery that the specification allows. */
const MOST_BACK_MS = 30_000;

const { isTimed, ...size } = optionsOrExit({
  name: "bench-replug",
  usage: `npm run rig -- bench-replug [--outage-seconds 60] [--interval-seconds 120] [--ignore-timing]
The outage must fit into one interval, so that the agent can read the meter at both ends of it.`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { "outage-seconds": valueFlag(60), "interval-seconds": valueFlag(120), ...IGNORE_TIMING },
    });
    return {
      outageMs: 1_000 * whole("outage-seconds", values["outage-seconds"], 1),
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 900),
      isTimed: !values["ignore-timing"],
    };
  },
});
await buildProgram();
const directory = await mkdtemp(join(tmpdir(), "edso-replug-"));
const seen = await pullAndReplug({ directory, ...size });
await rm(directory, { recursive: true, force: true });
for (const line of seen.lines) console.log(JSON.stringify(line));
console.log(
  `back ${seen.backAfterMs} ms after it was put back as ${seen.deviceName}; same process: ${seen.isSameProcess}`,
);
console.log(`log lines of the outage: ${seen.lines.length}; interval over it: ${seen.interval}`);
const isInTime = seen.lines.length === 2 && seen.backAfterMs < MOST_BACK_MS && seen.interval === "measured";
const isFine = seen.isSameProcess && (isInTime || !isTimed);
console.log(closingLine({ passed: isFine ? 1 : 0, failed: isFine ? 0 : 1 }));
process.exitCode = isFine ? 0 : 1;
