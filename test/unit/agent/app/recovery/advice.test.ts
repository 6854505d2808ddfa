/** The advice of `edso admin recover` leads to a proven recovery and to a street that settles again. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { tooFewAdvice } from "../../../../../agent/app/recovery/advice.ts";
import { countReports } from "../../../../../agent/core/consensus/recoveryCount.ts";
import { planRecovery } from "../../../../../agent/core/ledger/chain/recover.ts";
import { readState } from "../../../../../agent/core/ledger/state/state.ts";
import { accepted } from "../../../../released/formats/vector.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";
import { adminRecover, adoptGenesis, reportsOf } from "../../../../support/streets/recovery.ts";

const test = suite("advice for a recovery");

test("with two of four destroyed, the advice is to name one, and the street then settles", () =>
  withTemporaryDirectory(async (directory) => {
    const street = new MemoryStreet({ gateways: 4 });
    await street.start();
    await street.pass(3, {});
    for (const { name } of street.gateways) street.cutPower(name);
    await street.pass(1, {});
    const left = ["dep1", "dep2"];
    const given = { reports: await reportsOf(street, left), blocks: street.gateway("dep1").storeDisk };
    const both = await adminRecover(street, directory, { ...given, rest: ["--lost=dep3", "--lost=dep4"] });
    assert.match(both.error, /next: name fewer .* only 1; .*admin revoke`\n {2}code: RECOVERY_TOO_FEW/);
    const one = await adminRecover(street, directory, { ...given, rest: ["--lost=dep4"] });
    assert.match(one.out, /settles when 2 of them run\n {2}proven/);
    assert.match(one.error, /^edso: warning: removing dep4 leaves its energy since \S+ unsettled.*\n$/);
    const height = given.blocks.blocks.length;
    adoptGenesis(street, await one.genesis());
    const chain = {
      context: street.context,
      state: accepted(readState(given.blocks.state)),
      hashAt: () => null,
    };
    assert.equal(
      accepted(planRecovery(chain, [], [])).recovery.roster,
      street.context.epoch.recovery?.roster,
      "a second recovery before the first block does not bring the lost voter back",
    );
    for (const name of left) await street.restart(name);
    await street.pass(3, {});
    for (const name of left) await street.gateway(name).stop();
    assert.ok(given.blocks.blocks.length > height);
  }));

/** The numbers follow from the tables in docs/guides/recovery.md. */
const CASES = [
  [4, 2, 2, 0, /from 1 more .* name 1 of the voters/],
  [10, 5, 5, 1, /from 1 more .* name 2 of the voters/],
  [7, 4, 4, 3, /only 2; when the street settles/],
  [7, 3, 3, 4, /only 2, but .* only if 4 voters run; .*--force/],
  [4, 1, 1, 3, /from 2 more of the voters, or 1 more with exactly 1 named .*--force/],
  [4, 4, 2, 0, /from 1 more of the voters; if that is impossible/],
] as const;

for (const [voters, reports, valid, lost, advice] of CASES)
  test(`the advice fits ${voters} voters, ${valid} valid of ${reports} reports and ${lost} declared lost`, () =>
    assert.match(tooFewAdvice(countReports(voters, lost, valid), reports, lost), advice));

test.run();
