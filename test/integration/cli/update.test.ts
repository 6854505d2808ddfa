/** `edso update` hands over to the updater and prints its answer. */

import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { explain } from "../../../agent/app/failures/failures.ts";
import type { Terminal } from "../../../agent/cli/shared/terminal/terminal.ts";
import { updateCommand } from "../../../agent/cli/update/update.ts";
import { resultOf } from "../../../deploy/update/result.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { heldToSchemas } from "../../support/commands/heldToSchemas.ts";

const ANSWER = {
  schema: "edso.update/1",
  code: null,
  what: "edso 0.2.0 is installed",
  why: "it votes",
  next: null,
  exit: 0,
};

const test = suite("edso update");

/** Runs the command, and returns its output or its error message. */
async function run(script: string | null, args: readonly string[], isRoot = true) {
  let out = "";
  const print = (text: string) => {
    out += text;
  };
  const terminal = { out: print } as unknown as Terminal;
  return withTemporaryDirectory(async (folder) => {
    const updater = join(folder, "updater");
    if (script !== null) await writeFile(updater, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const command = updateCommand({ terminal }, { updater, isRoot, hasSystemd: false });
    const failure = await command.parseAsync([...args], { from: "user" }).then(
      () => null,
      (error) => explain(error),
    );
    return { out, failure };
  });
}

const answering = (answer: object) => `echo '${JSON.stringify({ ...ANSWER, ...answer })}'`;

test("passes an absolute path or a URL to the updater, and prints what it did", async () => {
  const asked = `printf '%s' "{\\"schema\\":\\"edso.update/1\\",\\"code\\":null,\\"what\\":\\"$1\\",\\"why\\":null}"`;
  assert.is((await run(asked, ["a.edso-update"])).out, `${resolve("a.edso-update")}\n`);
  assert.is((await run(asked, ["https://a.example/b"])).out, "https://a.example/b\n");
  assert.is((await run(answering({}), ["x"])).out, "edso 0.2.0 is installed: it votes\n");
  const { exit: _, ...shown } = ANSWER;
  assert.equal(JSON.parse((await run(answering({}), ["x", "--json"])).out), shown);
});

test("prints a result of the updater by its schema", async () => {
  const result = resultOf("updated", { from: "0.1.0", to: "0.2.0" }, 0, { code: null, what: "installed" });
  assert.equal(heldToSchemas((await run(answering(result), ["x", "--json"])).out), ["edso.update/1"]);
});

test("fails with the updater's own message when the updater refuses", async () => {
  const refusal = {
    code: "UPDATE_OLDER",
    what: "older",
    why: "0.2.0 is installed",
    next: "take a newer one",
    exit: 65,
  };
  const { failure } = await run(answering(refusal), ["x"]);
  assert.equal(failure, { ...refusal, detail: {}, faults: [] });
});

test("says who may update, and reports an updater that fails without a message", async () => {
  assert.is((await run("", ["x"], false)).failure?.code, "UPDATE_NOT_ROOT");
  assert.is((await run("exit 75", ["x"])).failure?.code, "UPDATE_BUSY");
  assert.is((await run("kill -9 $$", ["x"])).failure?.code, "UPDATE_ENDED");
  assert.is((await run(null, ["x"])).failure?.code, "UPDATE_NO_PACKAGE");
});

test.run();
