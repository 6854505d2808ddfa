// time limit: 600 s
/** The runner fails bad files that uvu alone would pass, and passes good files. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { boundedText } from "../support/runner/boundedText.ts";
import { bundleTests } from "../support/runner/bundleTests.ts";
import { slowestLines, timesInLog } from "../support/runner/fileTimes.ts";
import { fileVerdict } from "../support/runner/fileVerdict.ts";
import { findTestFiles } from "../support/runner/findTestFiles.ts";
import { canIsolate } from "../support/runner/isolation.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { isLiving, killGroup, livingProcesses } from "../support/runner/processGroup.ts";
import { type FileResult, runTestFile } from "../support/runner/runTestFile.ts";
import { closingLine, isPassed, runTests } from "../support/runner/runTests.ts";
import type { TestEvent } from "../support/runner/testEvents.ts";
import { isQuick, type PlanFacts, planOf } from "../support/runner/testPlan.ts";
import { timeLimitSeconds } from "../support/runner/timeLimit.ts";

type Expected = {
  readonly file: string;
  readonly passed: number;
  readonly failed: number;
  readonly problem: RegExp | null;
  readonly limitSeconds?: number;
};

const bad = (file: string): string =>
  fileURLToPath(new URL(`../support/runner/badFiles/${file}.ts`, import.meta.url));

const FILES: readonly Expected[] = [
  { file: "good", passed: 3, failed: 0, problem: null },
  { file: "failingTest", passed: 1, failed: 1, problem: null },
  { file: "beforeThrows", passed: 0, failed: 1, problem: /hook before threw: Error: hook broke/ },
  { file: "afterThrows", passed: 2, failed: 1, problem: /hook after threw: Error: hook broke/ },
  { file: "beforeEachThrows", passed: 0, failed: 1, problem: /hook before\.each threw: Error: hook broke/ },
  { file: "afterEachThrows", passed: 1, failed: 1, problem: /hook after\.each threw: Error: hook broke/ },
  { file: "missingRun", passed: 1, failed: 1, problem: /suite "forgotten" never calls \.run\(\)/ },
  { file: "only", passed: 1, failed: 1, problem: /uses \.only: "adds"/ },
  { file: "skip", passed: 1, failed: 1, problem: /skips a test: "would fail"/ },
  { file: "noTest", passed: 0, failed: 1, problem: /registers no test/ },
  { file: "emptySuite", passed: 1, failed: 1, problem: /suite "table" has no test/ },
  { file: "importThrows", passed: 0, failed: 1, problem: /threw at import: Error: broken fixture/ },
  { file: "openHandle", passed: 1, failed: 1, problem: /lives on after its last test: .*TCPServerWrap/ },
  { file: "neverEnds", passed: 1, failed: 1, problem: /killed at its time limit of 5 s/, limitSeconds: 5 },
  { file: "neverSettles", passed: 1, failed: 1, problem: /"waits" never ended/ },
  { file: "exitsMidway", passed: 1, failed: 1, problem: /ran 1 of 3 tests/ },
  { file: "exitsAtImport", passed: 0, failed: 1, problem: /registers no test/ },
  { file: "unawaitedRejection", passed: 1, failed: 1, problem: /uncaught: Assertion/ },
  { file: "registersLate", passed: 1, failed: 1, problem: /ran 1 of 2 tests/ },
  { file: "leavesProcess", passed: 1, failed: 1, problem: /left running: process \d+/ },
  { file: "leavesDetached", passed: 1, failed: 1, problem: /left running: a detached process/ },
  { file: "declaresTooMuch", passed: 0, failed: 1, problem: /time limit of 601 s/ },
  { file: "importsNothing", passed: 0, failed: 1, problem: /importsNothing\.ts:4:\d+: .*noSuchFile\.ts/ },
  { file: "noSuchFile", passed: 0, failed: 1, problem: /ENOENT/ },
];

/** Files that take seconds of waiting; they run beside the others. */
const SLOW: ReadonlySet<string> = new Set(["neverEnds", "openHandle", "leavesProcess", "leavesDetached"]);
/** Files of which there is no bundle. */
const UNBUNDLED: ReadonlySet<string> = new Set(["importsNothing", "noSuchFile"]);

const bundle = await bundleTests(
  ["floods", "leavesOut", ...FILES.map(({ file }) => file)].filter((file) => !UNBUNDLED.has(file)).map(bad),
);
const run = ({ file, limitSeconds }: Expected): Promise<FileResult> =>
  runTestFile(bad(file), bundle, limitSeconds === undefined ? {} : { limitSeconds });
