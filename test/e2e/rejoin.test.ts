/** A gateway that is killed and restarted fetches the missed blocks over the network, and then keeps up. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatusView } from "../../agent/api/status.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, DemoProcess, edso } from "../support/processes/demoProcess.ts";
import { type EdsoProcess, startConfigured } from "../support/processes/edsoProcess.ts";

const rejoin = suite("a gateway that comes back");

rejoin.before(buildProgram);

rejoin("has every block that was decided without it, and those that follow", () =>
  withTemporaryDirectory(async (directory) => {
    const dataDir = join(directory, "street");
    const configOf = (name: string) => join(dataDir, name, "edso.yaml");
    const street = new DemoProcess(dataDir, "--gateways", "4", "--seed", "7");
    const first = await lineAfter(street, 1);
    const [gone = "", witness = ""] = Object.keys(first.heads).filter((name) => name !== first.dso);
    const pid = (await street.gateways()).get(gone) ?? assert.unreachable(`${gone} runs`);
    process.kill(pid as number, "SIGKILL");
    await lineAfter(street, first.height + 3);
    const again = startConfigured(configOf(gone));
    try {
      const { ledger, sync } = await caughtUp(configOf(gone), configOf(witness), first.height + 4, again);
      assert.ok(ledger.height >= first.height + 4);
      assert.is(sync.behindBy, 0);
      street.kill("SIGINT");
      assert.is(await street.ended(), 0, street.stderr);
    } finally {
      await again.stop();
    }
    const verified = await edso("ledger", "verify", "--data", join(dataDir, gone));
    assert.is(verified.code, 0, verified.stdout + verified.stderr);
  }),
);

rejoin.run();

/** Waits until both gateways report the same head at or above a height. The runner's time limit bounds the wait. */
async function caughtUp(
  behind: string,
  ahead: string,
  height: number,
  gateway: EdsoProcess,
): Promise<StatusView> {
  for (;;) {
    assert.ok(gateway.isRunning, "the gateway that came back still runs");
    // Both are asked at once, because on a busy machine the next block can arrive between two status calls.
    const [mine, theirs] = await Promise.all([statusOf(behind), statusOf(ahead)]);
    const isSame = mine !== null && mine.ledger.head === theirs?.ledger.head;
    if (isSame && mine.ledger.height >= height) return mine;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function statusOf(config: string): Promise<StatusView | null> {
  const status = await edso("status", "--config", config, "--json");
  return status.code === 0 ? (JSON.parse(status.stdout) as StatusView) : null;
}

async function lineAfter(street: DemoProcess, height: number) {
  for (;;) {
    const line = street.lines.find((candidate) => candidate.height >= height);
    if (line !== undefined) return line;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
