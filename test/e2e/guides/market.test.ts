/** Follows the GridAdmin's guides that need several homes, in a street of four whose last gateway is off. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { ExplainedLine, MeterProof, StatementLineView } from "../../../agent/api/printed/statement.ts";
import { type GuideShell, withSteppedShell } from "../../support/guides/guideShell.ts";

const PASSPHRASE = "kettle orbit velvet sandal\n";
const OFFLINE = "home4";
const ONLINE = ["dep1", "dep2", "dep3"];
/** What each meter of the offline home has counted during the gap. */
const GAP_WH = 500;

test("the GridAdmin closes the gap of an offline home, revokes it, names a critical home and enables records", () =>
  withSteppedShell(async (shell) => {
    const demo = await shell.startDemo("--grid-tied --seed guide");
    while ((await shell.nextBlock()) < 3);
    await shell.stop(demo);
    await shell.run("edso admin seal street/grid-admin/keys --out street/dep1/admin.key", PASSPHRASE);
    await Promise.all(ONLINE.map((name) => shell.startGateway(`street/${name}`)));
    shell.gateway = "street/dep1";
    await shell.stepUntil("edso street-info", new RegExp(`${OFFLINE}: energy is not yet settled`));
    const { lines } = JSON.parse(await shell.run(`edso statement --member ${OFFLINE} --json`));
    const options = (await lastReadMeters(shell, lines))
      .map(({ serial, endWh: [endWh = 0] }) => `--meter ${serial}=${(endWh + GAP_WH) / 1000} `)
      .join("");

    await shell.follow("docs/guides/moves.md#close-a-gap", {
      adapt: (text) => text.replaceAll("oak-4", OFFLINE).replace(/(--meter \S+ )+/, options),
      answers: () => `${PASSPHRASE}y\n`,
    });

    assert.match(shell.printed, new RegExp(`reported late supplier\\s+${GAP_WH}\\b`));

    const gridAdmin = {
      adapt: (text: string) => text.replace("oak-1", "dep1"),
      answers: () => `${PASSPHRASE}y\n`,
    };
    await shell.follow("docs/guides/voting.md#give-a-home-priority-supply", gridAdmin);
    await shell.follow("docs/guides/records-and-proofs.md#keep-encrypted-load-profiles", gridAdmin);
  }));

test.run();

/** Returns the offline home's meters as of its last settled reading. */
async function lastReadMeters(
  shell: GuideShell,
  lines: readonly StatementLineView[],
): Promise<readonly MeterProof[]> {
  const last = lines
    .filter(({ cause }) => !cause)
    .toSorted((one, other) => one.interval - other.interval)
    .at(-1);
  const { readings }: ExplainedLine = JSON.parse(await shell.run(`edso explain ${last?.reference} --json`));
  return readings.find(({ member }) => member === OFFLINE)?.meters ?? [];
}
