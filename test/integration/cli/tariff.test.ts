/** `edso tariff set` and `show`, and policy files with a currency, against a street of real agents. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ShownTariffView } from "../../../agent/api/printed/tariff.ts";
import { newStreetSeed } from "../../../agent/core/membership/keepDays.ts";
import { pricesState } from "../../../agent/web/prices/changePrices.ts";
import type { PriceModules } from "../../../agent/web/prices/priceModules.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { type CliOverrides, edso } from "../../support/commands/cliWorld.ts";
import { keys, type Office, withOffice } from "../../support/commands/office.ts";
import { policyFileText } from "../../support/commands/policyText.ts";
import { testMember } from "../../support/market/marketCases.ts";

const test = suite("edso tariff");
const KEYS = ["--admin-keys", keys("grid-admin"), "--keys", keys("regulator")];
const FIRST = "--currency EUR --time-zone Europe/Vienna --supplier-sells 32ct --supplier-buys 0,08";
/** The street's clock starts on Thursday, 2026-01-01 at 01:00 in Vienna. */
const STREET = { mode: "grid-tied", intervalMs: 60_000 } as const;
/** Enough intervals for prices to start. */
const LEAD = 9;

function run({ file }: Office, args: readonly string[], overrides: CliOverrides = {}) {
  return edso([...args, "--data", file(".")], {
    agentClient: () => agentClient(file("socket")),
    ...overrides,
  });
}

function set(office: Office, options: string, overrides: CliOverrides = { answers: "y" }) {
  return run(office, ["tariff", "set", ...options.split(" "), ...KEYS], overrides);
}

async function shown(office: Office) {
  return (await run(office, ["tariff", "show", "--json"])).json() as ShownTariffView;
}

/** Lets dep1 sell 1 kWh to dep2, which buys another from the supplier. Returns the change of dep2's balance. */
async function costOfTwoKwh({ street, file }: Office): Promise<bigint> {
  const balance = async () => {
    const { accounts } = await agentClient(file("socket")).accounts();
    return BigInt(accounts.find(({ name }) => name === "dep2")?.balance ?? "");
  };
  const before = await balance();
  await street.pass(10, { dep1: [100, 0], dep2: [0, 200] });
  await street.pass(2, {});
  return before - (await balance());
}

test("sets first prices, corrects them while they wait for a block, and replaces them later", () =>
  withOffice({ ...STREET, gateways: 2 }, async (office) => {
    assert.match((await run(office, ["tariff", "show"])).out, /no prices now.*edso tariff set --currency/s);
    const declined = await set(office, FIRST, { answers: "n" });
    assert.match(declined.out, /policy 1, from 2026-01-01 01:1\d.*each home.*trade +0\.20 EUR\/kWh/s);
    assert.match(declined.error, "SIGNING_UNCONFIRMED");
    assert.is((await set(office, `${FIRST} --trade 0.12`)).error, "");
    const corrected = await set(office, "--trade 0.21");
    assert.match(
      corrected.out,
      /policy 2.*\n +supplier buys +0\.08 EUR\/kWh +0\.08 .*\* trade +0\.12 EUR\/kWh +0\.21 /s,
    );
    await office.street.pass(LEAD, {});
    assert.is(await costOfTwoKwh(office), 210_000n);

    assert.match((await set(office, "--supplier-paid-by street --fee 1ct")).out, /warning: .* now counts/);
    await office.street.pass(2, {});
    const { terms = [] } = await shown(office);
    assert.equal(
      terms.map(({ policyVersion, isInForce, fee }) => [policyVersion, isInForce, fee]),
      [
        [2, true, "0"],
        [3, false, "10000"],
      ],
    );
    await office.street.pass(LEAD - 2, {});
    assert.is(await costOfTwoKwh(office), 210_000n + 10_000n + 320_000n);
  }));

