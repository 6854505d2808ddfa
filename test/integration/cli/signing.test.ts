/** The commands that sign through a running gateway, against a street of real agents. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../agent/core/bytes.ts";
import { MAX_WAITING_PER_SIGNER } from "../../../agent/core/ledger/state/transaction.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { type CliOverrides, edso, identityOf } from "../../support/commands/cliWorld.ts";
import { clientWithBlocks, keys, type Office, withOffice } from "../../support/commands/office.ts";
import { policyFileText } from "../../support/commands/policyText.ts";
import { testEnrolment, testGenesis } from "../../support/ledger/chainBuilder.ts";
import type { StreetOptions } from "../../support/streets/memoryStreet.ts";

const test = suite("signing through a gateway");
const AS_ADMIN = ["--admin-keys", keys("grid-admin")];
const publicKey = (name: string) => identityOf(keys(name)).publicKey;
const ONE_KEY: Partial<StreetOptions> = { amendGenesis: () => ({ regulatorKey: publicKey("grid-admin") }) };
const issue = (coins: number) => ["admin", "issue", "--to", "dep1", "--amount", `${coins}`, ...AS_ADMIN];

function run({ file }: Office, args: readonly string[], overrides: CliOverrides = {}) {
  return edso([...args, "--data", file(".")], {
    agentClient: () => agentClient(file("socket")),
    ...overrides,
  });
}

async function signed(office: Office, ...args: readonly string[]) {
  const { error, out } = await run(office, [...args, "--yes"]);
  assert.is(error.replace(/^columns read: .*\n/, ""), "");
  return out;
}

/** Runs a command with `--wait`, while the street produces blocks. */
function runAndWait(office: Office, args: readonly string[], overrides: CliOverrides) {
  const client = clientWithBlocks(office);
  return run(office, [...args, "--wait"], { ...overrides, agentClient: () => client });
}

async function issued(office: Office) {
  await office.street.pass(3, {});
  return (await office.ask("accounts", "--json")).json().issued;
}

/** Keys that record each signature, and each question, in one list. */
function recording(events: string[]): CliOverrides {
  return {
    onQuestion: (question) => events.push(question),
    loadIdentity: async (directory) => {
      const identity = identityOf(directory);
      const sign = (message: Uint8Array) => {
        events.push(`signed with ${directory}`);
        return identity.sign(message);
      };
      return { ...identity, sign };
    },
  };
}

async function writePolicy({ file, street }: Office, changes: Readonly<Record<string, string>> = {}) {
  const day = (days: number) => new Date(street.clock.nowMs() + days * 86_400_000).toJSON().slice(0, 10);
  const microgrid = street.genesis.body.microgridId;
  await writeFile(
    file("policy.yaml"),
    policyFileText({ microgrid, intervalSeconds: "5", from: day(2), to: day(4), ...changes }),
  );
  return file("policy.yaml");
}

test("shows, asks, submits and reports the block, and signs nothing without a yes", () =>
  withOffice({}, async (office) => {
    const events: string[] = [];
    const declined = await run(office, issue(7), { ...recording(events), answers: "n" });
    assert.match(declined.out, /credit +7 .*\n +to .*dep1/);
    assert.match(declined.error, "SIGNING_UNCONFIRMED");
    const unseen = await run(office, [...issue(7), "--json"], { ...recording(events), answers: "y" });
    assert.is(unseen.errorJson().code, "SIGNING_UNCONFIRMED");
    assert.equal(events, ["Sign this? [y/N] "]);

    const done = await runAndWait(office, issue(7), { answers: "y" });
    assert.match(
      done.out,
      /transaction 1 of the GridAdmin: issue 7 \w+ to dep1\..*took effect in block \d+/s,
    );
    assert.is(await issued(office), "7000000");
  }));

test("numbers transactions after those that are waiting, and refuses the same one twice", () =>
  withOffice({ gateways: 2 }, async (office) => {
    await signed(office, ...issue(1));
    assert.match(await signed(office, ...issue(2)), /Transaction 1 is already waiting for a block: issue 1 /);
    const repeated = await run(office, [...issue(2), "--yes"]);
    assert.match(repeated.error, /it is transaction 2.*SIGNING_REPEATED/s);
    const third = JSON.parse(await signed(office, ...issue(4), "--json"));
    assert.equal([third.schema, third.sequence, third.shown.length], ["edso.transaction/1", 3, 2]);
    await signed(office, ...issue(8));
    assert.match(await signed(office, ...issue(16)), "transaction 5 of the GridAdmin");
    assert.is(await issued(office), "31000000");
  }));

test("reports a transaction that took the number while the question was open", () =>
  withOffice({}, async (office) => {
    const client = agentClient(office.file("socket"));
    const before = await client.charter();
    await signed(office, ...issue(1));
    const late = await run(office, [...issue(2), "--yes"], {
      agentClient: () => ({ ...client, charter: async () => before }),
    });
    assert.equal([late.exit, late.error.includes("SIGNING_OVERTAKEN")], [75, true]);
    assert.is(await issued(office), "1000000");
  }));

