/** Runs the demo of `npm start` from the built program. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { PROGRAM } from "./demoProcess.ts";

/** Interrupts the demo after `use`, and returns its exit code. */
export async function withPlayableDemo(data: string, use: (link: string) => Promise<void>) {
  const demo = spawn(process.execPath, [PROGRAM, "demo", "--play", "--verbose", "--data", data], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(demo, "exit");
  try {
    await use(await linkIn(demo.stdout));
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