test("a mistyped fee that has not begun is mended, and a scheduled rise is withdrawn", () =>
  withOffice({ ...STREET, gateways: 2 }, async (office) => {
    await set(office, `${FIRST} --trade 0.20`);
    await office.street.pass(LEAD, {});
    assert.is((await set(office, "--fee 10ct --from 2026-01-01T01:25")).error, "");
    await office.street.pass(2, {});
    assert.is((await set(office, "--fee 1ct --from 2026-01-01T01:25")).error, "");
    await office.street.pass(2, {});
    await office.street.pass(12, {});
    assert.is(await costOfTwoKwh(office), 200_000n + 10_000n);

    assert.is((await set(office, "--trade 0.30 --from 2026-01-01T01:55")).error, "");
    await office.street.pass(2, {});
    assert.match(
      (await set(office, "--trade 0.20 --yes")).error,
      /policy 4 is scheduled.*--cancel-scheduled/s,
    );
    assert.match(
      (await set(office, "--cancel-scheduled")).out,
      "also replace those that were scheduled for later",
    );
    await office.street.pass(18, {});
    assert.is(await costOfTwoKwh(office), 200_000n + 10_000n);
  }));

test("a credit limit is stated in days, and the manual's example lasts a month with a heat pump", () =>
  withTemporaryDirectory(async (directory) => {
    const checked = async (text: string) => {
      const path = join(directory, "policy.yaml");
      await writeFile(path, text);
      const plain = await edso(["policy", "check", path]);
      const json = await edso(["policy", "check", path, "--json"]);
      return [json.json().creditDays, /lasts only/.test(plain.out + plain.error)];
    };
    const flat = (currency: string, supplierPaidBy: string, trade: number, creditLimit: number) =>
      policyFileText({
        currency,
        supplierPaidBy,
        creditLimit: `${creditLimit}`,
        fee: "0",
        floor: "0",
        cap: `${2 * trade}`,
        tariff: `[{ from: "00:00", trade: ${trade}, supplierSells: ${2 * trade}, supplierBuys: 0 }]`,
      });
    // 10 kWh a day cost 3 CHF from the supplier, or 200 JPY from neighbours.
    assert.equal(await checked(flat("CHF", "street", 0.15, 25)), [9, true]);
    assert.equal(await checked(flat("JPY", "homes", 20, 800)), [4, true]);
    assert.equal(await checked(flat("JPY", "homes", 20, 80_000)), [400, false]);
    const [, example = ""] =
      /```yaml\n(.*?)```/s.exec(await readFile("docs/reference/policy-file.md", "utf8")) ?? [];
    const [days] = await checked(example);
    assert.ok(Number(days) / 4 >= 31, "a heat pump needs four times as much in winter");
  }));

test("sets prices by time of day and for the weekend, and shows them", () =>
  withOffice(STREET, async (office) => {
    const times =
      "--supplier-sells 22-6=0,24 --supplier-sells weekend=20ct --supplier-buys weekdays,11:30-14:00=-0.02";
    const { shown: lines } = (await set(office, `${FIRST} ${times} --from 2026-01-02 --json --yes`)).json();
    assert.match(`${lines}`, /Mon-Fri:, +00:00-06:00 0\.24 [^:]*06:00-22:00 0\.32 .*Sat-Sun:, +0\.20 EUR/);
    await office.street.pass(2, {});
    const { starts, week = [] } = (await shown(office)).terms?.[0] ?? {};
    assert.is(starts, "2026-01-01T23:00:00.000Z");
    assert.equal(
      week.slice(-5).map((entry) => Object.values(entry).join(" ")),
      [
        "Fri 06:00 200000 320000 80000",
        "Fri 11:30 150000 320000 -20000",
        "Fri 14:00 200000 320000 80000",
        "Fri 22:00 160000 240000 80000",
        "Sat 00:00 140000 200000 80000",
      ],
    );
    const { out } = await run(office, ["tariff", "show", "--upcoming"]);
    assert.match(out, /scheduled from 2026-01-02 00:00\n.*2026-01-02 11:30 +0\.15 +0\.32 +-0\.02/s);
  }));

