/** Measures the bus and the size of the web UI, with the rigs of the checkout that the program was built in. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Figure, Run } from "./figure.ts";

export async function measureBus(run: Run): Promise<readonly Figure[]> {
  const printed = printedBy(
    run,
    "test/bench/bus.ts",
    "--only",
    "default",
    "--minutes",
    { whole: "0.5", quick: "0.1", smoke: "0.01" }[run.size],
  );
  const [cycleMs, plannedMs, share] = found(
    printed,
    /^\| default pauses \|.*?\|.*?\| (\S+) \| (\S+) \| (\S+)/m,
  );
  const baseline = `${plannedMs} vs. ${cycleMs} ms of wall time`;
  return [
    {
      id: "bus",
      what: "planned polling cycle relative to the measured one, at 9600 baud",
      unit: "",
      value: share!,
      target: { atLeast: 0.85 },
      baseline,
    },
  ];
}

export async function measurePage(run: Run): Promise<readonly Figure[]> {
  const rig = "test/rigs/page/household.ts";
  // The rig of an earlier release reports the sizes only while it takes its screenshots.
  const hasFlag = readFileSync(resolve(run.program, "../..", rig), "utf8").includes('"--sizes"');
  const printed = await withTemporaryDirectory(async (pictures) =>
    printedBy(run, rig, hasFlag ? "--sizes" : pictures),
  );
  const kilobytes = (what: string) => found(printed, new RegExp(`^${what}.*: (\\S+) kB`, "m"))[0]!;
  const common = {
    id: "page",
    unit: "kB",
    baseline: `all files of the web UI: ${kilobytes("every file")} kB`,
  } as const;
  return [
    {
      ...common,
      what: "first screen of the web UI, gzipped",
      value: kilobytes("first screen"),
      target: { atMost: 50 },
    },
    {
      ...common,
      what: "everything that a household's browser loads, gzipped",
      value: kilobytes("all that"),
      target: { atMost: 180 },
    },
  ];
}

function printedBy({ program }: Run, ...rig: readonly string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, ["--import", "tsx", ...rig], {
    cwd: resolve(program, "../.."),
    encoding: "utf8",
  });
  return stdout + stderr;
}

function found(printed: string, pattern: RegExp): readonly number[] {
  const match = pattern.exec(printed);
  if (match === null) throw new Error(printed);
  return match.slice(1).map(Number);
}
