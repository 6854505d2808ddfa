/** Prices for many streets, and what becomes of a deployment. The streets apply it by the ledger's own rules. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { generateKeys } from "../../../../agent/adapters/signer/keyFiles.ts";
import { randomNonceSigner } from "../../../../agent/adapters/signer/randomNonceSigner.ts";
import { sealAdminKey } from "../../../../agent/app/admin/sealedAdminKey.ts";
import { newTariffStreet } from "../../../../agent/app/prices/planTariff.ts";
import { plannedTariff } from "../../../../agent/cli/shared/prices/priceOptions.ts";
import { toHex } from "../../../../agent/core/bytes.ts";
import {
  GRID_ADMIN,
  type TransactionContent,
  transactionSignBytes,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { policySignBytes } from "../../../../agent/core/membership/policy.ts";
import {
  type Authority,
  successionSignBytes,
} from "../../../../agent/core/membership/successionStatement.ts";
import { intervalIndex, microCoins, pricePerKwh } from "../../../../agent/core/units.ts";
import type { Signer } from "../../../../agent/ports/signer.ts";
import type { Send } from "../../../../agent/region/cli/send.ts";
import { streetIdOf, streetIdText } from "../../../../agent/region/region.ts";
import { RegionError } from "../../../../agent/region/regionError.ts";
import type { RegulatorReport } from "../../../../agent/region/reports/reportsApi.ts";
import { recomputePending } from "../../../../agent/region/reports/sums/recompute.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS, simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import type { DeploymentList } from "../../../../agent/region/steering/api.ts";
import { encodeDeployable } from "../../../../agent/region/steering/deployable.ts";
import { type ReadyStreet, toBase64 } from "../../../../agent/region/steering/signingApi.ts";
import { LAGS_BEHIND_POLICY } from "../../../../agent/region/steering/streetHooks.ts";
import { CHEAP_SCRYPT } from "../../../support/fakes/cheapScrypt.ts";
import { signPolicy } from "../../../support/ledger/testPolicy.ts";
import { runUntil, syncStreet } from "../../../support/region/addedStreet.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand, sendTo } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import {
  type SteeredRegion,
  SUPPLIER_KEY,
  withSteeredRegion,
} from "../../../support/region/steeredRegion.ts";
import { PARTIES, TEST_SETTINGS, TEST_START_MS } from "../../../support/region/testRegion.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const OTHER = randomNonceSigner(secretKeyOf("other"));
const PRICES = "prices --area north --supplier-sells 0.34 --keys @regulator";
const ADMIN = "--admin-keys @grid-admin";
const NAMING = `name-supplier ${SUPPLIER_KEY} --area north --keys @regulator ${ADMIN}`;

const newest = (street: SimulatedStreet) => street.state.policies.at(-1)!.policy;

/** Submits a transaction in the street itself, as its GridAdmin does on a gateway. */
async function submitLocally(
  street: SimulatedStreet,
  content: TransactionContent,
  signer: Signer = PARTIES.gridAdmin,
) {
  const transaction = {
    signer: GRID_ADMIN,
    sequence: lastSequence(street.state, GRID_ADMIN) + 1,
    content,
  } as const;
  const signature = await signer.sign(transactionSignBytes(transaction, street.chainId, 0));
  assert.is(street.submit({ transaction, signature }), null);
}

/** Hands a role to the key `other`, in two blocks. */
async function handOver(world: SteeredRegion, street: SimulatedStreet, authority: Authority) {
  const holder = authority === "regulator" ? PARTIES.regulator : PARTIES.gridAdmin;
  for (const [step, signer] of [
    ["name", holder],
    ["take-over", OTHER],
  ] as const) {
    const statement = { successor: OTHER.publicKey, sequence: lastSequence(street.state, GRID_ADMIN) + 1 };
    const signature = await signer.sign(successionSignBytes(street.chainId, { authority, step }, statement));
    const content = { kind: "succession", authority, step, deed: { ...statement, signature } } as const;
    await submitLocally(street, content, authority === "grid-admin" ? signer : PARTIES.gridAdmin);
    await world.pass(1, []);
    street.settleUntil(world.region.now());
  }
  await syncStreet(world.region, street);
}