test("warns that a price on which the homes have voted still applies", () =>
  withOffice(STREET, async (office) => {
    assert.not.match((await set(office, FIRST)).out, "have voted");
    await office.street.pass(2, {});
    assert.is((await run(office, ["admin", "majority", "2/3", ...KEYS.slice(0, 2), "--yes"])).error, "");
    await office.street.pass(LEAD, {});
    await agentClient(office.file("socket")).propose({ kind: "bylaws", bylaws: { price: "150000" } });
    await office.street.pass(2, {});
    assert.match((await set(office, "--trade 0.18", { answers: "n" })).out, "warning: The homes have voted");
    const modules = {
      agent: () => agentClient(office.file("socket")),
      street: async () => office.street.context,
    };
    assert.ok(
      (await pricesState(modules as unknown as PriceModules, "UTC")).isOverridden,
      "the web UI says so too",
    );
  }));

test("names the option at fault before it asks for a key", () =>
  withOffice(STREET, async (office) => {
    for (const [options, told] of [
      ["--supplier-sells 0.32", /no currency yet.*add --currency/s],
      ["--currency EUR --supplier-sells 0.32", /add --supplier-buys/],
      [`${FIRST} --trade 20`, /--trade: 20 EUR per kWh .*write 20ct/s],
      [`${FIRST} --trade 6-22=20`, /20 EUR per kWh/],
      [`${FIRST} --supplier-sells 0.24`, /both "32ct" and "0.24"/],
      [`${FIRST} --trade 22:00=0.1`, /TIMES=PRICE/],
      [`${FIRST} --trade =0.1`, /TIMES=PRICE/],
      [`${FIRST} --trade 6-06:00=0.1`, /ends when it starts/],
      [`${FIRST} --from 2026-01-01`, /--from: .*the earliest start is 2026-01-01 01:1/s],
    ] as const) {
      const { exit, error } = await run(office, ["tariff", "set", ...options.split(" ")]);
      assert.match(error, told);
      assert.equal([exit, error.includes("TARIFF_REFUSED")], [65, true], options);
    }
    const byTime = "--currency EUR --supplier-sells 0.32 --supplier-buys 0.08 --trade 22-6=0.1";
    assert.match((await set(office, byTime, { env: { TZ: "UTC" } })).error, "add --time-zone");
    assert.match((await set(office, byTime, { env: { TZ: "Europe/Rome" } })).out, "Europe/Rome");
    assert.is((await run(office, ["tariff", "set"])).exit, 64);
  }));

test("says which step comes first on a street with an older protocol version", () =>
  withOffice({ ...STREET, rules: 4, gateways: 4 }, async (office) => {
    // The version of a gateway without recent readings is unknown, so the prices cannot include the upgrade.
    await office.street.gateway("dep4").stop();
    await office.street.pass(12, {});
    assert.match(
      (await set(office, FIRST)).error,
      /version 4.*run `edso admin upgrade`.*TARIFF_NEEDS_UPGRADE/s,
    );
    assert.is((await run(office, ["admin", "upgrade", "--yes", ...KEYS.slice(0, 2)])).error, "");
    const { error } = await set(office, FIRST);
    assert.match(error, /the upgrade is signed.*repeat this command/s);
    assert.not.match(error, "edso admin upgrade");
  }));

test("a policy file replaces those prices, and is told its version and the street's currency", () =>
  withOffice(STREET, async (office) => {
    const path = office.file("policy.yaml");
    const write = (changes: Readonly<Record<string, string>>) =>
      writeFile(path, policyFileText({ intervalSeconds: "60", ...changes }));
    const sign = () => run(office, ["policy", "sign", path, ...KEYS, "--yes"]);
    await set(office, FIRST);
    await write({ currency: "EUR" });
    assert.match((await sign()).error, "set version: 2");
    await write({ version: "2" });
    assert.match((await sign()).error, "add currency: EUR and supplierPaidBy: homes");
    // The supplier's price is 0.27 on average, so 10 kWh a day use up 10 EUR on the fourth day.
    await write({ version: "2", currency: "EUR", supplierPaidBy: "street" });
    assert.is((await edso(["policy", "check", path, "--json"])).json().creditDays, 4);
    assert.match(
      (await sign()).out,
      /EUR per kWh.*kept for the street's default time.*only about 4 days.*replaces policy 1.*now counts/s,
    );
    await office.street.pass(2, {});
    assert.match(
      (await run(office, ["policy", "show", "--all"])).out,
      /policy 2, priced by schedule, in EUR/,
    );
    await write({ version: "3", currency: "EUR" });
    assert.match((await sign()).error, "add supplierPaidBy: street to keep paying jointly");
    await write({ version: "3", currency: "CHF", supplierPaidBy: "homes", keepDays: "90" });
    assert.match(
      (await sign()).out,
      /own period.*from: \d{4}-\d\d-\d\d, formerCurrency: EUR, exchangeRate: RATE.*no longer counts/s,
    );
    await office.street.pass(2, {});
    await write({ version: "4", currency: "CHF", supplierPaidBy: "homes", keepDays: "60" });
    assert.match((await sign()).out, /60 days\s+instead\s+of\s+90/);
  }));

