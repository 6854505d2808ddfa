/** Runs the demo of `npm start` from the built program. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import type { DemoView } from "../../../agent/web/demo/demoRoutes.ts";
import { PROGRAM } from "./demoProcess.ts";

/** Sends one of the panel's requests, and returns the demo's state. */
export async function askDemo(link: string, route: string): Promise<DemoView> {
  const { origin, search } = new URL(link);
  const headers = { origin, "content-type": "application/json" };
  const answer = await fetch(`${origin}/demo/${route}${search}`, { method: "POST", headers, body: "{}" });
  if (!answer.ok) throw new Error(`the demo has refused ${route}: ${await answer.text()}`);
  return answer.json();
}

/**
 * Interrupts the demo after `use`, and returns its exit code. The demo is paused before any browser watches it, so its
 * clock skips only when the test causes that. `log` returns the warnings of the gateways so far.
 */
export async function withPlayableDemo(
  data: string,
  use: (link: string, log: () => string) => Promise<void>,
) {
  const demo = spawn(process.execPath, [PROGRAM, "demo", "--play", "--verbose", "--data", data], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  let log = "";
  demo.stderr.on("data", (text) => {
    log += text;
    process.stderr.write(text);
  });
  const ended = once(demo, "exit");
  try {
    const link = await linkIn(demo.stdout);
    await askDemo(link, "pause");
    await use(link, () => log);
  } finally {
    demo.kill("SIGINT");
    await ended;
  }
  return demo.exitCode;
}

async function linkIn(input: Readable): Promise<string> {
  for await (const line of createInterface({ input })) if (line.includes("http://")) return line.trim();
  throw new Error("the demo ended without a link");
}