test("lists the accepted changes, and signs again or dismisses only refused ones", () =>
  withOffice({}, async (office) => {
    const payment = ["admin", "payment", "--account", "dep1", "--paid-in", "1"];
    const refused = await run(office, [...payment, "--reverses", "9", ...AS_ADMIN, "--yes"]);
    assert.match(refused.error, "PAYMENT_NOT_OPEN");
    assert.match((await run(office, ["changes"])).out, "no changes");
    await signed(office, ...payment, ...AS_ADMIN);
    await run(office, [...issue(3), "--out", office.file("a.tx")]);
    assert.is((await run(office, ["submit", office.file("a.tx")])).error, "");
    const { out } = await run(office, ["changes"]);
    assert.match(out, /waiting {2}1 .*paid in.*expected .*waiting {2}issue 3 /s);
    for (const args of [["dismiss"], ["sign", ...AS_ADMIN]]) {
      assert.match((await run(office, ["changes", ...args, out.slice(0, 8)])).error, "CHANGE_NOT_REFUSED");
      for (const wrong of [[], ["1"], ["--all", out.slice(0, 8)]])
        assert.is((await run(office, ["changes", ...args, ...wrong])).exit, 64);
    }
    const bad = await agentClient(office.file("socket"))
      .submitChanges({ transactions: ["xyz"] })
      .catch(({ detail }) => detail.apiCode);
    assert.is(bad, "API_BAD_CHANGES");
  }));

test("warns of a missing earlier number, and refuses to repeat the transaction that waits behind it", () =>
  withOffice({}, async (office) => {
    const { file } = office;
    await edso([...issue(3), "--genesis", file("genesis.cbor"), "--sequence", "2", "--out", file("a.tx")]);
    assert.match((await run(office, ["submit", file("a.tx")])).error, "transaction 1 must come first");
    assert.match((await run(office, [...issue(3), "--yes"])).error, "SIGNING_REPEATED");
  }));

test("writes a file with --out, and does not mix offline options with a gateway", () =>
  withOffice({}, async (office) => {
    const { file } = office;
    assert.match((await run(office, [...issue(3), "--out", file("a.tx")])).out, "GridAdmin transaction 1");
    assert.is(await issued(office), "0");
    assert.match((await office.ask("submit", file("a.tx"))).out, /of the GridAdmin: issue 3 \w+ to dep1/);
    assert.match((await run(office, [...issue(3), "--sequence", "2"])).error, "are for offline signing");
    const partial = await edso([...issue(3), "--genesis", file("genesis.cbor")]);
    assert.equal([partial.exit, partial.error.includes("also needs --sequence and --out")], [64, true]);
  }));

test("takes a socket with a genesis, and refuses the genesis of another street", () =>
  withOffice({}, async (office) => {
    await writeFile(office.file("other.cbor"), encodeGenesis(testGenesis([testEnrolment("dep1")])));
    const through = (genesis: string) => office.ask(...issue(5), "--yes", "--genesis", office.file(genesis));
    assert.match((await through("other.cbor")).error, "belongs to a different street");
    assert.is((await through("genesis.cbor")).error, "");
    assert.is(await issued(office), "5000000");
  }));

test("signs and deploys a policy with one key file that has both roles", () =>
  withOffice({ ...ONE_KEY, mode: "grid-tied" }, async (office) => {
    await writeFile(office.file("sealed"), "sealed key");
    const sign = ["policy", "sign", await writePolicy(office)];
    const done = await run(office, [...sign, "--admin-key", office.file("sealed")], {
      answers: ["the passphrase", "y"],
      openAdminKey: async () => identityOf(keys("grid-admin")),
    });
    assert.match(done.out, /06:00 to 21:00 +0\.18 .*transaction 1 of the GridAdmin: policy 1\./s);
    await office.street.pass(3, {});
    assert.match((await office.ask("policy", "show", "--all")).out, "policy 1");
    const supplier = ["regulator", "supplier", toHex(publicKey("supplier"))];
    assert.match(await signed(office, ...supplier, "--keys", keys("grid-admin")), "transaction 2");
  }));

test("submits all the policies of a long period after one question", () =>
  withOffice(ONE_KEY, async (office) => {
    const tariff = Array.from(
      { length: 12 },
      (_, hour) =>
        `\n  - { from: "${hour < 10 ? 0 : ""}${hour}:00", trade: 0.${11 + hour}, supplierSells: 0.3, supplierBuys: 0.07 }`,
    ).join("");
    const path = await writePolicy(office, { tariff, to: "2026-06-15" });
    const checked = await edso(["policy", "check", path, "--json"]);
    assert.is(checked.error, "");
    const { policies } = JSON.parse(checked.out);
    assert.ok(policies.length > MAX_WAITING_PER_SIGNER, `${policies.length}`);
    const asked: string[] = [];
    const done = await runAndWait(office, ["policy", "sign", path, ...AS_ADMIN], {
      answers: "y",
      onQuestion: (question) => asked.push(question),
    });
    assert.equal([done.error, asked.length], ["", 1]);
    assert.is(done.out.match(/took effect/g)?.length, policies.length);
    assert.is((await agentClient(office.file("socket")).policies()).policies.length, policies.length);
  }));

