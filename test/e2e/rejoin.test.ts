/** A gateway that is killed and restarted fetches the missed blocks over the network, and then keeps up. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { agentAt, nextBlock } from "../support/processes/nextBlock.ts";
import { FOUR_GATEWAYS, withSteppedDemo } from "../support/processes/steppedDemo.ts";

const rejoin = suite("a gateway that comes back");

rejoin.before(buildProgram);

rejoin("has every block that was decided without it, and those that follow", () =>
  withSteppedDemo(FOUR_GATEWAYS, ["--seed", "7"], async ({ demo: street, dataDir, clock, nextLine }) => {
    const first = await nextLine();
    const [gone = "", witness = ""] = Object.keys(first.heads).filter((name) => name !== first.dso);
    const pid = (await street.gateways()).get(gone) ?? assert.unreachable(`${gone} runs`);
    process.kill(pid as number, "SIGKILL");
    const survivors = FOUR_GATEWAYS.filter((name) => name !== gone);
    for (let missed = 0; missed < 3; missed++) await nextLine(survivors);
    const again = startGateway(join(dataDir, gone), { EDSO_PAGE_PORT: "0" });
    try {
      await nextBlock(clock, [again, ...survivors.map((name) => ({ directory: join(dataDir, name) }))]);
      const { ledger, sync } = await agentAt(again.directory).status();
      assert.is(ledger.height, first.height + 4);
      assert.is(ledger.head, (await agentAt(join(dataDir, witness)).status()).ledger.head);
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
