/** Follows the guide to dated prices on a street of one gateway, which has no price service. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { outputWith, withGuideShell } from "../../support/guides/guideShell.ts";

const PASSPHRASE = "kettle orbit velvet sandal\n";
const TOMORROW = new Date(Date.now() + 86_400_000).toJSON().slice(0, 10);

test("the GridAdmin sets a zone, imports a file, and returns to the weekly tariff", () =>
  withGuideShell(async (shell) => {
    // The street makes blocks without readings, so no meter has to answer.
    await shell.run(
      `edso init --name oak-1 --street oak-road --area feeder-1 --rating-watts 11000 --data gateway --line "$PWD/no-line" \
        --meter grid:eastron-sdm630:2:102 --address /ip4/127.0.0.1/tcp/4001
      edso street create --street oak-road --alone --mode grid-tied --data gateway --interval-seconds 2 \
        --admin-key key.edso
      cp key.edso gateway/admin.key`,
      PASSPHRASE,
    );
    shell.gateway = "gateway";
    assert.match(
      await outputWith(["block.committed"], shell.start("edso start --no-page")),
      "block.committed",
    );
    await shell.run(
      `edso tariff set --currency EUR --time-zone Europe/Vienna --supplier-sells 0.32 --supplier-buys 0.08 \
        --admin-key key.edso --yes`,
      PASSPHRASE,
    );

    await shell.follow("docs/guides/prices.md#follow-day-ahead-prices", {
      adapt: (text) => text.replaceAll("2027-06-01", TOMORROW).replace("/tmp/", "./"),
      answers: (text) => (text.includes("--admin-key") ? `${PASSPHRASE}y\n` : "y\n"),
      before: async (text) => {
        if (text.includes("--zone none"))
          await shell.until("edso status --verbose", /priceService\.url is not set/);
        if (text.includes("--off"))
          await shell.until("edso tariff show --upcoming", /13:00 +0\.0568 +0\.1356 +-0\.022/);
      },
    });
    assert.match(shell.printed, `Queued the prices from ${TOMORROW} 11:00 to ${TOMORROW} 15:00`);
  }));

test.run();
