/** Follows the guide to dated prices on a street of one gateway, which has no price service. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withSteppedShell } from "../../support/guides/guideShell.ts";

const PASSPHRASE = "kettle orbit velvet sandal\n";

test("the GridAdmin sets a zone, imports a file, and returns to the weekly tariff", () =>
  withSteppedShell(async (shell) => {
    const tomorrow = new Date(shell.clock.nowMs() + 86_400_000).toJSON().slice(0, 10);
    // The street makes blocks without readings, so no meter has to answer.
    await shell.run(
      `edso init --name oak-1 --street oak-road --area feeder-1 --rating-watts 11000 --data gateway --line "$PWD/no-line" \
        --meter grid:eastron-sdm630:2:102 --address /ip4/127.0.0.1/tcp/4001
      edso street create --street oak-road --alone --mode grid-tied --data gateway \
        --admin-key key.edso
      cp key.edso gateway/admin.key`,
      PASSPHRASE,
    );
    shell.gateway = "gateway";
    await shell.startGateway("gateway", "--no-page");
    await shell.nextBlock();
    assert.is(await shell.nextBlock(), 1);
    await shell.run(
      `edso tariff set --currency EUR --time-zone Europe/Vienna --supplier-sells 0.32 --supplier-buys 0.08 \
        --admin-key key.edso --yes`,
      PASSPHRASE,
    );

    await shell.follow("docs/guides/prices.md#follow-day-ahead-prices", {
      adapt: (text) => text.replaceAll("2027-06-01", tomorrow).replace("/tmp/", "./"),
      answers: (text) => (text.includes("--admin-key") ? `${PASSPHRASE}y\n` : "y\n"),
      before: async (text) => {
        if (text.includes("--zone none"))
          await shell.stepUntil("edso status --verbose", /priceService\.url is not set/);
        if (text.includes("--off"))
          await shell.stepUntil("edso tariff show --upcoming", /13:00 +0\.0568 +0\.1356 +-0\.022/);
      },
    });
    assert.match(shell.printed, `Queued the prices from ${tomorrow} 11:00 to ${tomorrow} 15:00`);
  }));

test.run();
