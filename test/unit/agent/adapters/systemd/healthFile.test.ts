/** The file from which status.txt takes the agent's faults. */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { keepHealthFile } from "../../../../../agent/adapters/systemd/healthFile.ts";
import { agentProblems } from "../../../../../deploy/bootPartition/agentProblems.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { healthWith, statusAt } from "../../../../support/fakes/fakeAgentView.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("the health file");

test("passes errors and warnings on to status.txt, but no notes", () =>
  withTemporaryDirectory(async (root) => {
    mkdirSync(join(root, "run/edso"), { recursive: true });
    const path = join(root, "run/edso/health.json");
    const clock = new FakeClock();
    const health = healthWith(["error", "DISK_READ_ONLY"], ["info", "VOTE_DUE"]);
    const view = { status: async () => ({ ...statusAt(1), health }), onHealthChange: () => () => {} };
    const stop = keepHealthFile(path, view, { clock, logger: eventLog() });
    while (!existsSync(path)) await clock.advance(1);
    stop();
    assert.equal(
      agentProblems(root).map(({ why }) => /\((\w+)\)/.exec(why)?.[1]),
      ["DISK_READ_ONLY"],
    );
  }));

test("takes up a fault that has changed although nothing began or ended", () =>
  withTemporaryDirectory(async (root) => {
    const path = join(root, "health.json");
    const clock = new FakeClock();
    let health = healthWith(["warning", "DRIVER_PORT_GONE"]);
    const view = { status: async () => ({ ...statusAt(1), health }), onHealthChange: () => () => {} };
    const stop = keepHealthFile(path, view, { clock, logger: eventLog() });
    while (!existsSync(path)) await clock.advance(1);
    health = healthWith(["error", "DRIVER_PORT_GONE"]);
    while (!readFileSync(path, "utf8").includes('"error"')) await clock.advance(1_000);
    stop();
  }));

test.run();
