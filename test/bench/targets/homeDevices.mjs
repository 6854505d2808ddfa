/**
 * The devices of a household: a phone with the dashboard open, a water heater that claims surplus power, and the server
 * for notifications. It prints a line for each event that the phone receives, and fails if a request does.
 */

import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

/** @type {{ origin: string, key: string, intervalMs: number, notifyPort: number, device: string }} */
const { origin, key, intervalMs, notifyPort, device } = JSON.parse(process.argv[2]);
const CLAIM_EVERY_MS = 30_000;
const MAX_TRIES = 12;
const RETRY_MS = 5_000;
const HOUR_MS = 3_600_000;
/** Matches what a file loads at once, and the part of the web UI that shows the dashboard. */
const LOADED = /(?:href=|src=|from ?|import ?|import\((?="\.\/now-))"\.?(\/[\w/-]+\.(?:js|css))"/g;
const signedIn = { authorization: `Bearer ${key}` };

createServer((_, response) => response.end()).listen(notifyPort, "127.0.0.1");
const files = new Set(["/"]);
for (const path of files) for (const [, next] of (await text(path)).matchAll(LOADED)) files.add(next);
if (![...files].some((path) => path.includes("/now-"))) throw new Error("the dashboard was not found");
await text("/page/v1/owner");
let height = null;
for await (const event of (await request("/api/v1/household/events")).body.pipeThrough(
  new TextDecoderStream(),
)) {
  const shown = /"home":\{.*?"height":(\w+)/.exec(event)?.[1];
  if (shown === undefined) continue;
  if (shown !== height) await askLedger();
  if (height === null) setInterval(claim, CLAIM_EVERY_MS, await claim());
  height = shown;
  console.log("event");
}
throw new Error("the events have ended");

/** The dashboard repeats these requests after each block. */
async function askLedger() {
  const midnight = Date.now() - (Date.now() % (24 * HOUR_MS));
  const edges = Array.from({ length: 25 }, (_, hour) => Math.ceil((midnight + hour * HOUR_MS) / intervalMs));
  const now = Math.floor(Date.now() / intervalMs);
  const queries = ["prices", "forecast", `sums?edges=${edges}`, `sums?edges=${now - 1},${now}`];
  for (const query of [...queries, `street?from=${edges[0]}&to=${edges[24]}`])
    await text(`/api/v1/household/${query}`, { headers: signedIn });
}

function claim() {
  const body = JSON.stringify({ device, minW: 500, maxW: 2000, powerW: 0 });
  const headers = { ...signedIn, "content-type": "application/json" };
  return text("/api/v1/surplus/claim", { method: "POST", headers, body });
}

async function text(path, options) {
  return (await request(path, options)).text();
}

/** Like the dashboard, this asks again while the agent does not answer the web UI. */
async function request(path, options, tries = MAX_TRIES) {
  const response = await fetch(origin + path, options);
  if (response.status === 503 && tries > 1) {
    await Promise.all([response.text(), sleep(RETRY_MS)]);
    return request(path, options, tries - 1);
  }
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
  return response;
}
