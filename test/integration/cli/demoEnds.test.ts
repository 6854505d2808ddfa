/** Tests how a demo ends, with idle processes in place of its gateways. */
import { join } from "node:path";
import { mock } from "node:test";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { runDemo } from "../../../agent/demo/street/run.ts";
import type { DemoDependencies } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET } from "../../../agent/demo/street/street.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { statusAt } from "../../support/fakes/fakeAgentView.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";

const demo = suite("the end of a demo");

demo("the demo ends if its gateways run but never answer", async () => {
  let nowMs = 0;
  const hurried = mock.method(performance, "now", () => (nowMs += 20_000));
  await failsWith(() => runWith("exec sleep 300", agentClient), "DEMO_GATEWAY_SILENT").finally(() =>
    hurried.mock.restore(),
  );
  assert.ok(nowMs > 300_000, "it leaves a slow computer five minutes");
});

demo("the demo ends when its last gateway dies", async () => {
  const answering = (socket: string) => ({ ...agentClient(socket), status: async () => statusAt(0) });
  await failsWith(() => runWith("exit", answering), "DEMO_NO_GATEWAY_LEFT");
});

demo.run();

function runWith(script: string, client: DemoDependencies["agentClient"]): Promise<void> {
  const street = {
    gateways: 4,
    intervalSeconds: 5,
    seed: "1",
    mode: "islanded",
    plan: DEFAULT_STREET,
  } as const;
  const told = { intervals: null, isJson: true, isVerbose: false };
  const program = {
    executable: "sh",
    args: ["-c", script],
    calledAs: "edso",
    signal: new AbortController().signal,
  };
  const dependencies = {
    ...REAL_DISK,
    env: process.env,
    terminal: { hasColour: false, out: () => {}, error: () => {} },
    createVoteJournal: async () => {},
    startSimulatedLine: async () => ({ path: "/dev/null", stop: async () => {} }),
    agentClient: client,
  };
  return withTemporaryDirectory((directory) =>
    runDemo({ ...street, ...told, dataDir: join(directory, "street") }, program, dependencies),
  );
}
