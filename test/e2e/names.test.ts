/** Members can read the planted names, serial numbers and areas, but these occur in nothing that outsiders receive. */
import { copyFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { height } from "../../agent/core/units.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { inNetwork } from "../support/processes/inNetwork.ts";
import {
  agentAt,
  applyChangesDuring,
  nextBlock,
  type RunningGateway,
  stepDuring,
} from "../support/processes/nextBlock.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const test = suite("names off the ledger");
const NAMES = ["planted-a", "planted-b", "planted-c"] as const;
const PLANTED = /planted/i;

test.before(buildProgram);

test("are readable by founders and later members, and occur in no genesis, transaction or block", () =>
  withSteppedDirectory((clock, root) =>
    inNetwork(async (network, running) => {
      const [first, second, later] = NAMES;
      const at = (...path: string[]) => join(root, ...path);
      const agentOf = (name: string) => agentAt(at(name));
      const edso = async (line: string) => {
        const { code, stdout, stderr } = await network.edso(...line.split(" "), "--json");
        assert.is(code, 0, stderr);
        return JSON.parse(stdout);
      };
      for (const [index, name] of NAMES.entries())
        await edso(
          `init --name ${name} --street street --area planted-lane --data ${at(name)} --line ${at("none")} ` +
            `--meter grid:eastron-sdm630:1:PLANTED-${index} --listen /ip4/127.0.0.1/tcp/${4001 + index}`,
        );
      const admin = `--admin-keys ${at("admin")}`;
      const genesis = `admin genesis ${at(first, "enrolment.cbor")} ${at(second, "enrolment.cbor")} ${admin} --street street --mode islanded`;
      await edso(`${genesis} --out ${at("genesis.cbor")}`);
      await edso(`${genesis} --plain-names --out ${at("plain.cbor")}`);
      await edso(
        `admin admit ${at(later, "enrolment.cbor")} ${admin} --genesis ${at("genesis.cbor")} --sequence 1 --out ${at("admit.tx")}`,
      );
      const gateways: RunningGateway[] = [];
      const start = async (name: string) => {
        await copyFile(at("genesis.cbor"), at(name, "genesis.cbor"));
        const gateway = network.startGateway(at(name));
        running.push(gateway);
        gateways.push(gateway);
      };
      const knowsAll = async (name: string) => {
        const known = async () =>
          (
            await agentOf(name)
              .charter()
              .catch(() => null)
          )?.members.map((one) => one.name);
        while (`${await known()}` !== `${NAMES}`) await sleep(200);
      };
      await Promise.all([start(first), start(second)]);
      await nextBlock(clock, gateways);
      const bid = { side: "buy", limit: "1", capWh: 1, from: null, to: null, fuel: null } as const;
      const submitted = edso(`submit ${at("admit.tx")} --wait --data ${at(first)}`);
      const admitted = await applyChangesDuring(submitted, clock, gateways);
      await agentOf(first).placeBid({ ...bid, area: "planted-lane" });
      await start(later);
      await stepDuring(Promise.all([knowsAll(second), knowsAll(later)]), () => nextBlock(clock, gateways));
      while ((await agentOf(later).bids()).bids[0]?.area !== "planted-lane") await nextBlock(clock, gateways);

      const shown = await edso(`ledger show ${admitted.height} --data ${at(second)}`);
      assert.is(shown.transactions[0].what, `admit ${later}`);
      const { address, ledger, notices } = await agentOf(later).status();
      assert.not.match(JSON.stringify(notices), "ENROLMENT_DIFFERS");
      await edso(`statement --member ${address} --data ${at(second)}`);
      const refused = await agentOf(first)
        .castBallot({ candidate: address.replace(".street.", ".other.") })
        .catch((error) => error);
      assert.match(refused.message, "ADDRESS_OTHER_MICROGRID");
      assert.is(
        (await agentOf(first).castBallot({ candidate: (await agentOf(second).status()).address })).kind,
        "ballot",
      );

      for (const file of ["genesis.cbor", "admit.tx", `${later}/directory.sealed`])
        assert.not.match(await readFile(at(file), "latin1"), PLANTED, file);
      for (let block = 1; block <= ledger.height; block++)
        assert.not.match(
          Buffer.from((await agentOf(second).block(height(block)))!.block).toString("latin1"),
          PLANTED,
        );
      assert.match(await readFile(at("plain.cbor"), "latin1"), PLANTED);
    }),
  ));

test.run();
