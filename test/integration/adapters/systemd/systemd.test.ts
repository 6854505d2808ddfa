import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { until } from "../../../support/base/until.ts";

const STAND_IN = fileURLToPath(new URL("../../../support/processes/systemdStandIn.pl", import.meta.url));
const CHILD = fileURLToPath(new URL("../../../support/processes/livingChild.ts", import.meta.url));
const SILENCE_MS = 600;

/** A service, and the notifications that its manager received. */
type Service = {
  readonly heard: () => readonly string[];
  readonly standIn: ChildProcess;
  readonly socketPath: string;
};

async function serving(
  way: "descriptor" | "socket",
  use: (service: Service) => Promise<void>,
): Promise<void> {
  await withTemporaryDirectory(async (directory) => {
    const program = [process.execPath, "--import", "tsx", CHILD];
    const env = { ...process.env, WATCHDOG_USEC: String(SILENCE_MS * 1_000) };
    const socketPath = join(directory, "notify");
    const standIn = spawn("perl", [STAND_IN, way, socketPath, ...program], {
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    let output = "";
    standIn.stdout?.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
    try {
      await use({ heard: () => output.split("\n").slice(0, -1), standIn, socketPath });
    } finally {
      if (standIn.exitCode === null && standIn.kill("SIGINT")) await once(standIn, "exit");
    }
  });
}

const count = ({ heard }: Service, word: string) => heard().filter((line) => line.includes(word)).length;

const test = suite("systemd");

for (const way of ["descriptor", "socket"] as const)
  test(`by ${way === "descriptor" ? "the passed descriptor" : "systemd-notify"}: ready once, alive again and again, stopping at the end`, () =>
    serving(way, async (service) => {
      await until("four signs of life", () => count(service, "WATCHDOG=1") >= 4);
      assert.is(count(service, "READY=1"), 1);
      assert.is(count(service, "STOPPING=1"), 0);
      service.standIn.kill("SIGTERM");
      const [code] = await once(service.standIn, "close");
      assert.is(code, 0);
      assert.is(count(service, "STOPPING=1"), 1);
    }));

test("a blocked event loop stops the watchdog notifications", () =>
  serving("descriptor", async (service) => {
    await until("two signs of life", () => count(service, "WATCHDOG=1") >= 2);
    const processId = Number(/process (\d+)/.exec(service.heard().join(" "))?.[1]);
    process.kill(processId, "SIGUSR2");
    await until("the hang", () => service.heard().includes("hangs"));
    // The socket keeps the order of its messages, so all earlier notifications are printed before this one.
    execFileSync("systemd-notify", ["--no-block", "STATUS=marker"], {
      env: { ...process.env, NOTIFY_SOCKET: service.socketPath },
    });
    await until("the marker", () => count(service, "STATUS=marker") === 1);
    const before = count(service, "WATCHDOG=1");
    await sleep(2 * SILENCE_MS);
    assert.is(count(service, "WATCHDOG=1"), before);
  }));

test.run();