const slow = new Map(FILES.filter(({ file }) => SLOW.has(file)).map((row) => [row.file, run(row)]));

const judging = suite("runner: files");
for (const row of FILES) {
  const { file, passed, failed, problem } = row;
  judging(`counts ${file} as ${passed} passed, ${failed} failed`, async () => {
    const result = await (slow.get(file) ?? run(row));
    const seen = `${JSON.stringify(result.problems)}\n${result.output}`;
    assert.is(result.passed, passed, seen);
    assert.is(result.failed, failed, seen);
    if (problem === null) assert.equal(result.problems, [], seen);
    else assert.match(result.problems.join("\n"), problem);
  });
}

judging("kills the process that a file left running", async () => {
  const result = await slow.get("leavesProcess");
  const pid = Number(/process (\d+)/.exec(result?.problems.join() ?? "")?.[1]);
  assert.ok(pid > 1);
  while (isLiving(pid)) await sleep(10);
});

judging("names the tests that failed", async () => {
  assert.equal((await runTestFile(bad("failingTest"), bundle)).failedTests, ["is wrong"]);
});

judging("names the line of the source where a test failed", async () => {
  const { output } = await runTestFile(bad("failingTest"), bundle);
  assert.match(output, /badFiles\/failingTest\.ts:7:\d+/);
  assert.not.match(output, /failingTest\.js/);
});

judging("keeps the beginning and the end of a flood", async () => {
  const { output } = await runTestFile(bad("floods"), bundle);
  assert.match(output, "beginning of the flood");
  assert.match(output, "end of the flood");
  assert.ok(output.length < 150_000, `${output.length} characters`);
});

judging("stops a file when it is interrupted", async () => {
  const interrupt = new AbortController();
  const running = runTestFile(bad("neverEnds"), bundle, { signal: interrupt.signal });
  await sleep(100);
  interrupt.abort();
  assert.match((await running).problems.join("\n"), "killed by SIGKILL");
});
judging.run();

const closing = suite("runner: runs");

closing("counts tests and adds one failure for a file as a whole", async () => {
  const plan = { parallel: [bad("good"), bad("only")], serial: [[bad("failingTest")]] };
  const totals = await runTests(plan, {}, () => {});
  assert.equal(totals, { passed: 5, failed: 2 });
  assert.is(closingLine(totals), "5 passed, 2 failed");
  assert.not(isPassed(totals));
});

closing("runs the others when a file cannot be bundled", async () => {
  const plan = { parallel: [bad("importsNothing"), bad("good")], serial: [] };
  assert.equal(await runTests(plan, {}, () => {}), { passed: 3, failed: 1 });
});

closing("never runs two files of a serial list at a time, and loses none", async () => {
  const serial = [Array<string>(3).fill(bad("wantsToBeAlone")), [bad("good")]];
  const plan = { parallel: [bad("good"), bad("good")], serial };
  assert.equal(await runTests(plan, {}, () => {}), { passed: 12, failed: 0 });
});

if (!canIsolate()) leaveOut("isolated files", "a network namespace needs root and iproute2");
else
  closing("isolated files run at the same time, and each has the same port to itself", () =>
    withTemporaryDirectory(async (directory) => {
      process.env.EDSO_TEST_MARKS = join(directory, "marks");
      const plan = { parallel: [], serial: [], isolated: [bad("takesFixedPort"), bad("takesFixedPort")] };
      assert.equal(await runTests(plan, {}, () => {}), { passed: 2, failed: 0 });
    }),
  );

closing("prints one line for a good file and the whole output of a bad one", async () => {
  const lines: string[] = [];
  await runTests({ parallel: [], serial: [[bad("good"), bad("failingTest")]] }, {}, (line) =>
    lines.push(line),
  );
  assert.match(lines[0] ?? "", /^ok {4}.*good\.ts {2}3 passed {2}\d+\.\d s$/);
  assert.match(lines[1] ?? "", /^FAIL {2}.*failingTest\.ts {2}1 passed, 1 failed/);
  assert.match(lines[1] ?? "", /Expected values to be strictly equal/);
  assert.equal(Object.keys(timesInLog(lines.join("\n").replaceAll(`${process.cwd()}/`, ""))), [
    "support/runner/badFiles/good.ts",
  ]);
});

closing("runs the files that need an idle machine after all others, one at a time", async () => {
  const file = bad("wantsToBeAlone");
  const plan = { parallel: [file], serial: [], alone: [file, file] };
  assert.equal(await runTests(plan, {}, () => {}), { passed: 3, failed: 0 });
});