async function lagging({ region }: SteeredRegion): Promise<readonly string[]> {
  const text = `select name from street where ${LAGS_BEHIND_POLICY} order by name`;
  return (await region.database.query<{ name: string }>(text, [new Date(region.now())])).map(
    ({ name }) => name,
  );
}

/** Changes the first street of each list that the service answers, or of each batch that it is sent. */
function changing<Street>(
  world: SteeredRegion,
  path: string,
  change: (street: Street) => object,
  isRequest = false,
): Send {
  const changed = (bytes: Uint8Array) => {
    const body = JSON.parse(Buffer.from(bytes).toString());
    return Buffer.from(
      JSON.stringify({ ...body, streets: [{ ...body.streets[0], ...change(body.streets[0]) }] }),
    );
  };
  return async (outgoing) => {
    const isMeant = outgoing.url.pathname.endsWith(path);
    const sent = isMeant && isRequest ? { ...outgoing, body: changed(outgoing.body!) } : outgoing;
    const incoming = await sendTo(world.region)(sent);
    return isMeant && !isRequest ? { ...incoming, bytes: changed(incoming.bytes) } : incoming;
  };
}

export function steeringPriceTests(register: RegionTest): void {
  const test = (name: string, run: (world: SteeredRegion, oak: SimulatedStreet) => Promise<void>) =>
    register(name, (region) =>
      withSteeredRegion(region, async (world) => {
        const oak = await world.add("oak");
        await world.pass(1);
        await run(world, oak);
      }),
    );

  test("one command gives each street its own next policy, and the totals prove it", async (world, oak) => {
    const lisbon = simulatedPolicy({ ...TEST_SETTINGS, timeZone: "Europe/Lisbon" }, TEST_START_MS, 1_800_000);
    const elm = await world.add("elm", {
      intervalMs: 1_800_000,
      policy: { ...lisbon, creditLimit: microCoins(77_000_000n) },
    });
    await world.add("ash", { authorities: { gridAdmin: OTHER, regulator: OTHER } });
    await world.add("yew", { authorities: { gridAdmin: PARTIES.supplier, regulator: PARTIES.supplier } });
    const south = await world.add("fir", {}, "south");
    await world.pass(1);
    const out = await world.sign("regulator", `${PRICES} ${ADMIN} --admin-keys @other`);
    assert.match(out, /1 street: yew\n {2}left out: its key for this role was not given/);
    assert.match(out, "2 streets: ash, oak");
    const states = async () => Object.values(await world.states(1)).join();
    assert.is(await states(), "waiting,waiting,waiting,left-out other-key");
    await world.pass(1);
    assert.is((await world.states(1)).oak, "fetched");
    await world.pass(1);
    assert.is((await world.states(1)).oak, "taken");
    await world.pass(8);
    assert.is(await states(), "proven,proven,proven,left-out other-key");
    const terms = [oak, elm]
      .map(newest)
      .map(({ creditLimit, tariff }) => [creditLimit, tariff?.timeZone, tariff?.week[0]?.supplierSells]);
    assert.equal(terms, [
      [500_000_000n, "Europe/Berlin", 340_000n],
      [77_000_000n, "Europe/Lisbon", 340_000n],
    ]);
    assert.is(newest(south).version, 1);
    assert.match(await world.sign("regulator", `${PRICES} ${ADMIN}`), "it already has these terms");
    assert.equal([await lagging(world), (await world.states(1)).oak], [[], "proven"]);
  });

  test("prices that the street replaces before their start are never proven", async (world, oak) => {
    await world.add("elm");
    await world.pass(1);
    const start = new Date(TEST_START_MS + 10 * QUARTER_HOUR_MS).toISOString();
    await world.sign("regulator", `${PRICES} ${ADMIN} --from ${start}`);
    await world.pass(3);
    assert.equal(await world.states(1), { elm: "taken", oak: "taken" });
    const policy = { ...newest(oak), version: 3 };
    const signature = await PARTIES.regulator.sign(policySignBytes(policy));
    await submitLocally(oak, { kind: "policy", signed: { policy, signature } });
    await world.pass(6);
    await world.sign("regulator", `prices --street elm --fee 0.004 --keys @regulator ${ADMIN}`);
    await world.pass(8);
    assert.equal(await world.states(2), { elm: "proven" });
    assert.equal(await world.states(1), { elm: "proven", oak: "taken" });
  });

  test("emission factors and a target complete the report of a street with the wizard's policy", async (world) => {
    const prices = {
      currency: "EUR",
      timeZone: "Europe/Berlin",
      supplierSells: "0.32",
      supplierBuys: "0.08",
    };
    const firstInterval = intervalIndex(TEST_START_MS / QUARTER_HOUR_MS);
    const created = {
      microgridId: "fir",
      intervalMs: QUARTER_HOUR_MS,
      mode: "grid-tied",
      firstInterval,
    } as const;
    const { policy } = plannedTariff(prices, newTariffStreet(created), { env: {} });
    const fir = await world.add("fir", { policy }, "south");
    world.streets = [fir];
    const set = (options: string) =>
      world.sign("regulator", `prices --area south ${options} --keys @regulator ${ADMIN}`);
    const report = async (day: string) => {
      await runUntil(world.region, Date.parse(`${day}T14:00Z`), fir);
      await recomputePending(world.region);
      const { out } = await world.run("regulator", `report regulator --area south --from ${day} --json`);
      const { co2, mix } = (JSON.parse(out) as RegulatorReport).total.figures!;
      return {
        co2,
        target: mix.flatMap(({ fuel, targetPermille: share }) =>
          share === null ? [] : [`${fuel} ${share}`],
        ),
        mix,
      };
    };
    const before = await report("2027-03-01");
    const hint = async (day: string) =>
      /edso region prices.*/.exec(
        (await world.run("regulator", `report regulator --area south --from ${day}`)).out,
      )?.[0];
    assert.is(
      await hint("2027-03-01"),
      "edso region prices --emission-factor grid-mix=GRAMS --target-mix solar=PERCENT",
    );
    assert.equal([before.co2.grams, before.target], [null, []]);
    const out = await set("--emission-factor grid-mix=410 --target-mix wind=12.5,solar=40%");
    assert.match(
      out,
      /\* emission factors +none +grid-mix 410 g\/kWh\n +\* target mix +none +solar 40 %\n +wind 12.5 %/,
    );
    assert.is(out.match(/^ +\* [a-z]/gm)?.length, 2, out);
    await world.pass(6);
    await set("--supplier-sells 0.34 --emission-factor diesel=800");
    await world.pass(6);
    const after = await report("2027-03-02");
    assert.is(await hint("2027-03-02"), undefined);
    const supplied = after.mix.find(({ fuel }) => fuel === "grid-mix")!.wh;
    assert.equal(
      [after.co2.grams, after.co2.unratedWh, after.target],
      [Math.floor((supplied * 410) / 1_000), 0, ["solar 400", "wind 125"]],
    );
    assert.match(await set("--emission-factor grid-mix=410"), "it already has these terms");
    assert.match(
      await set("--supplier-fuel hydro --target-mix none"),
      /\* supplier's fuel +grid-mix +hydro[\s\S]*solar 40 % +none/,
    );
  });

  test("the terms of the mix are checked, and warn where they change money or trades", async (world) => {
    const usual = simulatedPolicy(TEST_SETTINGS, TEST_START_MS);
    const tariff = { ...usual.tariff!, mix: [{ minute: 0, target: [["wind", 500]] as const }] };
    const carbon = { grams: [], rate: pricePerKwh(50_000n) };
    const elm = await world.add("elm", { policy: { ...usual, tariff, carbon, reachMix: true } });
    await world.pass(1);
    const line = (options: string) => `prices --street elm ${options} --keys @regulator ${ADMIN}`;
    for (const wrong of [
      ...["solar=40", "grid-mix=0.38", "grid-mix=9000", "380", "diesel=1,diesel=2"].map(
        (one) => `--emission-factor ${one}`,
      ),
      ...["solar=400", "solar=60,wind=41", "coal=5", "solar=", "none,solar=5"].map(
        (one) => `--target-mix ${one}`,
      ),
    ])
      assert.is((await world.run("regulator", line(`${wrong} --yes`))).code, "CLI_USAGE", wrong);
    const out = await world.sign("regulator", line("--emission-factor diesel=800 --target-mix solar=30"));
    assert.match(
      out,
      /change what its homes pay[\s\S]*changes its trades[\s\S]*--emission-factor grid-mix=GRAMS/,
    );
    await world.pass(2);
    assert.equal(
      [newest(elm).mixTarget, newest(elm).tariff?.mix, newest(elm).carbon.rate],
      [[["solar", 300]], [], 50_000n],
    );
  });

  test("the GridAdmin deploys what the Regulator signed, in order and more than a block takes", async (world, oak) => {
    assert.is((await world.run("regulator", PRICES, { answers: ["n"] })).code, "SIGNING_UNCONFIRMED");
    for (const day of [2, 3, 4, 5, 6])
      await world.sign("regulator", `${PRICES} --fee 0.00${day} --from 2027-03-0${day}`);
    await world.pass(1);
    assert.equal([await world.states(5), newest(oak).version], [{ oak: "signed" }, 1]);
    const wrongKey = await world.run("grid-admin", "deploy --admin-keys @other");
    assert.match(wrongKey.out, "its key for this role was not given");
    assert.is(wrongKey.code, "DEPLOYMENT_NO_STREET");
    const keys = { ...generateKeys(), ledger: secretKeyOf("grid-admin") };
    await writeFile(
      join(world.directory, "admin.key"),
      await sealAdminKey(keys, "correct horse battery staple", CHEAP_SCRYPT),
    );
    const deployed = await world.run("grid-admin", "deploy --admin-key @admin.key", {
      answers: ["correct horse battery staple", "y"],
    });
    assert.match(deployed.out, /deployment 5, policy 6, from 2027-03-06 00:00[\s\S]*Deployed to 1 street/);
    await world.pass(3);
    assert.equal(
      [await world.states(5), newest(oak).version, newest(oak).fee],
      [{ oak: "taken" }, 6, 6_000n],
    );
    assert.match(await world.sign("grid-admin", `deploy ${ADMIN}`), "Nothing waits");
  });

  test("an interrupted command continues its deployment, and signs for no street twice", async (world) => {
    await world.add("elm");
    await world.pass(1);
    const firstOnly = changing(world, "/streets", () => ({}), true);
    const send: Send = async (outgoing) => {
      const incoming = await firstOnly(outgoing);
      if (outgoing.url.pathname.endsWith("/streets")) throw new RegionError("REGION_UNREACHABLE");
      return incoming;
    };
    assert.is(
      (await world.run("regulator", `${PRICES} ${ADMIN} --yes`, { send })).code,
      "REGION_UNREACHABLE",
    );
    assert.match(
      await world.sign("regulator", `${PRICES} ${ADMIN}`),
      /^1 street: oak[\s\S]*deployment 1: 2 waiting/,
    );
    await world.pass(2);
    assert.equal(
      world.streets.map((street) => newest(street).version),
      [2, 2],
    );
  });

  test("an overtaken transaction is deployed again without the Regulator", async (world, oak) => {
    await world.sign("regulator", `${PRICES} --from 2027-03-02 ${ADMIN}`);
    await submitLocally(oak, { kind: "present" });
    await world.pass(1);
    assert.equal([await world.states(1), await lagging(world)], [{ oak: "overtaken" }, ["oak"]]);
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.pass(2);
    assert.equal([await world.states(1), await lagging(world)], [{ oak: "taken" }, []]);
  });

  test("a street that is offline past the start lags, and still takes what follows", async (world, oak) => {
    await world.sign("regulator", `${PRICES} ${ADMIN}`);
    await world.sign("regulator", NAMING);
    await world.pass(6, []);
    assert.equal([await world.states(1), await lagging(world)], [{ oak: "expired" }, ["oak"]]);
    await world.pass(2);
    assert.equal(
      [await world.states(1), await world.states(2)],
      [{ oak: "expired POLICY_PAST" }, { oak: "taken" }],
    );
    await world.sign("regulator", `${PRICES} ${ADMIN}`);
    await world.pass(2);
    assert.equal([newest(oak).version, await lagging(world)], [2, []]);
  });

  test("only what no street has fetched can be cancelled, and what follows is deployed again", async (world, oak) => {
    await world.sign("regulator", `${PRICES} ${ADMIN}`);
    await world.sign("regulator", `${PRICES} --fee 0.004 --from 2027-03-02 ${ADMIN}`);
    await world.sign("regulator", NAMING);
    assert.equal((await world.run("regulator", "cancel 1 --json")).json(), {
      cancelled: 1,
      tooLate: 0,
      dismissed: 0,
    });
    assert.equal(
      [await world.states(2), await world.states(3)],
      [{ oak: "cancelled earlier-failed" }, { oak: "signed sequence-changed" }],
    );
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.pass(1);
    assert.match((await world.run("regulator", "cancel 3")).out, "too late for 1 street");
    await world.pass(1);
    assert.equal([await world.states(3), newest(oak).version], [{ oak: "taken" }, 1]);
  });

  test("a restored database learns that a street took what it lists as not deployed", async (world) => {
    const { database } = world.region;
    await world.sign("regulator", PRICES);
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.pass(1);
    await database.query(
      "update deployment_street set state = 'signed', sequence = null, transaction_id = null",
    );
    await world.pass(1);
    assert.equal(await world.states(1), { oak: "taken" });
  });

  test("the GridAdmin's successor deploys what the former key had signed", async (world, oak) => {
    await world.sign("regulator", `${PRICES} --from 2027-03-02 ${ADMIN}`);
    await handOver(world, oak, "grid-admin");
    assert.match((await world.run("grid-admin", `deploy ${ADMIN}`)).out, "left out");
    await world.sign("grid-admin", "deploy --admin-keys @other");
    await world.pass(2);
    assert.equal(await world.states(1), { oak: "taken" });
  });

  test("the Regulator's successor builds on former policies only if told to", async (world, oak) => {
    await world.sign("regulator", `${PRICES} --from 2027-03-02`);
    await handOver(world, oak, "regulator");
    assert.equal(await world.states(1), { oak: "cancelled signer-changed" });
    const prices = "prices --street oak --fee 0.004 --keys @other";
    assert.match((await world.run("regulator", prices)).out, "you did not sign policy 1");
    await world.sign("regulator", `${prices} --regulator-key ${toHex(PARTIES.regulator.publicKey)}`);
    assert.match(
      (await world.run("grid-admin", `deploy ${ADMIN}`)).out,
      "an unknown key signed deployment 2",
    );
    await world.sign("grid-admin", `deploy ${ADMIN} --regulator-key ${toHex(OTHER.publicKey)}`);
    await world.pass(2);
    assert.is(newest(oak).fee, 4_000n);
  });

  test("a command signs nothing on the strength of what it cannot verify", async (world, oak) => {
    const elm = await world.add("elm", {}, "south");
    const own = oak.state.policies[0]!;
    const changed = { ...own, policy: { ...own.policy, creditLimit: microCoins(0n) } };
    const policies = (...signed: (typeof own)[]) => ({
      policies: signed.map((one) => toBase64(encodeDeployable(one))),
    });
    const answers = [
      policies(changed),
      policies(signPolicy(changed.policy, "other")),
      policies(elm.state.policies[0]!),
      policies(),
      { number: 3 },
      { name: "elm" },
      { genesis: toBase64(elm.genesisFile), ...policies(elm.state.policies[0]!) },
    ];
    for (const answer of answers) {
      const send = changing<ReadyStreet>(world, "/candidates", () => answer);
      const run = await world.run("regulator", "prices --street oak --fee 0.004 --keys @regulator --yes", {
        send,
      });
      assert.equal([run.code, run.out.includes("could not be verified")], ["DEPLOYMENT_NO_STREET", true]);
    }
    await world.sign("regulator", PRICES);
    const entries = [{ deployment: 1, kind: "prices", content: policies(changed).policies[0] }];
    const send = changing(world, "/undeployed", () => ({ entries }));
    assert.match(
      (await world.run("grid-admin", `deploy ${ADMIN} --yes`, { send })).out,
      "could not be verified",
    );
    assert.equal(await world.states(1), { oak: "signed" });
  });

  test("scheduled terms do not start early if the service omits the policy in force", async (world) => {
    await world.sign("regulator", `${PRICES} --from 2027-06-01`);
    const send = changing<ReadyStreet>(world, "/candidates", ({ policies }) => ({
      policies: policies.slice(1),
    }));
    const prices = "prices --area north --fee 0.004 --keys @regulator --yes";
    assert.match((await world.run("regulator", prices)).out, "--cancel-scheduled");
    const run = await world.run("regulator", `${prices} --cancel-scheduled`, { send });
    assert.equal([run.code, run.out.includes("could not be verified")], ["DEPLOYMENT_NO_STREET", true]);
  });

  test("a street that is chosen by its id is not replaced by one that has this id as its name", async (world) => {
    const id = streetIdText(streetIdOf((await world.add("elm")).chainId));
    const renaming = changing(world, "/candidates", () => ({ name: id }));
    const send: Send = ({ body, ...outgoing }) =>
      renaming({ ...outgoing, body: body && Buffer.from(Buffer.from(body).toString().replace(id, "oak")) });
    const run = await world.run("regulator", `prices --street ${id} --fee 0.004 --keys @regulator --yes`, {
      send,
    });
    assert.equal([run.code, run.out.includes("could not be verified")], ["DEPLOYMENT_NO_STREET", true]);
  });

  test("the service stores no wrong signature, and no transaction out of turn", async (world, oak) => {
    const run = (change: (street: { admin: object }) => object) =>
      world.run("regulator", `${PRICES} ${ADMIN} --yes`, { send: changing(world, "/streets", change, true) });
    const content = toBase64(encodeDeployable(signPolicy({ ...newest(oak), version: 2 }, "other")));
    const signature = toBase64(await OTHER.sign(Uint8Array.of(1)));
    for (const change of [{ content }, { content: "AAAA" }, { admin: { sequence: 1, signature } }])
      assert.is((await run(() => change)).code, "DEPLOYMENT_INVALID");
    assert.equal(await world.states(1), {});
    assert.is(
      (await run(({ admin }) => ({ admin: { ...admin, sequence: 2 } }))).code,
      "DEPLOYMENT_NO_STREET",
    );
    assert.equal(await world.states(1), { oak: "left-out changed" });
  });

  test("a login keeps to its role and its areas, and a wrong name is refused", async (world) => {
    await world.add("elm", {}, "south");
    await world.pass(1);
    await world.sign("regulator", PRICES);
    await world.sign("regulator", `${NAMING} --area south`);
    const south = await loginAs(world.region, "regulator", ["south"]);
    const { deployments } = (await south.get<DeploymentList>("/deployments")).body;
    assert.equal(
      deployments.map(({ id, areas, streets }) => [id, areas, streets.signed + streets.waiting]),
      [[2, ["south"], 1]],
    );
    const keys = ["--fee", "0.004", "--keys", join(world.directory, "regulator")];
    for (const words of [
      ["cancel", "1"],
      ["deployments", "1"],
      ["prices", "--area", "north", ...keys],
      ["prices", "--street", "oak", ...keys],
    ])
      assert.is((await regionCommand(world.region, south, words)).code, "REGION_AREA_FORBIDDEN");
    const refusals = [
      ["supplier", PRICES, "REGION_ROLE_FORBIDDEN"],
      ["supplier", "deployments 1", "REGION_ROLE_FORBIDDEN"],
      ["supplier", "cancel 2", "REGION_ROLE_FORBIDDEN"],
      ["regulator", `deploy ${ADMIN}`, "REGION_ROLE_FORBIDDEN"],
      ["regulator", `${PRICES} --area west`, "DEPLOYMENT_SELECTION"],
      ["regulator", `${PRICES} --street oka`, "DEPLOYMENT_SELECTION"],
      ["regulator", `${PRICES} --from 2027-02-01`, "DEPLOYMENT_NO_STREET"],
      ["regulator", "deployments 9", "DEPLOYMENT_UNKNOWN"],
      ["regulator", "delivery 1", "DEPLOYMENT_UNKNOWN"],
      ["regulator", "prices --fee 0.004 --keys @regulator", "CLI_USAGE"],
    ] as const;
    for (const [role, line, code] of refusals) assert.is((await world.run(role, line)).code, code, line);
  });
}
