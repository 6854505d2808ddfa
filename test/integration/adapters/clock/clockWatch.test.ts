import { chmod, mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  ClockWatch,
  type ClockWatchOptions,
  rememberSet,
} from "../../../../agent/adapters/clock/clockWatch.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { until } from "../../../support/base/until.ts";
import { elapse, simulateTimers } from "../../../support/fakes/simulatedTimers.ts";

const BOOT = "0f1c7d5e-30a4-4a0e-9a53-3c9a6f0de001\n";
const LOOK_EVERY_MS = 20;

/** A fake system with its own boot id, marker files and scripted time daemons. */
type System = { readonly path: (name: string) => string; readonly options: ClockWatchOptions };

async function withSystem(use: (system: System) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (directory) => {
    const path = (name: string) => join(directory, name);
    await writeFile(path("boot_id"), BOOT);
    const options = {
      memoryFile: path("clock-set"),
      bootIdFile: path("boot_id"),
      markers: [path("none/a"), path("marker")],
      questions: [],
      lookEveryMs: LOOK_EVERY_MS,
    };
    await use({ path, options });
  });
}

async function watching(
  options: ClockWatchOptions,
  use: (watch: ClockWatch) => Promise<void>,
): Promise<void> {
  const watch = new ClockWatch(options);
  try {
    await watch.start();
    await use(watch);
  } finally {
    await watch.stop();
  }
}

async function program(path: string, script: string): Promise<string> {
  await writeFile(path, `#!/bin/sh\n${script}\n`);
  await chmod(path, 0o755);
  return path;
}

async function trusted(watch: ClockWatch): Promise<void> {
  await until("the clock is trusted", () => watch.trust() === "synchronised");
}

const lines = async (path: string) => (await readFile(path, "utf8").catch(() => "")).split("\n").length - 1;

const test = suite("clock watch");

test("the clock is not trusted without evidence, and a marker file is detected automatically", () =>
  withSystem(({ path, options }) =>
    watching(options, async (watch) => {
      await sleep(3 * LOOK_EVERY_MS);
      assert.is(watch.trust(), "unsynchronised");
      await writeFile(path("marker"), "");
      await trusted(watch);
    }),
  ));

test("once set, a clock is trusted while its daemon is upgraded, and by an agent that starts meanwhile", () =>
  withSystem(async ({ path, options }) => {
    await writeFile(path("marker"), "");
    await watching(options, async (watch) => {
      assert.is(watch.trust(), "synchronised");
      await rm(path("marker"));
      await sleep(3 * LOOK_EVERY_MS);
      assert.is(watch.trust(), "synchronised");
    });
    await watching(options, async (watch) => assert.is(watch.trust(), "synchronised"));
    assert.is((await stat(options.memoryFile)).mode & 0o777, 0o600);
  }));

test("after the next boot the clock is not trusted until there is new evidence", () =>
  withSystem(async ({ path, options }) => {
    await writeFile(path("marker"), "");
    await watching(options, async () => {});
    await rm(path("marker"));
    await writeFile(path("boot_id"), BOOT.replace("001", "002"));
    await watching(options, async (watch) => {
      await sleep(3 * LOOK_EVERY_MS);
      assert.is(watch.trust(), "unsynchronised");
    });
  }));

// With real timers, a slow query could overlap the next one and still be running when the clock is trusted.
const querying = suite("clock watch with one query at a time");
simulateTimers(querying);

querying("a daemon is asked again until it says that it has set the clock, and never after that", () =>
  withSystem(async ({ path, options }) => {
    const script = `echo "$@" >> ${path("asked")}; test -e ${path("set")}`;
    const question = { program: await program(path("chronyc"), script), args: ["waitsync", "1"] };
    await watching({ ...options, questions: [question] }, async (watch) => {
      while ((await lines(path("asked"))) < 2) await elapse(5);
      assert.is(watch.trust(), "unsynchronised");
      await writeFile(path("set"), "");
      await trusted(watch);
      const asked = await lines(path("asked"));
      await elapse(10 * LOOK_EVERY_MS);
      assert.is(await lines(path("asked")), asked);
      assert.match(await readFile(path("asked"), "utf8"), /^waitsync 1\n/);
    });
  }),
);

test("a program that is missing, fails or is killed does not make the clock trusted", () =>
  withSystem(async ({ path, options }) => {
    const questions = [
      { program: path("missing"), args: [] },
      { program: await program(path("fails"), "echo synchronised; exit 1"), args: [] },
      { program: await program(path("ended"), "kill -9 $$"), args: [] },
    ];
    const warnings: string[] = [];
    const onWarning = ({ name }: Error) => void warnings.push(name);
    process.on("warning", onWarning);
    await watching({ ...options, questions, lookEveryMs: 1 }, async (watch) => {
      await sleep(600);
      assert.is(watch.trust(), "unsynchronised");
    });
    process.off("warning", onWarning);
    assert.equal(warnings, [], "nothing piles up while it asks");
  }));

test("a hanging daemon does not hide another daemon's marker, and stopping the watch ends it", () =>
  withSystem(async ({ path, options }) => {
    const hangs = { program: await program(path("hangs"), "exec sleep 600"), args: [] };
    await watching({ ...options, questions: [hangs] }, async (watch) => {
      await sleep(2 * LOOK_EVERY_MS);
      await writeFile(path("marker"), "");
      await trusted(watch);
    });
  }));

test("a path that is not a file or cannot be inspected is not a marker", () =>
  withSystem(async ({ path, options }) => {
    await mkdir(path("directory"));
    const markers = [path("directory"), path("boot_id/below"), "a\u0000b"];
    await watching({ ...options, markers }, async (watch) => assert.is(watch.trust(), "unsynchronised"));
  }));

test("the watch still works if it cannot record that the clock was trusted", () =>
  withSystem(async ({ path, options }) => {
    await writeFile(path("marker"), "");
    await watching({ ...options, memoryFile: path("missing/clock-set") }, async (watch) =>
      assert.is(watch.trust(), "synchronised"),
    );
  }));

test("an installer's confirmation reaches a running watch", () =>
  withSystem(({ options }) =>
    watching(options, async (watch) => {
      await rememberSet(options);
      await trusted(watch);
    }),
  ));

test("a real-time clock counts as evidence once the wall clock follows it", () =>
  withSystem(async ({ path, options }) => {
    const show = (aheadS: number) => writeFile(path("rtc"), `${Math.round(Date.now() / 1000) + aheadS}\n`);
    await show(3_600);
    await watching({ ...options, rtcFile: path("rtc") }, async (watch) => {
      assert.is(watch.trust(), "unsynchronised");
      await show(4);
      await trusted(watch);
    });
  }));

test.run();
querying.run();