if (!canIsolate() || !existsSync("/proc/self/autogroup"))
  console.log("This machine cannot raise the priority of a session.");
else
  closing("gives the priority of an isolated file to the sessions that it starts", async () => {
    const result = await runTestFile(bad("startsSession"), bundle, { isIsolated: true });
    assert.equal([result.passed, result.failed], [1, 0], result.output);
  });

closing("passes when all passed", async () => {
  assert.ok(isPassed(await runTests({ parallel: [bad("good")], serial: [] }, {}, () => {})));
});

closing("fails when there is nothing to run", async () => {
  assert.equal(await runTests({ parallel: [], serial: [] }, {}, () => {}), { passed: 0, failed: 1 });
});

closing("does not pass a run in which nothing failed and nothing passed", () => {
  assert.not(isPassed({ passed: 0, failed: 0 }));
});

const RUNNER = fileURLToPath(new URL("../run.ts", import.meta.url));
const npmTest = (...args: readonly string[]) =>
  spawnSync(process.execPath, ["--import", "tsx", RUNNER, ...args], { encoding: "utf8" });
const lastLine = (text: string): string | undefined => text.trimEnd().split("\n").at(-1);

closing("npm's command fails on a pattern that matches no file", () => {
  const result = npmTest("unit/runner", "no/such/file");
  assert.is(result.status, 1);
  assert.match(result.stdout, 'no test file matches "no/such/file"');
  assert.is(lastLine(result.stdout), "0 passed, 1 failed");
});

closing("npm's command splits the chosen files into those that wait and those that compute", () => {
  const filesOf = (...flags: string[]) =>
    npmTest(...flags, "core/units.test", "contract/verifier.test").stdout.match(/\S+\.test\.ts/g);
  assert.equal(filesOf("--computing"), ["test/unit/agent/core/units.test.ts"]);
  assert.equal(filesOf("--waiting"), ["test/contract/verifier.test.ts"]);
  assert.equal(filesOf("--without", "contract/"), ["test/unit/agent/core/units.test.ts"]);
});

closing("npm's command lists each of its flags, and refuses others", () => {
  const help = npmTest("--help");
  assert.is(help.status, 0);
  for (const flag of [
    "--all",
    "--rest",
    "--waiting",
    "--computing",
    "--without WORD",
    "--alone",
    "--record-times",
    "--help",
  ])
    assert.match(help.stdout, flag);
  assert.is(npmTest("--quick").status, 1);
});
closing.run();

const parts = suite("runner: parts");

parts("finds test files wherever they are", () =>
  withTemporaryDirectory(async (root) => {
    const files = ["a.test.ts", "e2e/c.test.ts", "unit/core/b.test.ts"];
    for (const file of [...files, "unit/notATest.ts"]) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), "");
    }
    assert.equal(
      findTestFiles(root),
      files.map((file) => join(root, file)),
    );
  }),
);

type Lane = "parallel" | "isolated" | "first serial" | "second serial";
/** A file, whether it is quick, and its lane with and without network namespaces. */
const PLACES: readonly (readonly [file: string, isQuick: boolean, asRoot: Lane, otherwise: Lane])[] = [
  ["architecture.test.ts", true, "parallel", "parallel"],
  ["unit/docs.test.ts", true, "parallel", "parallel"],
  ["unit/agent/core/market/balance.test.ts", true, "parallel", "parallel"],
  ["unit/agent/core/market/balance.property.test.ts", false, "parallel", "parallel"],
  ["unit/agent/core/market/curtail.street.test.ts", false, "parallel", "parallel"],
  ["unit/agent/cli/gateway/start.test.ts", true, "parallel", "parallel"],
  ["unit/drivers/modbus/bus.test.ts", true, "parallel", "parallel"],
  ["unit/released/surface.test.ts", true, "parallel", "parallel"],
  ["unit/sim/seeds.test.ts", false, "parallel", "parallel"],
  ["unit/rigs/sim/seeds.test.ts", false, "parallel", "parallel"],
  ["integration/services/street.test.ts", true, "parallel", "parallel"],
  ["e2e/demo.test.ts", false, "isolated", "first serial"],
  ["integration/drivers/bus.test.ts", false, "isolated", "second serial"],
  ["contract/meter.test.ts", false, "isolated", "second serial"],
];
const FACTS: PlanFacts = { sourceOf: () => "", secondsOf: () => 0, canIsolate: true };

