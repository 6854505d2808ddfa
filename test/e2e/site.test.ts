/**
 * Runs a site with the manual's commands: meters on terminal devices, a witness, a destroyed gateway and its successor.
 */

import { execFileSync } from "node:child_process";
import { copyFile, writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Block } from "../../agent/core/ledger/blocks/block.ts";
import { sitePolicyText, startHouse } from "../rigs/site/simulatedHouse.ts";
import { blockWith } from "../support/processes/blockWith.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";
import { inNetwork } from "../support/processes/inNetwork.ts";
import { applyChangesDuring, nextBlock, stepDuring, untilAnswering } from "../support/processes/nextBlock.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const test = suite("a site");

test.before(buildProgram);

test("settles what its main meter counts, and continues on a successor from the witness's blocks", () =>
  withSteppedDirectory(async (clock, root) => {
    const house = await startHouse({ flats: 2, lines: 2, isInstant: true, nowMs: clock.lastBoundaryMs });
    await inNetwork(async (network, running) => {
      const wordsOf = (line: string) => line.replaceAll("~", root).split(" ");
      const edso = async (line: string, exit = 0) => {
        const { code, stdout, stderr } = await network.edso(...wordsOf(line));
        assert.is(code, exit, `${line}\n${stdout}${stderr}`);
        return stdout + stderr;
      };
      const start = async (name: string) => {
        const gateway = network.startGateway(`${root}/${name}`, "--no-page");
        running.push(gateway);
        await untilAnswering([gateway]);
        return gateway;
      };
      const killOldest = async () => {
        await running.shift()!.stop("SIGKILL");
      };
      await writeFile(`${root}/prices.yaml`, sitePolicyText(900));
      await writeFile(`${root}/flats.csv`, house.list);
      const lines = house.lines.map(({ path }) => `--line ${path}`).join(" ");
      const listen = "--listen /ip4/127.0.0.1/tcp/400";
      const admin = "--genesis ~/site/genesis.cbor --admin-keys ~/site/grid-admin";

      await edso(`site init --name elm-house --data ~/site ${lines} --policy ~/prices.yaml ${listen}1`);
      assert.match(await edso("site import ~/flats.csv --data ~/site --yes"), "points: 4 new");
      const site = await start("site");
      assert.match(await edso("site import ~/flats.csv --data ~/site --yes", 75), "SITE_AGENT_RUNS");
      await edso(`site init --join ~/site/genesis.cbor --name witness --data ~/witness ${listen}2`);
      await edso(`site init --join ~/site/genesis.cbor --name gateway-2 --data ~/next ${lines} ${listen}3`);
      await edso(`admin admit ~/witness/enrolment.cbor --guest ${admin} --sequence 2 --out ~/admit.tx`);
      while ((await nextBlock(clock, [site])) < 2);
      await writeFile(`${root}/words`, "copper lantern meadow river\n");
      await edso("backup --full --out ~/old.backup --passphrase-file ~/words --data ~/site");
      await applyChangesDuring(edso("submit ~/admit.tx --wait --data ~/site"), clock, [site]);
      await start("witness");
      const isWhole = ({ body }: Block) => body.intervals[0]?.main?.rule === "consumption";
      const { header } = await stepDuring(blockWith(`${root}/witness`, 1, isWhole), () =>
        nextBlock(clock, [site]),
      );
      assert.match(
        await edso(`ledger show ${header.height} --data ~/site`),
        /flat-1[\s\S]*main +metering difference -?\d+ Wh/,
      );
      assert.match(await edso("status --verbose --data ~/site"), /flat-2 +eastron-sdm120/);

      await killOldest();
      // A backup from before the witness must not continue a chain of its own.
      await edso("restore ~/old.backup --passphrase-file ~/words --data ~/restored");
      await (await start("restored")).logged("neighbours.found");
      assert.match(await edso("recover alone --yes --data ~/restored", 69), "RESTORE_NOT_ALONE");
      await killOldest();
      await killOldest();
      const blocks = execFileSync(process.execPath, [
        PROGRAM,
        ...wordsOf("ledger export --format cbor --data ~/witness"),
      ]);
      assert.not.match(blocks.toString("latin1"), /flat-1|21040000/);
      await writeFile(`${root}/blocks.cbor`, blocks);
      const recover = `admin recover --lost gateway --successor ~/next/enrolment.cbor --blocks ~/blocks.cbor ${admin}`;
      const { head } = JSON.parse(await edso(`${recover} --force --out ~/next.cbor --json`));
      for (const name of ["next", "witness"])
        await copyFile(`${root}/next.cbor`, `${root}/${name}/genesis.cbor`);
      await edso("site restore ~/blocks.cbor --data ~/next");
      await edso("site import ~/flats.csv --data ~/next --admin-keys ~/site/grid-admin --yes");
      const retire = "site import --data ~/next --admin-keys ~/site/grid-admin --yes --retire";
      await edso(`${retire} flat-1`);
      assert.match(await edso(`${retire} flat-2`, 65), /leaves out flat-1/);
      assert.match(
        await edso("site import ~/flats.csv --data ~/next --admin-keys ~/site/grid-admin --yes"),
        "points: 4 unchanged",
      );
      const [successor] = await Promise.all([start("next"), start("witness")]);
      const spanned = new Map<string, string>();
      const caughtUp = blockWith(`${root}/witness`, head.height + 1, ({ body }) => {
        for (const { signed, correction } of body.late) {
          const { content } = signed.reading;
          if (content.kind === "spanning" && content.meters.length > 0)
            spanned.set(correction.member, correction.against);
        }
        return spanned.size === 4;
      });
      await stepDuring(caughtUp, () => nextBlock(clock, [successor]));
      assert.equal([...spanned.values()].sort(), ["house", "house", "house", "supplier"]);
      await edso("ledger verify --data ~/next");
    }).finally(house.stop);
  }));

test.run();