test("names a missing signature and how to add it", () =>
  withOffice(ONE_KEY, async (office) => {
    const sign = ["policy", "sign", await writePolicy(office), "--keys", keys("regulator")];
    const toFile = [...sign, "--out", office.file("signed")];
    assert.match((await run(office, toFile)).error, /use the GridAdmin's keys.*REGULATOR_KEYS_OTHER/s);
    assert.not.ok(existsSync(office.file("signed-1.cbor")));
    assert.is((await edso(toFile)).error, "");
    const deployed = await run(office, ["admin", "policy", office.file("signed-1.cbor"), ...AS_ADMIN]);
    assert.match(deployed.error, /POLICY_BAD_SIGNATURE.*GridAdmin is also its Regulator/s);
    const submitted = await office.ask("submit", office.file("signed-1.cbor"));
    assert.match(submitted.error, "needs the GridAdmin's signature, so pass it to `edso admin policy`");
    const unsigned = await run(office, ["admin", "policy", office.file("policy.yaml"), ...AS_ADMIN]);
    assert.match(unsigned.error, "needs the Regulator's signature, so pass it to `edso policy sign`");
  }));

test("needs both keys where the Regulator has its own, and uses neither before the yes", () =>
  withOffice({}, async (office) => {
    const sign = ["policy", "sign", await writePolicy(office)];
    const asRegulator = ["--keys", keys("regulator")];
    assert.match((await run(office, [...sign, ...AS_ADMIN])).error, "needs the signature of the Regulator");
    assert.match(
      (await run(office, [...sign, ...asRegulator])).error,
      /GridAdmin's signature .* --out FILE/s,
    );
    const events: string[] = [];
    await run(office, [...sign, ...asRegulator, ...AS_ADMIN], { ...recording(events), answers: "y" });
    const signatures = ["regulator", "grid-admin"].map((name) => `signed with ${keys(name)}`);
    assert.equal(events, ["Sign this? [y/N] ", ...signatures]);
    await writePolicy(office, { intervalSeconds: "900" });
    assert.match((await run(office, sign)).error, "set intervalSeconds: 5");
    await writePolicy(office, { microgrid: "elm-road" });
    assert.match((await run(office, sign)).error, "is for the street elm-road");
  }));

test("numbers each party's grid instructions, including those that are waiting", () =>
  withOffice({ mode: "grid-tied" }, async (office) => {
    const at = (hours: number) =>
      new Date(office.street.clock.nowMs() + hours * 3_600_000).toJSON().replace(/T(\d\d).*/, " $1:00");
    const table = async (columns: string, cells: string) => {
      await writeFile(office.file("table.csv"), `from,to,${columns}\n${at(2)},${at(3)},${cells}\n`);
      return [office.file("table.csv"), "--time-zone", "UTC", ...AS_ADMIN];
    };
    const asRegulator = ["--keys", keys("regulator")];
    await signed(office, "regulator", "supplier", toHex(publicKey("supplier")), ...asRegulator, ...AS_ADMIN);
    const state = ["supplier", "state", ...(await table("deficit,sells,buys", "25,,"))];
    assert.match((await run(office, state)).error, "the supplier's keys were not given");
    await signed(office, ...state, "--keys", keys("supplier"));
    await signed(
      office,
      "regulator",
      "request-feed-in",
      ...(await table("wh,price", "25,0.35")),
      ...asRegulator,
    );
    await office.street.pass(3, {});
    assert.equal((await office.ask("grid", "--json")).json().nextNumbers, { regulator: 3, supplier: 2 });
  }));

test("hands both roles to successors without a street info file", () =>
  withOffice({}, async (office) => {
    const heir = toHex(publicKey("heir"));
    const deputy = toHex(publicKey("deputy"));
    await signed(office, "admin", "successor", heir, ...AS_ADMIN);
    await signed(office, "regulator", "successor", deputy, "--keys", keys("regulator"), ...AS_ADMIN);
    await office.street.pass(3, {});
    await signed(office, "admin", "take-over", "--admin-keys", keys("heir"));
    await office.street.pass(3, {});
    const unnamed = await run(office, ["regulator", "take-over", "--admin-keys", keys("heir"), "--yes"]);
    assert.match(unnamed.error, "REGULATOR_KEYS_OTHER");
    await signed(office, "regulator", "take-over", "--keys", keys("deputy"), "--admin-keys", keys("heir"));
    await office.street.pass(3, {});
    const { gridAdmin, regulator } = await agentClient(office.file("socket")).charter();
    assert.equal([gridAdmin.key, regulator.key], [heir, deputy]);
    assert.match((await run(office, [...issue(1), "--yes"])).error, "ADMIN_KEYS_OTHER");
  }));

test.run();
