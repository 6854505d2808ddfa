/** A street that has delegated its prices to a region, and whose GridAdmin also sets prices of its own. */
import { join } from "node:path";
import { createKeys, generateKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";
import { REGION_IDENTITY, REGION_URL } from "./connection.ts";
import { INCIDENTS } from "./incidents.ts";
import { linkLabel, numberedPrice } from "./labels.ts";
import { appliedIn, toldBy } from "./model.ts";
import { OPERATIONS, type Setting, type User } from "./operations.ts";
import type { Steering } from "./region.ts";
import type { Scenario } from "./scenario.ts";

const SIGNED = "--admin-keys @region-admin --yes";
/** While the delegation stands, a street may refuse the region's prices only for their version, start or number. */
const FAIR_REFUSALS = /^(POLICY_VERSION|POLICY_TOO_SOON|POLICY_PAST|POLICY_TOO_MANY)$/;
/** The region learns of the delegation from the street's next uploads. */
const UPLOAD_INTERVALS = 6;

export function delegationScenario(setting: Setting, steering: Steering): Scenario {
  const setRegionPrices = ({ draw }: User) => {
    const number = draw.unused();
    const options = `--supplier-sells ${numberedPrice(number)} --keys @region-regulator ${SIGNED}`;
    return steering.setPrices(options, `regional prices ${number}`);
  };
  return {
    operationShare: 0.5,
    setup: [delegate, ({ street }) => street.pass(UPLOAD_INTERVALS).then(() => null)],
    operations: [
      { name: "prices", weight: 2, run: setOwnPrices },
      { name: "prices after a fetch", weight: 2, run: setPricesAfterFetch },
      { name: "prices in the region", weight: 8, run: setRegionPrices },
      { name: "deploying again", weight: 2, run: async () => toldBy(await steering.run(`deploy ${SIGNED}`)) },
      { name: "cancellation", weight: 1, run: steering.cancel },
      ...OPERATIONS.filter(({ name }) => name === "dismissal"),
    ],
    incidents: INCIDENTS.map((row) => (row.name === "recovery" ? { ...row, weight: 4 } : row)),
    readReports: async () => {
      for (const { label, state, code } of await steering.readStates())
        if (state === "refused" && !FAIR_REFUSALS.test(`${code}`))
          setting.model.report("delegate-refused", `${label} is refused with ${code}`);
    },
    finish: async () => checkOrder(setting),
  };
}

async function delegate({ street, gateway }: User) {
  for (const name of ["region-admin", "region-regulator"])
    await createKeys(join(street.root, name), { ...generateKeys(), ledger: secretKeyOf(name) });
  const run = await gateway.sign(`street region connect ${REGION_URL}`, {
    askRegion: async () => REGION_IDENTITY,
  });
  return toldBy(run, linkLabel(REGION_URL, true));
}

async function setOwnPrices({ gateway, draw }: User) {
  const number = draw.unused();
  return toldBy(
    await gateway.sign(`tariff set --supplier-sells ${numberedPrice(number)} --cancel-scheduled`),
    `prices ${number}`,
  );
}

/** Signs between the arrival of the region's prices and their block, which a random instant would seldom hit. */
async function setPricesAfterFetch(user: User) {
  const { street, gateway } = user;
  const isAnyWaiting = async () =>
    (await gateway.api.changes()).changes.some(({ state }) => state === "waiting");
  gateway.powerFailure = null;
  for (let passed = 0; passed < UPLOAD_INTERVALS && !(await isAnyWaiting()); passed += 0.25)
    await street.pass(0.25);
  return setOwnPrices(user);
}

/** The numbers in the labels rise with time, so they say which prices the users set later. */
function checkOrder({ street, model }: Setting): void {
  let newestOwn = 0;
  for (const { label, height } of street.wholeChain().blocks.flatMap(appliedIn)) {
    const [, isRegional, number] = /^(regional )?prices (\d+)$/.exec(label) ?? [];
    if (number === undefined) continue;
    if (!isRegional) newestOwn = Math.max(newestOwn, Number(number));
    else if (Number(number) < newestOwn)
      model.report("prices-undone", `${label} in block ${height} replace the newer prices ${newestOwn}`);
  }
}
