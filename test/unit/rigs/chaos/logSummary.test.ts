/** Which damaged ledgers count against a chaos run, according to the product's log lines. */
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLogger } from "../../../../agent/adapters/log/pinoLogger.ts";
import { prepareDirectory } from "../../../../agent/adapters/store/storeDirectory.ts";
import { LOG_FILE } from "../../../rigs/chaos/gatewayProcess.ts";
import { complaints, damagedLedgers } from "../../../rigs/chaos/logSummary.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("damaged ledgers of a chaos run");

const afterSetAside = (refuse: (directory: string) => Promise<void>) =>
  withTemporaryDirectory(async (directory) => {
    const write = (line: string) => appendFileSync(join(directory, LOG_FILE), line);
    const logger = openLogger({ level: "info", format: { kind: "json" }, write });
    await refuse(directory).catch((error) => logger.error("ledger.set-aside", error));
    const places = [{ name: "dep1", directory }];
    assert.equal(complaints(places), [
      { what: "error ledger.set-aside STORE_DAMAGED", count: 1, gateways: ["dep1"] },
    ]);
    return damagedLedgers(places);
  });

test("one that lost a file counts, with gateway and reason", async () => {
  const found = await afterSetAside((directory) => {
    writeFileSync(join(directory, "MANIFEST-000002"), "");
    return prepareDirectory(directory);
  });
  assert.is(found.length, 1);
  assert.match(found.join(), /^dep1: .*CURRENT is missing/);
});

test.run();
