/** Runs rigs through their entry point, with the arguments that the table gives for their short runs. */
import { execFile } from "node:child_process";
import { chmod, mkdir, readdir, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { RigRow } from "../../../rigs/rigRow.ts";
import { RIGS } from "../../../rigs/table.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { buildProgram } from "../../../support/processes/demoProcess.ts";
import { bundleTests, type TestBundle } from "../../../support/runner/bundleTests.ts";
import { hasPrograms } from "../../../support/runner/hasPrograms.ts";
import { leaveOut } from "../../../support/runner/leaveOut.ts";

/** One test of a rig's short run. */
export type ShortRunTest = {
  readonly rig: string;
  /** Completes the test's name, which begins with the name of the rig. */
  readonly does: string;
  /** Each pattern must match the rig's standard output. */
  readonly prints: readonly RegExp[];
  /** Arguments that follow those of the table. */
  readonly args?: readonly string[];
  /** Writes the rig's input into the directory that `TMP` stands for. */
  readonly prepare?: (directory: string) => Promise<void>;
};

const TESTS = resolve(import.meta.dirname, "../../..");
const ENTRY = join(TESTS, "rigs/main.ts");
const TSX_FOLDERS = [`tsx-${process.getuid?.()}`, `tsx-cache-${process.getuid?.()}`];

/** Registers and runs these tests. The rigs are bundled, because loading one through tsx costs up to 3 s of CPU. */
export function testShortRuns(tests: readonly ShortRunTest[]): void {
  const short = suite("short run");
  let bundle: TestBundle;
  short.before(async () => {
    await buildProgram();
    bundle = await bundleTests([ENTRY, ...tests.map(({ rig }) => join(TESTS, rowOf(rig).module))]);
  });
  short.after(() => bundle.remove());
  for (const test of tests)
    short(`${test.rig} ${test.does}`, async () => {
      if (isRunnable(rowOf(test.rig)))
        await withTemporaryDirectory((directory) => check(test, bundle, directory));
    });
  short.run();
}

async function check(test: ShortRunTest, bundle: TestBundle, directory: string): Promise<void> {
  const files = join(directory, "files");
  const scratch = join(directory, "tmp");
  await Promise.all(
    [files, scratch, ...TSX_FOLDERS.map((name) => join(tmpdir(), name))].map((path) =>
      mkdir(path, { recursive: true }),
    ),
  );
  // PostgreSQL runs as another user, who must be able to reach its files.
  await chmod(directory, 0o711);
  // Some rigs start children through tsx, which would otherwise begin with an empty cache.
  for (const name of TSX_FOLDERS) await symlink(join(tmpdir(), name), join(scratch, name));
  await test.prepare?.(files);
  const { short } = rowOf(test.rig);
  const own = short.kind === "run" ? short.args.map((arg) => arg.replace(/^TMP/, files)) : ["--help"];
  const args = [test.rig, ...own, ...(test.args ?? [])];
  const [, entry] = await bundle.programOf(ENTRY);
  const { code, stdout, stderr } = await runNode([entry, ...args], scratch);
  const transcript = bundle.withSources(`npm run rig -- ${args.join(" ")}\n${stdout}${stderr}`);
  assert.is(code, 0, transcript);
  for (const pattern of test.prints)
    assert.match(stdout, pattern, `${pattern} is missing from ${transcript}`);
  assert.equal((await readdir(scratch)).sort(), TSX_FOLDERS, `${test.rig} left temporary files behind`);
}

function runNode(args: readonly string[], scratch: string) {
  const options = { cwd: join(TESTS, ".."), env: { ...process.env, TMPDIR: scratch } };
  return new Promise<{ code: number | null; stdout: string; stderr: string }>((done) => {
    const child = execFile(process.execPath, args, options, (_, stdout, stderr) =>
      done({ code: child.exitCode, stdout, stderr }),
    );
    // The runner takes output as progress.
    child.stdout?.pipe(process.stdout, { end: false });
  });
}

function isRunnable({ name, needs, short }: RigRow): boolean {
  if (short.kind === "load") return true;
  if (needs.includes("root") && process.getuid?.() !== 0) {
    leaveOut(`the ${name} rig`, "it needs root");
    return false;
  }
  return hasPrograms(`the ${name} rig`, ...needs.filter((need) => need !== "root"));
}

function rowOf(rig: string): RigRow {
  const row = RIGS.find(({ name }) => name === rig);
  if (row === undefined) throw new Error(`there is no rig named ${rig}`);
  return row;
}
