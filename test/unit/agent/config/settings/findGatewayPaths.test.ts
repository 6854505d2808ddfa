import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { type Environment, environmentSettings } from "../../../../../agent/config/settings/environment.ts";
import { findGatewayPaths } from "../../../../../agent/config/settings/findGatewayPaths.ts";
import { loadGatewayPaths } from "../../../../../agent/config/settings/partialLoad.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const VALUES = ["data", "/abs/x", '""', "~", "7", "007", "true", "[a]", "{}", "!!set {a}", "x".repeat(4097)];
const SOUND = "dataDirectory: data\n";
const FILES = [
  ...VALUES.flatMap((value) => [
    `dataDirectory: ${value}\n`,
    `${SOUND}genesisFile: ${value}\n`,
    `${SOUND}api: ${value}\n`,
    `${SOUND}api:\n  socket: ${value}\n`,
  ]),
  ...[
    "",
    "name: dep1\n",
    "- a\n",
    "a: [\n",
    `${SOUND}${SOUND}`,
    `${SOUND}api:\n  sockt: x\n`,
    `${SOUND}#\0\0`,
  ],
  `${SOUND}log: nonsense\nunknown: 1\n`,
  `${SOUND}#${"x".repeat(2_000_000)}`,
  Buffer.from(`\ufeff${SOUND}`, "utf16le"),
];

async function assertSame(path: string, env: Environment, what: string): Promise<void> {
  const failure = ({ code, faults }: { code: string; faults: unknown }) => ({ code, faults });
  const expected = await (async () => loadGatewayPaths(path, env))().catch(failure);
  assert.equal(await findGatewayPaths(path, env).catch(failure), expected, what);
}

test("the fast path gives the places and the faults that the schema gives", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "edso.yaml");
    await assertSame(path, {}, "a missing file");
    await mkdir(join(directory, "folder"));
    await assertSame(join(directory, "folder"), {}, "a folder");
    for (const content of FILES) {
      await writeFile(path, content);
      await assertSame(path, {}, String(content).slice(0, 60));
    }
    for (const { variable } of environmentSettings())
      await assertSame(path, { [variable]: "other" }, variable);
  }));

test.run();