test("a file that is signed elsewhere cannot take a new street back to 60 days without naming them", () =>
  withOffice(
    { ...STREET, amendGenesis: ({ seed }) => ({ seed: newStreetSeed(seed, []) }) },
    async (office) => {
      const path = office.file("policy.yaml");
      const deploy = async (version: string, changes = {}) => {
        const terms = {
          intervalSeconds: "60",
          currency: "EUR",
          supplierPaidBy: "homes",
          version,
          ...changes,
        };
        await writeFile(path, policyFileText(terms));
        await edso(["policy", "sign", path, ...KEYS.slice(2), "--out", office.file("signed")]);
        const signed = office.file(`signed-${version}.cbor`);
        const { error } = await run(office, ["admin", "policy", signed, ...KEYS.slice(0, 2), "--yes"]);
        await office.street.pass(2, {});
        return error;
      };

      assert.is(await deploy("1"), "");
      assert.is(await deploy("2", { keepDays: "90" }), "");
      assert.match(await deploy("3"), /60 days\s+instead\s+of\s+90.*add keepDays: 90/s);
    },
  ));

test("a community has no credit limit, keeps its answer, and refuses terms that contradict it", () =>
  withOffice({ ...STREET, gateways: 2 }, async (office) => {
    const refusal = async (options: string) => (await set(office, options)).error;
    assert.match((await set(office, `${FIRST} --credit-limit 0.10`)).out, /warning: Your supplier bills/);
    await office.street.pass(LEAD, {});
    assert.match((await run(office, ["tariff", "show"])).out, /next: .*--sharing/s);
    assert.match(await refusal("--network-charge 4ct"), /--network-charge: only a registered/);
    assert.match(await refusal("--sharing registered --supplier-paid-by street"), "paid by the homes");
    assert.match(
      (await set(office, "--sharing registered --network-charge 13ct")).out,
      /edso community.*network\s+charge, costs more/s,
    );
    assert.match(await refusal("--credit-limit 500"), /has no credit\s+limit/);
    await set(office, "--trade 0.15");
    await office.street.pass(LEAD, {});
    assert.is(await costOfTwoKwh(office), 150_000n);
    const { sharing, networkCharge } = (await shown(office)).terms?.[0] ?? {};
    assert.equal([sharing, networkCharge], ["registered", "130000"]);
    assert.match(
      (await set(office, "--sharing joint --from 2026-02-01")).out,
      /credit limit +none( +none)?\n.*community's\s+trades.*only\s+after/s,
    );
    assert.match(
      (await set(office, "--fee 1ct --cancel-scheduled", { answers: "n" })).out,
      /was\s+scheduled\s+for\s+later\.\s+Sign/,
    );
  }));

test("a policy file states the answer, and cannot drop it", () =>
  withOffice(STREET, async (office) => {
    const path = office.file("policy.yaml");
    const sign = async (terms: Readonly<Record<string, string>>) => {
      await writeFile(
        path,
        policyFileText({ intervalSeconds: "60", currency: "EUR", version: "2", ...terms }),
      );
      return run(office, ["policy", "sign", path, ...KEYS, "--yes"]);
    };
    await set(office, `${FIRST} --sharing unregistered`);
    assert.match((await sign({ supplierPaidBy: "homes" })).error, "add sharing: unregistered");
    assert.match((await sign({ sharing: "joint", supplierPaidBy: "homes" })).error, "contradicts sharing");
    assert.match(
      (await sign({ sharing: "joint", networkCharge: "0.04" })).error,
      "needs sharing: registered",
    );
    assert.match((await sign({ sharing: "registered", networkCharge: "0.04" })).out, /credit limit +none/);
    await office.street.pass(2, {});
    const { sharing, networkCharge, creditLimit } = (await shown(office)).terms?.at(-1) ?? {};
    assert.equal([sharing, networkCharge, creditLimit], ["registered", "40000", `${2n ** 63n - 1n}`]);
  }));

