/** A process without an agent that notifies systemd's watchdog. SIGTERM stops it, and SIGUSR2 blocks its event loop. */
import { writeSync } from "node:fs";
import { systemClock } from "../../../agent/adapters/clock/systemClock.ts";
import { systemd } from "../../../agent/adapters/systemd/systemd.ts";
import { Heartbeat } from "../../../agent/services/heartbeat.ts";

let end: () => void = () => {};
const done = new Promise<void>((resolve) => {
  end = resolve;
});
const signs = new Heartbeat(systemd(process.env, process.pid), systemClock({ trust: "assume" }));
const runs = signs.accompany({ done, stop: async () => end() });
process.once("SIGTERM", () => void runs.stop());
process.once("SIGUSR2", () => {
  writeSync(1, "hangs\n");
  for (;;);
});
writeSync(1, `process ${process.pid}\n`);
