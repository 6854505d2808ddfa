/** The common entry point through which each rig reads its command line and its results file, and exits. */
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  addResult,
  closingLine,
  drawnSeed,
  oneOf,
  parseFlags,
  positive,
  readResults,
  runRig,
  sourcesDigest,
  type Totals,
  UsageError,
  whole,
} from "../../rigs/rig.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const door = suite("entry point of the rigs");

const isUsageError = (error: unknown) => error instanceof UsageError;

/** Runs a rig that reports the given result, and returns its exit code. */
function exitCode(args: readonly string[], ended: Totals | number = 0, usageExitCode?: number) {
  const read = () =>
    whole(
      "count",
      parseFlags({ args: [...args], options: { count: { type: "string" } } }).values.count ?? "1",
    );
  const own = usageExitCode === undefined ? {} : { usageExitCode };
  return runRig({ name: "toy", usage: "toy --count N", read, run: () => ended, ...own }, args);
}

door("exits with 0 only when something passed and nothing failed", async () => {
  assert.is(await exitCode([], { passed: 2, failed: 0 }), 0);
  assert.is(await exitCode([], { passed: 2, failed: 1 }), 1);
  assert.is(await exitCode([], { passed: 0, failed: 0 }), 1);
  assert.is(await exitCode([], 77), 77);
});

door("answers --help with 0, and a command line that it cannot read with the code for that", async () => {
  assert.is(await exitCode(["--help"], 1), 0);
  for (const args of [["--count", "many"], ["--unknown"], ["stray"]]) assert.is(await exitCode(args), 64);
  assert.is(await exitCode(["--unknown"], 0, 2), 2);
});

door("does not hide a fault of the rig behind its usage", async () => {
  const read = () => {
    throw new TypeError("a bug");
  };
  let seen: unknown;
  await runRig({ name: "toy", usage: "", read, run: () => 0 }, []).catch((error: unknown) => {
    seen = error;
  });
  assert.instance(seen, TypeError);
});

door("closes with the form that .ci/run counts", () => {
  const ci = readFileSync(new URL("../../../.ci/run", import.meta.url), "utf8");
  const counted = /s\/(\^.*\$)\/\\1/.exec(ci)?.[1] ?? "no pattern";
  for (const what of [undefined, "cuts"] as const) {
    const line = closingLine({ passed: 24, failed: 1, ...(what === undefined ? {} : { what }) });
    assert.match(line, new RegExp(counted));
  }
  assert.is(closingLine({ passed: 3, failed: 0 }), "3 passed, 0 failed");
  assert.is(closingLine({ passed: 3, failed: 0, what: "cuts" }), "3 cuts passed, 0 failed");
});

door("takes whole numbers within their range, minutes above 0, and one of a list", () => {
  assert.is(whole("n", "0"), 0);
  assert.is(whole("n", "40", 2, 40), 40);
  for (const text of ["", "-1", "1.5", "1e3", "x", "1", "41"])
    assert.throws(() => whole("n", text, 2, 40), isUsageError);
  assert.throws(() => whole("n", "9".repeat(16)), isUsageError);
  assert.is(positive("minutes", "0.5"), 0.5);
  for (const text of ["0", "-1", "soon"]) assert.throws(() => positive("minutes", text), isUsageError);
  assert.is(oneOf("kind", "keys", ["keys", "votes"]), "keys");
  assert.throws(() => oneOf("kind", "toString", ["keys", "votes"]), /--kind .* one of keys, votes/);
});

door("draws seeds that it takes again", () => {
  const seed = drawnSeed();
  assert.is(whole("seed", String(seed)), seed);
});

door("goes on with a file whose last line is torn, and loses no line after it", () =>
  withTemporaryDirectory(async (directory) => {
    const file = join(directory, "deep", "results.jsonl");
    assert.equal(readResults(file), []);
    addResult(file, { seed: 1 });
    addResult(file, { seed: 2 });
    appendFileSync(file, '{"seed":');
    assert.equal(readResults(file), [{ seed: 1 }, { seed: 2 }]);
    addResult(file, { seed: 3 });
    assert.equal(readResults(file), [{ seed: 1 }, { seed: 2 }, { seed: 3 }]);
  }),
);

door("tells sources apart", () => {
  const [rigs, unit] = ["test/rigs/sim", "test/unit/rigs"].map((folder) => sourcesDigest([folder]));
  assert.match(rigs ?? "", /^[0-9a-f]{12}$/);
  assert.is.not(rigs, unit);
  assert.is(rigs, sourcesDigest(["test/rigs/sim"]));
});

door.run();
