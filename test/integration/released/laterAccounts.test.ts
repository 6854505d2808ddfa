/** The accounts that release 0.3.0 kept through corrections, returns and other later events give its answers. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { notHeld } from "../../released/heldAnswer.ts";
import { ANSWERS_FILE, type Answers, answersOf } from "../../released/laterAccounts/answers.ts";
import { withUnpacked } from "../../released/recordedFiles.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";

const test = suite("the later accounts of release 0.3.0");

test.before(buildProgram);

for (const kind of ["community", "site", "street"])
  test(`give the same answers for a ${kind}`, () =>
    withUnpacked(`0.3.0/later-${kind}.tar.br`, async (directory) => {
      const recorded: Record<string, Answers> = JSON.parse(
        await readFile(join(directory, kind, ANSWERS_FILE), "utf8"),
      );
      for (const [name, before] of Object.entries(recorded)) {
        const today = await answersOf(join(directory, kind, name), before.at, Object.keys(before.answers));
        assert.equal(notHeld(before.answers, today.answers), [], name);
      }
    }));

test.run();
