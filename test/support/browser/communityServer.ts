/** Runs `edso community serve` for an Austrian community, whose screens a test then follows. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import * as assert from "uvu/assert";
import { PROGRAM } from "../processes/demoProcess.ts";
import type { Tab } from "./chromium.ts";
import { DESK, PHONE, pageFlaws } from "./pageFlaws.ts";

export async function assertFlawless(tab: Tab): Promise<void> {
  for (const look of [PHONE, DESK]) {
    await tab.look(look);
    assert.equal(await pageFlaws(tab), []);
  }
}

export async function serveCommunity(
  directory: string,
  port: number,
  program = PROGRAM,
): Promise<{ url: string; stop(): Promise<unknown> }> {
  const words = ["community", "serve", "--data", "oak", "--scheme", "at", "--port", `${port}`];
  const child = spawn(process.execPath, [program, ...words], {
    cwd: directory,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(child, "exit");
  const stop = async () => child.kill() && ended;
  for await (const line of createInterface({ input: child.stdout }))
    if (line.startsWith("http")) return { url: line, stop };
  throw new Error("the server has ended without printing its link");
}
