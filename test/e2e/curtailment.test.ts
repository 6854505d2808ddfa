/**
 * The built program runs a street that is short of energy. All homes acknowledge their curtailment orders, and all but
 * one obey them.
 */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { demoLineFaults } from "../support/processes/demoInvariants.ts";
import { buildProgram, DemoProcess, edso } from "../support/processes/demoProcess.ts";

const DEFIANT = "dep2";
/** The number of orders for each household that must end as expected. A busy machine may be late with other orders. */
const ENOUGH = 2;

const curtailment = suite("curtailment in the demo");

curtailment.before(buildProgram);

curtailment("orders are acknowledged and all homes but one obey them, and every ledger records this", () =>
  withTemporaryDirectory(async (directory) => {
    const dataDir = join(directory, "street");
    const options = ["--interval-seconds", "10", "--seed", "42", "--scarce"];
    const street = new DemoProcess(dataDir, ...options, "--defiant", DEFIANT);
    await until("enough orders have ended as they should", () => isSeen(settledOrders(street)));
    street.kill("SIGINT");
    assert.is(await street.ended(), 0, street.stderr);
    assert.equal(street.lines.flatMap(demoLineFaults), []);
    const printed = settledOrders(street);
    assert.ok(printed.every(({ kind, maxWh }) => kind === "consumption" && maxWh >= 0));
    const verified = await edso("ledger", "verify", "--data", join(dataDir, DEFIANT), "--json");
    assert.is(verified.code, 0, verified.stderr);
    const trades = await edso("trades", "--data", join(dataDir, "dep1"), "--last", "1000", "--json");
    const toldUpTo = street.lines.at(-1)?.height ?? 0;
    const orders = (JSON.parse(trades.stdout).orders as StoredOrder[]).filter(
      ({ height }) => height <= toldUpTo,
    );
    assert.equal(
      orders.map(({ member, result }) => `${member} ${result}`).sort(),
      printed.map(({ name, result }) => `${name} ${result}`).sort(),
    );
  }),
);

curtailment.run();

type StoredOrder = { readonly height: number; readonly member: string; readonly result: string };

/** Returns the orders whose intervals are settled, as the demo prints them. */
function settledOrders({ lines }: DemoProcess) {
  return lines.flatMap(({ members }) =>
    members.flatMap(({ name, order }) => (order === null ? [] : [{ name, ...order }])),
  );
}

/** Three households obey their orders. The loads of the fourth ignore the orders that its gateway acknowledged. */
function isSeen(printed: ReturnType<typeof settledOrders>): boolean {
  return ["dep1", "dep2", "dep3", "home4"].every((household) => {
    const wanted = household === DEFIANT ? "exceeded" : "complied";
    const seen = printed.filter(
      ({ name, acknowledged, result }) => name === household && acknowledged && result === wanted,
    );
    return seen.length >= ENOUGH;
  });
}
