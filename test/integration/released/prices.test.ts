/** The browser's check of amounts accepts every line that a release has settled. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { isPricedRight, lateEntryAt } from "../../../agent/app/statements/lateFacts.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { statementLines } from "../../../agent/core/ledger/reports/statementLine.ts";
import { MAIN_METERING_POINT } from "../../../agent/core/membership/meteringPoints.ts";
import { accepted } from "../../released/formats/vector.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

/** Checks the lines of every member, and returns the late energy among them. */
function checkLines(archive, dataDirectory) {
  return withTemporaryDirectory(async (directory) => {
    const packed = join(import.meta.dirname, "../../released", archive);
    execFileSync("tar", ["-xzf", packed, "--no-same-owner", "-C", directory]);

    const ledger = await openStore(join(directory, dataDirectory, "ledger"));
    const blocks = [];
    try {
      const head = await ledger.head();
      for (let height = 1; height <= head.height; height += 1)
        blocks.push(accepted(readBlock((await ledger.block(height)).block)));
    } finally {
      await ledger.close();
    }

    const readings = blocks.flatMap(({ body }) => body.intervals.flatMap((one) => one.readings));
    const members = new Set([MAIN_METERING_POINT, ...readings.map(({ reading }) => reading.member)]);
    return blocks.flatMap((block) =>
      statementLines(block, members).flatMap((line) => {
        const isLate = line.kind === "correction";
        const expected = isLate || line.price !== null ? true : null;
        assert.is(isPricedRight(block, line), expected, `${line.kind} in block ${block.header.height}`);
        return isLate ? { ...lateEntryAt(block, line.ref).correction, line } : [];
      }),
    );
  });
}

test("a stored street's amounts equal energy times price, before and from protocol version 3", async () => {
  const late = await checkLines("0.4.0/street.tar.gz", "street/dep1");
  assert.ok(late.some(({ basis }) => basis === undefined));
  assert.ok(late.some(({ basis }) => basis !== undefined));
});

test("a stored site's amounts equal energy times price, also on the house's side of late energy", async () => {
  const late = await checkLines("formats/site.tar.gz", ".");
  assert.ok(late.some(({ line, member }) => line.counterparty === member && line.amount > 0n));
});

test.run();
