/** A site with one gateway loses its SD card, and continues from a full backup that was made while its agent ran. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { blockWith } from "../support/processes/blockWith.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { withLoneSite } from "../support/processes/loneSite.ts";

/** The main meter, the solar plant and two flats. */
const POINTS = 4;

const test = suite("a full backup");

test.before(buildProgram);

test("restores a site with one gateway, and settles the time since the backup from the meters' counters", () =>
  withTemporaryDirectory((root) => {
    const data = join(root, "site");
    const restored = join(root, "new-card");
    const file = join(root, "site.backup");
    const passphrase = ["--passphrase-file", join(root, "passphrase")];
    return withLoneSite(data, root, async (site) => {
      await writeFile(join(root, "passphrase"), "correct horse battery staple\n");
      site.start(data);
      await blockWith(data, 1, ({ body }) => body.intervals[0]?.main?.rule === "consumption");
      const made = await site.edso(["backup", "--full", "--data", data, "--out", file, ...passphrase]);
      const kept = Number(/the ledger up to height (\d+)/.exec(made)?.[1]);
      await site.status(data, ({ ledger }) => ledger.height > kept + 1);
      await site.end("SIGKILL");

      assert.match(await site.edso(["restore", file, "--data", restored, ...passphrase]), "the only gateway");
      site.start(restored);
      const spanned = new Set<string>();
      await blockWith(restored, kept + 1, ({ body }) => {
        for (const { signed, correction } of body.late) {
          const { content } = signed.reading;
          if (content.kind === "spanning" && content.meters.length > 0) spanned.add(correction.member);
        }
        return spanned.size === POINTS;
      });
      await site.end("SIGTERM");
      assert.match(await site.edso(["ledger", "verify", "--data", restored]), "ledger is valid");
    });
  }));

test.run();
