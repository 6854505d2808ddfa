/** The runner fails bad files that uvu alone would pass, and passes good files. */
import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { boundedText } from "../support/runner/boundedText.ts";
import { bundleTests } from "../support/runner/bundleTests.ts";
import { costsInLog, SEPARATE_LINE } from "../support/runner/fileCosts.ts";
import { fileVerdict } from "../support/runner/fileVerdict.ts";
import { canIsolate } from "../support/runner/isolation.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { isLiving, killGroup, livingProcesses } from "../support/runner/processGroup.ts";
import { type FileResult, type RunOptions, runTestProcess } from "../support/runner/runTestProcess.ts";
import { closingLine, isPassed, runTests } from "../support/runner/runTests.ts";
import type { TestEvent } from "../support/runner/testEvents.ts";
import type { Job } from "../support/runner/testPlan.ts";

type Expected = {
  readonly file: string;
  /** Null if the file may be killed before its first test. */
  readonly passed: number | null;
  readonly failed: number;
  readonly problem: RegExp | null;
  readonly limits?: RunOptions["limits"];
};

const NO_LEFTOVERS = { leftoverMs: 100 };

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
  {
    file: "openHandle",
    passed: 1,
    failed: 1,
    problem: /lives on after its last test: .*TCPServerWrap/,
    limits: NO_LEFTOVERS,
  },
  {
    file: "neverEnds",
    passed: null,
    failed: 1,
    problem: /killed after 1 s without output/,
    limits: { silenceMs: 1_000 },
  },
  {
    file: "printsForEver",
    passed: 0,
    failed: 1,
    problem: /killed after 1 s in all/,
    limits: { totalMs: 1_000 },
  },
  { file: "neverSettles", passed: 1, failed: 1, problem: /"waits" never ended/ },
  { file: "exitsMidway", passed: 1, failed: 1, problem: /ran 1 of 3 tests/ },
  { file: "exitsAtImport", passed: 0, failed: 1, problem: /registers no test/ },
  { file: "unawaitedRejection", passed: 1, failed: 1, problem: /uncaught: Assertion/ },
  { file: "registersLate", passed: 1, failed: 1, problem: /ran 1 of 2 tests/ },
  { file: "leavesProcess", passed: 1, failed: 1, problem: /left running: process \d+/, limits: NO_LEFTOVERS },
  {
    file: "leavesDetached",
    passed: 1,
    failed: 1,
    problem: /left running: a detached process/,
    limits: NO_LEFTOVERS,
  },
  { file: "importsNothing", passed: 0, failed: 1, problem: /importsNothing\.ts:4:\d+: .*noSuchFile\.ts/ },
  { file: "noSuchFile", passed: 0, failed: 1, problem: /Could not resolve/ },
];

/** Files of which there is no bundle. */
const UNBUNDLED: ReadonlySet<string> = new Set(["importsNothing", "noSuchFile"]);

const OTHERS = ["floods", "leavesOut", "changesGlobal", "printsProcess", "forgetsRun", "ignoresRejections"];

const bundle = await bundleTests(
  [...OTHERS, ...FILES.map(({ file }) => file)].filter((file) => !UNBUNDLED.has(file)).map(bad),
);
const job = (...files: string[]): Job => ({
  files: files.map(bad),
  needs: "nothing",
  isIsolated: false,
  queue: null,
});
const run = async (file: string, options: RunOptions = {}): Promise<FileResult> =>
  (await runTestProcess(job(file), bundle, options))[0]!;

const judging = suite("runner: files");
for (const { file, passed, failed, problem, limits = {} } of FILES) {
  judging(`counts ${failed} failures for ${file}`, async () => {
    const result = await run(file, { limits });
    const seen = `${JSON.stringify(result.problems)}\n${result.output}`;
    if (passed !== null) assert.is(result.passed, passed, seen);
    assert.is(result.failed, failed, seen);
    if (problem === null) assert.equal(result.problems, [], seen);
    else assert.match(result.problems.join("\n"), problem);
  });
}

judging("kills the process that a file left running", async () => {
  const result = await run("leavesProcess", { limits: NO_LEFTOVERS });
  const pid = Number(/process (\d+)/.exec(result.problems.join() ?? "")?.[1]);
  assert.ok(pid > 1);
  await until("the process has ended", () => !isLiving(pid));
});

