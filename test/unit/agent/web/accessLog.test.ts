/** When the web UI writes its list of visits to the SD card. */
import { randomBytes } from "node:crypto";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../../agent/config/stored/ownerFiles.ts";
import { AccessLog } from "../../../../agent/web/owner/accessLog.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const OWNER = { as: "owner", right: "change" } as const;
const MINUTES_A_DAY = 1_440;

test("an open dashboard costs one write a day, a new client is written sooner, and a stop writes the rest", () =>
  withTemporaryDirectory(async (directory) => {
    const files = new OwnerFiles(directory, randomBytes);
    const realNow = performance.now;
    const write = files.write.bind(files);
    const writtenAt = [] as number[];
    let minute = 0;
    files.write = async () => void writtenAt.push(minute);
    performance.now = () => minute * 60_000;
    try {
      const log = await AccessLog.open(files, () => 0);
      for (; minute < 2 * MINUTES_A_DAY; minute += 1) {
        log.note(OWNER, "192.0.2.1");
        if (minute === 15) log.note(OWNER, "192.0.2.2");
      }
      assert.equal(writtenAt, [11, 22, 23 + MINUTES_A_DAY]);
      files.write = write;
      await log.write();
      assert.is(log.all().length, 2);
      assert.equal((await AccessLog.open(files, () => 0)).all(), log.all());
    } finally {
      performance.now = realNow;
    }
  }));

test.run();
