/** A home's backup is fetched from a neighbour and restored, although its old gateway still runs. */

import { readFile, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listAudit } from "../../agent/app/access/audit.ts";
import { storedBackupCode } from "../../agent/app/backup/backupCodeFile.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";

/** Two votes are a quorum, so each twin could make a block with another neighbour. */
const HOMES = ["oak-1", "oak-2", "oak-3"];

test("a gateway that is restored beside its original is noticed, and all keep one ledger", () =>
  withSteppedStreet(async (street) => {
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    await Promise.all(HOMES.map((name) => street.start(name)));
    await street.nextBlock();
    await street.nextBlock();
    await street.until("oak-1", async (agent) => (await agent.ownCopy()).state === "held");

    assert.match(
      await street.run("backup --of oak-9 --out ~/none.backup --data ~/oak-2", 69),
      "BACKUP_NO_COPY",
    );
    await street.run("backup --of oak-1 --out ~/oak-1.backup --data ~/oak-2");
    assert.equal(
      (await listAudit(street.path("oak-2"))).map(({ action, subject }) => [action, subject]),
      [["copy-downloaded", "oak-1"]],
    );
    await restoreTwin(street);

    for (const name of ["oak-1", "twin"])
      await street.until(name, async (agent) =>
        (await agent.status()).notices?.some(({ code }) => code === "KEY_CLONED"),
      );
    const neighbours = street.running.slice(1, HOMES.length);
    const next = () => nextBlock(street.clock, neighbours);

    // The twin asks for its vote in one block, and would use it in the next.
    const first = await next();
    await next();
    const last = await next();
    assert.ok(last > first);
    const headOf = (name: string) =>
      street.until(name, async (agent) => {
        const { ledger } = await agent.status();
        return ledger.height >= last && `${ledger.height} ${ledger.head}`;
      });
    const head = await headOf("oak-2");
    assert.is(await headOf("oak-3"), head);

    // The neighbours may serve only one of the twins, so each runs alone before its ledger is compared.
    await street.end("twin");
    assert.is(await headOf("oak-1"), head);
    await street.end("oak-1");
    await street.restart("twin");
    assert.is(await headOf("twin"), head);
  }));

/** The twin needs another TCP port on this computer, and the meters stay with the original. */
async function restoreTwin(street: SteppedStreet): Promise<void> {
  await writeFile(street.path("code"), storedBackupCode(street.path("oak-1"))!);
  await street.run("restore ~/oak-1.backup --passphrase-file ~/code --data ~/twin");

  const file = street.path("twin", "edso.yaml");
  const [port] = await freePorts(1);
  const config = (await readFile(file, "utf8")).replace(
    street.lines.get("oak-1")!.path,
    street.path("no-adapter"),
  );
  await writeFile(file, config.replaceAll(/\/tcp\/\d+/g, `/tcp/${port}`));
  await street.restart("twin");
}

test.run();