judging("names the tests that failed", async () => {
  assert.equal((await run("failingTest")).failedTests, ["is wrong"]);
});

judging("names the line of the source where a test failed", async () => {
  const { output } = await run("failingTest");
  assert.match(output, /badFiles\/failingTest\.ts:7:\d+/);
  assert.not.match(output, /failingTest\.js/);
});

judging("keeps the beginning and the end of a flood", async () => {
  const { output } = await run("floods");
  assert.match(output, "beginning of the flood");
  assert.match(output, "end of the flood");
  assert.ok(output.length < 150_000, `${output.length} characters`);
});

judging("stops a file when it is interrupted", async () => {
  const interrupt = new AbortController();
  const running = run("neverEnds", { signal: interrupt.signal });
  interrupt.abort();
  assert.match((await running).problems.join("\n"), "killed by SIGKILL");
});
judging.run();

const sharing = suite("runner: files that share a process");
const counts = (results: readonly FileResult[]) => results.map(({ passed, failed }) => `${passed}/${failed}`);

sharing("each file gets its own verdict and output", async () => {
  const results = await runTestProcess(job("good", "failingTest", "missingRun", "printsProcess"), bundle);
  assert.equal(counts(results), ["3/0", "1/1", "1/1", "1/0"]);
  assert.equal(
    results.map(({ output }) => output.includes("is wrong")),
    [false, true, false, false],
  );
  assert.equal(
    results.map(({ output }) => /process \d+/.test(output)),
    [false, false, false, true],
  );
});

sharing("a test that one file never runs fails that file, and not the next", async () => {
  const results = await runTestProcess(job("forgetsRun", "printsProcess"), bundle);
  assert.equal(counts(results), ["0/1", "1/0"]);
});

sharing("a late failure counts against the file that caused it", async () => {
  const results = await runTestProcess(job("good", "unawaitedRejection", "printsProcess"), bundle);
  assert.equal(counts(results), ["3/0", "1/1"]);
});

sharing(
  "a new process takes the files after a crash or a changed global, and no file runs twice",
  async () => {
    const plan = [job("exitsMidway", "changesGlobal", "printsProcess", "importThrows", "good")];
    assert.equal(await runTests(plan, {}, () => {}), { passed: 6, failed: 2 });
  },
);

sharing("a listener of one file does not hide the failure of the next", async () => {
  const totals = await runTests([job("ignoresRejections", "unawaitedRejection")], {}, () => {});
  assert.equal(totals, { passed: 2, failed: 1 });
});

sharing("a process that is left running counts against the file that started it", async () => {
  const results = await runTestProcess(job("leavesProcess", "good"), bundle, { limits: NO_LEFTOVERS });
  assert.equal(counts(results), ["1/1"]);
});
sharing.run();

const closing = suite("runner: runs");

closing("counts tests and adds one failure for a file as a whole", async () => {
  const plan = [job("good"), job("only"), job("failingTest")];
  const totals = await runTests(plan, {}, () => {});
  assert.equal(totals, { passed: 5, failed: 2 });
  assert.is(closingLine(totals), "5 passed, 2 failed");
  assert.not(isPassed(totals));
});

closing("runs the others when a file cannot be bundled", async () => {
  const plan = [job("printsProcess", "importsNothing", "good")];
  assert.equal(await runTests(plan, {}, () => {}), { passed: 4, failed: 1 });
});

if (!canIsolate()) leaveOut("isolated files", "a network namespace needs root and iproute2");
else
  closing("isolated files run at the same time, and each has the same port to itself", () =>
    withTemporaryDirectory(async (directory) => {
      process.env.EDSO_TEST_MARKS = join(directory, "marks");
      const plan = Array<Job>(2).fill({ ...job("takesFixedPort"), needs: "loopback", isIsolated: true });
      assert.equal(await runTests(plan, {}, () => {}), { passed: 2, failed: 0 });
    }),
  );