test("a street on protocol version 5 can answer only that it has a joint connection", () =>
  withOffice(
    {
      ...STREET,
      rules: 5,
      gateways: 2,
      release: (name) => (name === "dep2" ? { newestProtocolVersion: 5 } : {}),
    },
    async (office) => {
      assert.match(
        (await set(office, `${FIRST} --sharing registered`)).error,
        /version 6.*edso admin upgrade/s,
      );
      assert.match((await set(office, FIRST)).out, /pay\s+twice.*needs\s+protocol\s+version\s+6/s);
      const path = office.file("policy.yaml");
      const terms = { intervalSeconds: "60", currency: "EUR", version: "2", sharing: "unregistered" };
      await writeFile(path, policyFileText(terms));
      assert.match(
        (await run(office, ["policy", "sign", path, ...KEYS, "--yes"])).error,
        /needs\s+protocol\s+version\s+6/,
      );
      assert.is((await set(office, "--sharing joint")).exit, 0);
    },
  ));

test("a policy file is warned of a bidding zone that is never fetched, and of a policy that follows it", () =>
  withOffice(STREET, async (office) => {
    await set(office, `${FIRST} --from 2030-01-01`);
    const datedPrices = `{ publisher: ${testMember(1)}, zone: ES, trade: { markup: 0.1 } }`;
    const file = { intervalSeconds: "60", version: "2", currency: "EUR", datedPrices };
    await writeFile(office.file("p.yaml"), policyFileText(file));
    const { out } = await run(office, ["policy", "sign", office.file("p.yaml"), ...KEYS], { answers: "n" });
    assert.match(out, /cannot be fetched, because "ES".*Policy 1 stays scheduled/s);

    // A file that lasts beyond the start of that policy would replace it.
    await writeFile(office.file("p.yaml"), policyFileText({ ...file, to: "2030-02-01" }));
    await edso(["policy", "sign", office.file("p.yaml"), ...KEYS.slice(2), "--out", office.file("signed")]);
    for (const words of [
      ["policy", "sign", office.file("p.yaml"), ...KEYS],
      ["admin", "policy", office.file("signed-2.cbor"), ...KEYS.slice(0, 2)],
    ]) {
      assert.match(
        (await run(office, [...words, "--yes"])).error,
        /policy 1 is scheduled.*--cancel-scheduled/s,
      );
      assert.match(
        (await run(office, [...words, "--cancel-scheduled"], { answers: "n" })).out,
        "replaces policy 1",
      );
    }
  }));

test("keeps the terms of a policy file, fits a terminal, and refuses a policy that is too large to send", () =>
  withOffice(STREET, async (office) => {
    const limits = Array.from({ length: 200 }, (_, index) => `${testMember(index)}: 5`);
    const file = { intervalSeconds: "60", creditLimits: `{ ${limits.join()} }` };
    await writeFile(office.file("p.yaml"), policyFileText(file));
    assert.is((await run(office, ["policy", "sign", office.file("p.yaml"), ...KEYS, "--yes"])).error, "");
    const named = "--currency EUR --time-zone Europe/Vienna --cancel-scheduled";
    const { out } = await set(office, `${named} --fee 0`, { answers: "n" });
    assert.match(out, /\n {4}trade +00:00-06:00 0\.13 EUR.*\* fee +before +0\.003 EUR\/kWh\n +new +0 EUR/s);
    const hourly = Array.from({ length: 24 }, (_, hour) => `--trade ${hour}-${hour + 1}=0.${10 + hour}`);
    assert.match((await set(office, `${named} ${hourly.join(" ")}`)).error, "too large for a transaction");
  }));

test.run();
