/** The treasurer's SD card fails, and bills are delivered, in a street of real gateways that keeps no records. */
import { readdir, rm, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { readDeliveredBills, readOwnBillText } from "../../agent/config/stored/deliveredBillsFiles.ts";
import type { MemberId } from "../../agent/core/membership/address.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";

const HOMES = ["oak-1", "oak-2", "oak-3", "oak-4"];

test("bills reach a gateway that was off, and a treasurer with an old backup fetches the accounts from its neighbours", () =>
  withSteppedStreet(async (street) => {
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    await Promise.all(HOMES.map((name) => street.start(name)));
    const untilCurrent = () =>
      street.stepUntil("oak-1", async (agent) => {
        const { ledger, isHandoverWaiting } = await agent.treasurer();
        return ledger === "current" && !isHandoverWaiting && (await agent.status()).ledger.height > 0;
      });
    const rename = (name: string, exit = 0) =>
      street.run(`street recipient 0002 --name ${name} --data ~/oak-1`, exit);
    await writeFile(street.path("words"), "copper lantern meadow river\n");
    await untilCurrent();
    await deliverBills(street);
    await rename("Earlier");
    await street.run("backup --out ~/old.backup --passphrase-file ~/words --data ~/oak-1");
    await rename("Later");
    await street.nextBlock();
    await street.stepDuring(
      street.until("oak-2", async (agent) => (await agent.copyHolders()).names.length === 3),
    );
    await street.end("oak-1", "SIGKILL");
    await rm(street.path("oak-1"), { recursive: true });

    await street.run("restore ~/old.backup --passphrase-file ~/words --data ~/oak-1");
    await street.start("oak-1");
    await untilCurrent();
    assert.match(await rename("Again", 65), "TREASURER_OUTDATED");
    await street.applyChangesDuring(
      street.run("street treasurer take-over --admin-keys ~/admin --yes --data ~/oak-1"),
    );
    assert.match(await street.run("street recipient 0002 --data ~/oak-1"), "Later");
    await untilCurrent();
    await rename("Again");
  }));

/** Bills the first energy while oak-4 is off, and waits until its bill has arrived over libp2p. */
async function deliverBills(street: SteppedStreet): Promise<void> {
  const last = await street.stepUntil("oak-1", async (agent) => {
    const { accounts } = await agent.accounts();
    const haveUsed = HOMES.every((home) =>
      accounts.some(({ name, balance }) => name === home && Number(balance) < 0),
    );
    return haveUsed && (await agent.status()).ledger.lastInterval;
  });
  await street.end("oak-4");
  await writeFile(street.path("oak-1", "bill.yaml"), "issuer: Oak Road\ncurrency: EUR\ntimeZone: UTC\n");
  const to = new Date((last + 1) * QUARTER_MS).toISOString().replace(".000", "");
  const issued = await street.run(
    `bill --all --from 2020-01-01 --to ${to} --out ~/bills --yes --data ~/oak-1`,
  );
  assert.match(issued, "wrote 4 bills");
  const delivered = (name: string) =>
    street.until(name, async (agent) => {
      const [hash] = readDeliveredBills(street.path("oak-1"), (await agent.treasurer()).self as MemberId);
      return hash && readOwnBillText(street.path(name), hash);
    });
  assert.match(await street.stepDuring(delivered("oak-2")), '"point":"oak-2"');
  await street.start("oak-4");
  assert.match(await street.stepDuring(delivered("oak-4")), '"point":"oak-4"');
  assert.is((await readdir(street.path("oak-4", "own-bills"))).length, 2);
}

test.run();
