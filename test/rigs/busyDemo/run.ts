/** Presses every button of the demo of `npm start` on a busy computer, and checks each sentence. */
import { spawn } from "node:child_process";
import { availableParallelism, loadavg } from "node:os";
import { join } from "node:path";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Chromium } from "../../support/browser/chromium.ts";
import { DemoVisitor, EVERY_BUTTON } from "../../support/browser/demoVisitor.ts";
import { DESK } from "../../support/browser/pageFlaws.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { withPlayableDemo } from "../../support/processes/playableDemo.ts";
import { endOfRun, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";

/** A process that computes until its parent has ended. */
const BUSY_LOOP = "for (const parent = process.ppid; ; ) process.kill(parent, 0);";
const USAGE = `npm run rig -- busy-demo [--rounds N] [--load N]

  --rounds N   presses every button N times in one street (default: 10)
  --load N     runs N processes that only compute (default: one for each core)`;

type Options = { readonly rounds: number; readonly load: number };

process.exitCode = await runRig({ name: "busy-demo", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const options = { rounds: valueFlag(10), load: valueFlag(availableParallelism()) };
  const { values } = parseFlags({ args: [...args], options });
  return { rounds: whole("rounds", values.rounds, 1), load: whole("load", values.load, 0, 64) };
}

async function run({ rounds, load }: Options): Promise<Totals> {
  await buildProgram();
  const signal = endOfRun();
  const browser = await Chromium.start();
  const busy = Array.from({ length: load }, () =>
    spawn(process.execPath, ["-e", BUSY_LOOP], { stdio: "ignore" }),
  );
  let passed = 0;

  // The first failure ends the run, because the street is in an unknown state afterwards.
  try {
    await withTemporaryDirectory((directory) => {
      const data = join(directory, "street");
      return withPlayableDemo(data, async (link, log) => {
        const tab = await browser.open(link, DESK, { reducedMotion: "reduce" });
        const visitor = new DemoVisitor(tab, { link, data, log });
        for (; passed < rounds; passed++) await playRound(visitor, passed + 1, signal);
      });
    });
  } catch (error) {
    console.log(error);
  } finally {
    for (const child of busy) child.kill();
    await browser.close();
  }
  return { passed, failed: passed < rounds ? 1 : 0, what: "rounds" };
}

async function playRound(visitor: DemoVisitor, round: number, signal: AbortSignal): Promise<void> {
  console.log(`round ${round}, at a load average of ${loadavg()[0]!.toFixed(1)}`);
  for (const action of EVERY_BUTTON) {
    signal.throwIfAborted();
    const fromMs = performance.now();
    const told = await visitor.press(action);
    console.log(`  ${action} (${Math.round((performance.now() - fromMs) / 1_000)} s): ${told}`);
  }
}
