/** Sends the reports of the simulated gateways every five minutes, and holds a port on which nothing ever answers. */
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { remoteWrite } from "../../../agent/adapters/fleet/remoteWrite.ts";
import { REPORT_EVERY_MS } from "../../../agent/core/healthReport.ts";
import { simulatedReports } from "./simulated.ts";

const [url, count, silentPort] = process.argv.slice(2);
const reports = simulatedReports(Number(count));
const send = remoteWrite({ url, stopped: new AbortController().signal });
createServer((socket) => socket.on("error", () => {}).resume()).listen(Number(silentPort));

const beganMs = performance.now();
for (let sent = 0; ; sent += 1) {
  await sleep(Math.max(0, beganMs + (sent * REPORT_EVERY_MS) / reports.length - performance.now()));
  const failure = await send(reports[sent % reports.length]);
  if (failure !== null) console.error(failure.why);
}
