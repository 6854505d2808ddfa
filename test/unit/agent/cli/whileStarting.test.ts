import { mkdir, utimes } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLedgerSource } from "../../../../agent/app/ledger/source.ts";
import type { CliDependencies } from "../../../../agent/cli/shared/dependencies.ts";
import type { GatewayPaths } from "../../../../agent/config/settings/partialLoad.ts";
import { AgentError } from "../../../../agent/core/errors.ts";
import { writeStartNote } from "../../../../agent/files/startNote.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { edso, NOW_MS, writeConfig } from "../../../support/commands/cliWorld.ts";

const WHY = "the agent is starting: checking the newest blocks";
const test = suite("commands while the agent is starting");

function whileItStarts(use: (data: string, socket: string) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (data) => {
    const socket = join(data, "agent.sock");
    await writeConfig(data);
    await writeStartNote(socket, "checking the newest blocks");
    await utimes(`${socket}.starting`, NOW_MS / 1_000, NOW_MS / 1_000);
    await use(data, socket);
  });
}

test("top and doctor say to wait, and doctor leaves the ports alone", () =>
  whileItStarts(async (data) => {
    const top = await edso(["top", "--data", data]);
    assert.is(top.exit, 69);
    assert.match(top.error, new RegExp(`${WHY}\\n.*wait.*\\n.*API_UNREACHABLE`));
    const { out } = await edso(["doctor", "--data", data]);
    assert.match(out, new RegExp(`${WHY}\\n.*wait.*AGENT_SILENT`));
    assert.is(out.match(/not checked while/g)?.length, 2);
  }));

test("a reader of the ledger says to wait, and keeps its code", () =>
  whileItStarts(async (dataDirectory, socket) => {
    await mkdir(join(dataDirectory, "ledger"));
    const failing = (code: string) => () => Promise.reject(new AgentError(code));
    const dependencies = {
      nowMs: () => NOW_MS,
      openLedger: failing("STORE_LOCKED"),
      agentClient: () => ({ status: failing("API_UNREACHABLE") }),
    } as unknown as CliDependencies;
    const places = { dataDirectory, api: { socket } } as GatewayPaths;
    for (const order of ["agent-first", "store-first"] as const) {
      const error = await openLedgerSource(places, order, dependencies).catch((thrown) => thrown);
      assert.equal([error.code, error.detail.why], ["STORE_LOCKED", WHY]);
    }
  }));

test.run();
