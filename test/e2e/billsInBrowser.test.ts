/** Follows docs/guides/month.md in Chromium, with the built program and a real SMTP server. */

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { deliveryTour } from "../support/browser/month/deliveryTour.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { withMailServer } from "../support/network/mailServer.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const PACKED_BILLS = join(import.meta.dirname, "../released/formats/bills.tar.gz");

test.before(buildProgram);

if (hasPrograms("the delivery of bills in the browser", "chromium"))
  test("a treasurer sends bills and reminders by e-mail, and a household finds its bill under Money", async () => {
    const browser = await Chromium.start();
    await deliveryTour(browser, async (tab, name) => assert.equal(await pageFlaws(tab), [], name)).finally(
      () => browser.close(),
    );
  });

test("a site sends its German bills in German, and says what it keeps of a former tenant", () =>
  withTemporaryDirectory((data) =>
    withMailServer(
      async ({ port, received }) => {
        execFileSync("tar", ["-xzf", PACKED_BILLS, "--no-same-owner", "-C", data]);
        const ok = async (line: string) => {
          const { code, stdout, stderr } = await edso(...line.split(" "), "--data", data);
          assert.is(code, 0, stderr);
          return stdout;
        };
        await ok("sepa details 0002 --email tenant@example.org");
        await ok(`mail server --host 127.0.0.1 --port ${port} --from house@example.org`);
        assert.not.match(await ok("mail bills --from 2025-03-29 --to 2025-03-31 --yes"), "house");
        assert.equal(
          received.map(({ recipients, attachments }) => `${recipients} ${attachments.length}`),
          ["tenant@example.org 1"],
        );
        assert.match(received[0]?.text ?? "", /^Guten Tag.*im Anhang.*Mit freundlichen Grüßen/s);
        assert.match(
          await ok("site tenant 0002 --forget"),
          /kept as records: its issued bills.*SEPA\s+files/s,
        );
      },
      { authOptional: true },
    ),
  ));

test.run();