function lanesOf(file: string, facts: Partial<PlanFacts>): readonly string[] {
  const { parallel, isolated, serial } = planOf("test", [join("test", file)], { ...FACTS, ...facts });
  const lanes = { parallel, isolated, "first serial": serial[0], "second serial": serial[1] };
  return Object.entries(lanes).flatMap(([name, files = []]) => files.map(() => name));
}

for (const [file, quick, asRoot, otherwise] of PLACES)
  parts(`${file} is ${quick ? "" : "not "}quick and runs in the ${asRoot} lane`, () => {
    assert.is(isQuick(file, "/** Its tests. */\n"), quick);
    assert.not(isQuick(file, "// time limit: 300 s\n"));
    assert.equal(lanesOf(file, {}), [asRoot]);
    assert.equal(lanesOf(file, { canIsolate: false }), [otherwise]);
  });

parts("a file that needs the package registry keeps the machine's network", () => {
  const sourceOf = () => "/** Installs. */\n// needs the package registry\n";
  assert.equal(lanesOf("integration/package/install.test.ts", { sourceOf }), ["first serial"]);
});

parts("the longest files start first", () => {
  const seconds: Record<string, number> = { "test/e2e/b.test.ts": 30, "test/e2e/c.test.ts": 90 };
  const files = ["test/e2e/a.test.ts", "test/e2e/b.test.ts", "test/e2e/c.test.ts"];
  const plan = planOf("test", files, { ...FACTS, secondsOf: (file) => seconds[file] ?? 0 });
  assert.equal(plan.isolated, files.toReversed());
});

parts("a long run ends with its slowest files and the sums of all", async () => {
  const good = await runTestFile(bad("good"), bundle);
  assert.ok(good.cpuMs > 0);
  const results = Array.from({ length: 30 }, (_, at) => ({
    ...good,
    file: `file ${at}`,
    durationMs: at * 1000,
    cpuMs: 2000,
  }));
  const lines = slowestLines(results).map((line) => line.trim().replace(/ +/g, " "));
  assert.equal([lines[1], lines[20], lines[21]], ["29 2 file 29", "10 2 file 10", "435 60 all 30 files"]);
  assert.equal(slowestLines(results.slice(0, 20)), []);
});

parts("takes the time limit from a file's first lines, else 300 s", () => {
  assert.is(timeLimitSeconds("/** Long. */\n// time limit: 400 s\n"), 400);
  assert.is(timeLimitSeconds("/** Short. */\n"), 300);
  assert.is(timeLimitSeconds(`${"\n".repeat(10)}// time limit: 400 s\n`), 300);
  assert.throws(() => timeLimitSeconds("// time limit: 0 s"), /outside 1 to 600/);
});

parts("bounds what it keeps of an output", () => {
  const text = boundedText(4);
  for (const piece of ["ab", "cdef", "ghij", "kl"]) text.append(piece);
  assert.is(text.read(), "abcd\n… 4 characters left out …\nijkl");
});

parts("an empty group has no living processes and may be killed", () => {
  const { pid } = spawnSync(process.execPath, ["-e", ""], { detached: true } as object);
  assert.equal(livingProcesses(pid), []);
  killGroup(pid);
});

parts("a missing prerequisite is reported without being counted, and is a failure in CI", async () => {
  const { CI } = process.env;
  try {
    process.env.CI = "";
    const elsewhere = await runTestFile(bad("leavesOut"), bundle);
    assert.equal([elsewhere.passed, elsewhere.failed], [0, 0]);
    assert.equal(elsewhere.leftOut, ["a counterpart: missing mbpoll"]);
    process.env.CI = "true";
    const inCi = await runTestFile(bad("leavesOut"), bundle);
    assert.equal([inCi.passed, inCi.failed], [0, 1]);
    assert.match(inCi.problems.join(), /a counterpart: missing mbpoll/);
  } finally {
    if (CI === undefined) delete process.env.CI;
    else process.env.CI = CI;
  }
});

parts("a non-zero exit that nothing explains is a failure", () => {
  const events: readonly TestEvent[] = [
    { kind: "suite", suite: 0, name: "sums" },
    { kind: "registered", suite: 0, test: "adds" },
    { kind: "run", suite: 0 },
    { kind: "started", suite: 0, test: "adds" },
    { kind: "passed", suite: 0, test: "adds" },
    { kind: "finished", cpuMs: 0 },
  ];
  const end = { signal: null, timeLimitSeconds: null, leftRunning: [], isOutputHeld: false };
  assert.is(fileVerdict(events, { ...end, exitCode: 0 }).failed, 0);
  assert.equal(fileVerdict(events, { ...end, exitCode: 3 }).problems, ["exit code 3"]);
});
parts.after(() => bundle.remove());
parts.run();
