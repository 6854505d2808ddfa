/** Streets with keys of their own, which delegate to the region's published keys and revoke that. */
import { join } from "node:path";
import * as assert from "uvu/assert";
import { createKeys, generateKeys } from "../../../../agent/adapters/signer/keyFiles.ts";
import { randomNonceSigner } from "../../../../agent/adapters/signer/randomNonceSigner.ts";
import { regionIdentity } from "../../../../agent/api/regionIdentity.ts";
import { signPolicy } from "../../../../agent/app/prices/signPolicy.ts";
import { toHex } from "../../../../agent/core/bytes.ts";
import { delegatesOf } from "../../../../agent/core/ledger/state/regionState.ts";
import { type LedgerState, readState } from "../../../../agent/core/ledger/state/state.ts";
import {
  DELEGATE,
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { accepted } from "../../../released/formats/vector.ts";
import { signTransaction } from "../../../support/ledger/chainBuilder.ts";
import { delegating, REVOKING } from "../../../support/ledger/delegation.ts";
import { signPolicy as signedByRegulator } from "../../../support/ledger/testPolicy.ts";
import { weeklyPolicy } from "../../../support/ledger/weeklyPolicy.ts";
import { loginAs, stranger } from "../../../support/region/regionApi.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import {
  type SteeredRegion,
  SUPPLIER_KEY,
  withSteeredRegion,
} from "../../../support/region/steeredRegion.ts";
import { PARTIES, TEST_SETTINGS } from "../../../support/region/testRegion.ts";
import { MemoryStreet, secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const OWN = randomNonceSigner(secretKeyOf("other"));
const ADMIN = "--admin-keys @grid-admin";
const KEYS = `--keys @regulator ${ADMIN}`;
const prices = (sells: string) => `prices --area north --supplier-sells ${sells} --keys @regulator`;
const newest = (street: SimulatedStreet) => street.state.policies.at(-1)!.policy;

async function submitOwn(street: SimulatedStreet, content: TransactionContent): Promise<void> {
  const transaction = {
    signer: GRID_ADMIN,
    sequence: lastSequence(street.state, GRID_ADMIN) + 1,
    content,
  } as const;
  const signature = await OWN.sign(transactionSignBytes(transaction, street.chainId, 0));
  assert.is(street.submit({ transaction, signature }), null);
}

function delegate(street: SimulatedStreet): Promise<void> {
  return submitOwn(
    street,
    delegating(street.context.genesis, { admin: "grid-admin", regulator: "regulator", by: "other" }),
  );
}

/** Publishes the region's keys, and adds a street that delegates to them. */
async function delegatedStreet(world: SteeredRegion): Promise<SimulatedStreet> {
  await world.sign("grid-admin", `publish-keys ${KEYS}`);
  const street = await world.add("oak", { authorities: { gridAdmin: OWN, regulator: OWN } });
  await delegate(street);
  await world.pass(1);
  return street;
}

export function delegationTests(register: RegionTest): void {
  const test = (name: string, run: (world: SteeredRegion) => Promise<void>) =>
    register(name, (region) => withSteeredRegion(region, run));

  test(
    "running agents take a delegate's prices from the service's answer, unless their own are newer or they have revoked",
    withAgents,
  );

  test("only a GridAdmin of all areas publishes keys, and anybody can read them", async (world) => {
    const identity = async () => regionIdentity.parse((await stranger(world.region).get("/identity")).body);
    const { name, currency } = TEST_SETTINGS;
    assert.equal(await identity(), { name, currency, gridAdminKey: null, regulatorKey: null });
    assert.match((await world.run("regulator", `publish-keys ${KEYS} --yes`)).error, "REGION_ROLE_FORBIDDEN");
    assert.match((await world.run("grid-admin", "publish-keys --keys @regulator --yes")).error, "CLI_USAGE");
    const keys = {
      gridAdminKey: toHex(PARTIES.gridAdmin.publicKey),
      regulatorKey: toHex(PARTIES.regulator.publicKey),
    };
    const local = await loginAs(world.region, "grid-admin", ["north"]);
    assert.is((await local.put("/identity", keys)).status, 403);
    assert.is(
      (await world.logins["grid-admin"].put("/identity", { ...keys, regulatorKey: `02${"f".repeat(64)}` }))
        .status,
      400,
    );
    const separate = `publish-keys ${ADMIN} --regulator-key ${keys.regulatorKey}`;
    assert.match(await world.sign("grid-admin", separate), keys.regulatorKey);
    assert.match(await world.sign("grid-admin", `publish-keys ${KEYS}`), "already published");
    assert.equal(await identity(), { name, currency, ...keys });
    assert.match(await world.sign("grid-admin", `publish-keys ${ADMIN}`), "warning: these replace");
    assert.is((await identity()).regulatorKey, keys.gridAdminKey);
  });

  test("a delegating street takes prices in one or two steps, and its own transactions overtake nothing", async (world) => {
    const oak = await delegatedStreet(world);
    await world.add("elm");
    await world.add("ash", { authorities: { gridAdmin: OWN, regulator: OWN } });
    await world.pass(1);
    assert.match(
      (await world.sign("grid-admin", `${prices("0.34")} ${ADMIN}`)).replace(/\s+/g, " "),
      "its administrator must let",
    );
    await submitOwn(oak, { kind: "present" });
    await world.pass(6);
    assert.equal(await world.states(1), { ash: "left-out not-delegated", elm: "proven", oak: "proven" });
    await world.sign("regulator", prices("0.36"));
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.pass(2);
    assert.is((await world.states(2)).oak, "taken");
    assert.equal(
      [newest(oak).tariff?.week[0]?.supplierSells, lastSequence(oak.state, DELEGATE)],
      [360_000n, 2],
    );
    const fee = await world.sign("grid-admin", `prices --area north --fee 0.05 ${KEYS}`);
    assert.match(fee.replace(/\s+/g, " "), /differs from policy \d in the fee/);
    assert.is((await world.states(3)).oak, "left-out prices-refused");
  });

  test("a delegating street takes the supplier, a deficit and a request, until it revokes", async (world) => {
    const oak = await delegatedStreet(world);
    await world.sign("grid-admin", `name-supplier ${SUPPLIER_KEY} --area north ${KEYS}`);
    const terms = `--area north ${world.period(8, 10)} --energy 1kWh`;
    await world.sign("supplier", `deficit ${terms} --keys @supplier`);
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.sign("grid-admin", `request-feed-in ${terms} --price 0.35 ${KEYS}`);
    await world.pass(2);
    for (const id of [1, 2, 3]) assert.equal(await world.states(id), { oak: "taken" });
    assert.is(oak.state.grid?.calls.length, 1);
    await submitOwn(oak, REVOKING);
    await world.pass(1);
    const { error } = await world.run(
      "supplier",
      `deficit --area north ${world.period(12, 14)} --energy 1kWh --keys @supplier --yes`,
    );
    assert.match(error.replace(/\s+/g, " "), "has revoked that");
  });

  test("a street's own policy cancels the waiting ones that would undo it, and a cancellation ends the lag", async (world) => {
    const oak = await delegatedStreet(world);
    for (const price of ["0.34", "0.36"]) await world.sign("regulator", prices(price));
    const before = newest(oak);
    const from = intervalIndex(oak.state.nextInterval + 3);
    const tariff = { ...before.tariff!, offsets: [{ from, minutes: 0 }] };
    await submitOwn(oak, {
      kind: "policy",
      signed: await signPolicy(OWN, { ...before, version: 2, from, tariff }),
    });
    await world.pass(1);
    assert.equal(
      [await world.states(1), await world.states(2)],
      [{ oak: "overtaken" }, { oak: "cancelled earlier-failed" }],
    );
    const lagging = async () =>
      (await world.run("grid-admin", "street list --filter lagging")).out.includes("oak");
    assert.ok(await lagging());
    await world.run("grid-admin", "cancel 2");
    assert.not(await lagging());
  });

  test("a revocation cancels what waits, the street sets its own prices, and a new delegation builds on them", async (world) => {
    const oak = await delegatedStreet(world);
    await world.sign("grid-admin", `${prices("0.34")} ${ADMIN}`);
    await world.pass(2);
    await world.sign("grid-admin", `${prices("0.36")} ${ADMIN}`);
    await submitOwn(oak, REVOKING);
    await world.pass(1);
    assert.equal(
      [await world.states(1), await world.states(2)],
      [{ oak: "taken" }, { oak: "cancelled not-delegated" }],
    );
    assert.match(
      (await world.run("grid-admin", `${prices("0.37")} ${ADMIN} --yes`)).error,
      "DEPLOYMENT_NO_STREET",
    );
    const before = newest(oak);
    const from = intervalIndex(oak.state.nextInterval + 3);
    const tariff = { ...before.tariff!, offsets: [{ from, minutes: 0 }] };
    await submitOwn(oak, {
      kind: "policy",
      signed: await signPolicy(OWN, { ...before, version: 3, from, tariff }),
    });
    await world.pass(1);
    await delegate(oak);
    await world.pass(1);
    await world.sign("grid-admin", `${prices("0.38")} ${ADMIN}`);
    await world.pass(2);
    assert.equal([newest(oak).version, newest(oak).tariff?.week[0]?.supplierSells], [4, 380_000n]);
  });
}

/** Returns the street's own next policy, which keeps the newest prices. */
function renewedPrices({ policies, nextInterval }: LedgerState): TransactionContent {
  const before = policies.at(-1)!.policy;
  const from = intervalIndex(nextInterval + 4);
  const tariff = { ...before.tariff!, offsets: [{ from, minutes: 0 }] };
  return {
    kind: "policy",
    signed: signedByRegulator({ ...before, version: before.version + 1, from, tariff }),
  };
}

async function withAgents(world: SteeredRegion): Promise<void> {
  const { region } = world;
  const pending: Promise<unknown>[] = [];
  const post = async (bytes: Uint8Array) => {
    const receipt = receiveUpload(region, bytes);
    pending.push(receipt);
    return { kind: "answered", answer: await receipt } as const;
  };
  const link = { url: "", post };
  const publicGenesis = async (): Promise<Uint8Array> => encodeGenesis(street.genesis);
  const access = { publicGenesis, link, linkTo: async () => link };
  const street: MemoryStreet = new MemoryStreet({
    gateways: 4,
    intervalMs: 60_000,
    policiesFrom: (first) => [signedByRegulator(weeklyPolicy(first, { supplierPaidBy: "homes" }))],
    moreModules: () => ({ region: access }),
  });
  const passUntil = async (isReached: () => Promise<boolean>) => {
    for (let passed = 0; !(await isReached()); passed++) {
      assert.ok(passed < 12, "the street did not get there");
      region.clock.nowMs = street.clock.nowMs() + 60_000;
      await street.pass(1, { dep1: [500, 200], dep2: [0, 400] });
      // The database does not run on the street's clock.
      while (pending.length > 0) await pending.shift()?.then(() => street.clock.advance(0));
    }
  };
  const take = (signed: SignedTransaction) => street.gateway("dep2").agent.governance.take(signed);
  const stateOf = (name: string) => accepted(readState(street.gateway(name).storeDisk.state));
  const isStated = async () =>
    (await region.database.query("select from street where delegation is not null")).length > 0;
  const own = (sequence: number, content: TransactionContent) =>
    signTransaction(street.context, { signer: GRID_ADMIN, sequence, content });
  const deploy = (price: string) =>
    world.sign(
      "grid-admin",
      `prices --area north --supplier-sells ${price} --keys @other --admin-keys @${DELEGATE}`,
    );
  const reaches = (id: number, state: string) =>
    passUntil(async () => Object.values(await world.states(id)).join() === state);
  const newestPrices = () => [
    ...new Set(
      ["dep1", "dep2", "dep3", "dep4"].map(
        (name) => stateOf(name).policies.at(-1)?.policy.tariff?.week[0]?.supplierSells,
      ),
    ),
  ];
  await addStreet(region, { genesis: await publicGenesis(), area: "north" });
  await street.start();
  try {
    accepted(await take(own(1, delegating(street.context.genesis, { regulator: "other" }))));
    await passUntil(isStated);
    await createKeys(join(world.directory, DELEGATE), { ...generateKeys(), ledger: secretKeyOf(DELEGATE) });
    await deploy("0.34");
    await reaches(1, "proven");
    assert.equal(newestPrices(), [340_000n]);

    // The street signs its own prices when two of the region's have arrived, and then before they arrive.
    for (const [round, state] of ["fetched", "waiting"].entries()) {
      const second = 3 + 2 * round;
      for (const price of ["0.50", "0.60"]) await deploy(price);
      await reaches(second, state);
      accepted(await take(own(2 + round, renewedPrices(stateOf("dep2")))));
      await reaches(second, "cancelled earlier-failed");
      await reaches(second - 1, "refused POLICY_VERSION");
      assert.equal(newestPrices(), [340_000n]);
    }
    await deploy("0.36");
    await reaches(6, "proven");
    assert.equal(newestPrices(), [360_000n]);

    accepted(await take(own(4, REVOKING)));
    await passUntil(async () => delegatesOf(stateOf("dep2")) === null);
    const content = { kind: "policy", signed: stateOf("dep2").policies.at(-1)! } as const;
    const late = await take(signTransaction(street.context, { signer: DELEGATE, sequence: 3, content }));
    assert.is(late.kind === "accept" ? null : late.code, "DELEGATE_NOT_NAMED");
  } finally {
    await street.stop();
  }
}