closing("prints one line for a good file and the whole output of a bad one", async () => {
  const lines: string[] = [];
  await runTests([job("good", "failingTest")], {}, (line) => lines.push(line));
  assert.match(lines[0] ?? "", /^ok {4}.*good\.ts {2}3 passed {2}\d+\.\d s {2}CPU \d+\.\d s$/);
  assert.match(lines[1] ?? "", /^FAIL {2}.*failingTest\.ts {2}1 passed, 1 failed/);
  assert.match(lines[1] ?? "", /Expected values to be strictly equal/);
  assert.equal(Object.keys(costsInLog(lines.join("\n").replaceAll(`${process.cwd()}/`, ""))), [
    "support/runner/badFiles/good.ts",
  ]);
});

closing("counts each file that an interrupted run has not started as a failure", async () => {
  const totals = await runTests([job("good", "printsProcess")], { signal: AbortSignal.abort() }, () => {});
  assert.equal(totals, { passed: 0, failed: 2 });
});

closing("passes when all passed", async () => {
  assert.ok(isPassed(await runTests([job("good")], {}, () => {})));
});

closing("fails when there is nothing to run", async () => {
  assert.equal(await runTests([], {}, () => {}), { passed: 0, failed: 1 });
});

closing("does not pass a run in which nothing failed and nothing passed", () => {
  assert.not(isPassed({ passed: 0, failed: 0 }));
});

const RUNNER = fileURLToPath(new URL("../run.ts", import.meta.url));
const npmTest = (...args: readonly string[]) =>
  spawnSync(process.execPath, ["--import", "tsx", RUNNER, ...args], {
    encoding: "utf8",
    env: { ...process.env, INIT_CWD: process.cwd() },
  });
const lastLine = (text: string): string | undefined => text.trimEnd().split("\n").at(-1);

closing("npm's command fails on a pattern that matches no file", () => {
  const result = npmTest("unit/runner", "no/such/file");
  assert.is(result.status, 1);
  assert.match(result.stdout, 'no test file matches "no/such/file"');
  assert.is(lastLine(result.stdout), "0 passed, 1 failed");
});

closing("npm's command narrows the named files by their tier and by --without", () => {
  const filesOf = (...flags: string[]) =>
    npmTest(...flags, "contract/frameStore.test", "sim/suspension.test").stdout.match(/\S+\.test\.ts/g);
  assert.equal(filesOf("--commit"), ["test/contract/frameStore.test.ts"]);
  assert.equal(filesOf("--full", "--without", "sim/"), ["test/contract/frameStore.test.ts"]);
});

closing("npm's command takes a path as a shell or an editor writes it", () => {
  const file = "test/unit/agent/core/units.test.ts";
  for (const path of [`./${file}`, resolve(file)]) assert.match(npmTest(path).stdout, `ok    ${file}`);
  assert.match(npmTest(file, "--without", `./${file}`).stdout, "the flags exclude every file");
  assert.match(npmTest(file, "--without", "./test/unit/agent/core/units/").stdout, `ok    ${file}`);
});

closing("npm's command marks the output of --separate", () => {
  assert.match(npmTest("--separate", "core/units.test").stdout, SEPARATE_LINE);
});

closing("npm's command records no costs from a file that --separate has not written", () => {
  const { status, stderr } = npmTest("--record-costs", RUNNER);
  assert.equal([status, stderr.includes("--separate")], [1, true]);
});

closing("npm's command lists each of its flags, and refuses others", () => {
  const help = npmTest("--help");
  assert.is(help.status, 0);
  for (const flag of ["--commit", "--full", "--separate", "--without WORD", "--record-costs", "--help"])
    assert.match(help.stdout, flag);
  assert.is(npmTest("--quick").status, 1);
});
closing.run();

const parts = suite("runner: parts");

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
    const elsewhere = await run("leavesOut");
    assert.equal([elsewhere.passed, elsewhere.failed], [0, 0]);
    assert.equal(elsewhere.leftOut, ["a counterpart: missing mbpoll"]);
    process.env.CI = "true";
    const inCi = await run("leavesOut");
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
    { kind: "finished", atMs: 0, cpuMs: 0 },
  ];
  const end = { signal: null, hang: null, leftRunning: [], isOutputHeld: false };
  assert.is(fileVerdict(events, { ...end, exitCode: 0 }).failed, 0);
  assert.equal(fileVerdict(events, { ...end, exitCode: 3 }).problems, ["exit code 3"]);
});
parts.after(() => bundle.remove());
parts.run();
