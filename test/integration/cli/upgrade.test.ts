/** `edso admin upgrade`, and the upgrade that prices and payments include, against a street of real agents. */
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { type CliOverrides, edso, identityOf } from "../../support/commands/cliWorld.ts";
import { keys, type Office, withOffice } from "../../support/commands/office.ts";

const test = suite("edso admin upgrade");
const AS_ADMIN = ["--admin-keys", keys("grid-admin")];

function upgrade({ file }: Office, args: readonly string[], overrides: CliOverrides = {}) {
  return edso(["admin", "upgrade", "--data", file("."), ...args], {
    agentClient: () => agentClient(file("socket")),
    ...overrides,
  });
}

async function statusOf({ street }: Office) {
  const { rules, notices = [] } = await street.gateway("dep1").agent.status();
  return { edition: rules?.inForce.edition, isTold: notices.some(({ code }) => code === "RULES_OUTDATED") };
}

test("signs only with the GridAdmin's key and a yes, and then the notice ends", () =>
  withOffice({ rules: 4 }, async (office) => {
    assert.match(
      (await upgrade(office, ["--yes"])).error,
      /--admin-key FILE or --admin-keys DIR.*CLI_USAGE/s,
    );
    assert.match((await upgrade(office, ["--yes", "--admin-keys", keys("heir")])).error, "ADMIN_KEYS_OTHER");
    assert.match((await upgrade(office, AS_ADMIN, { answers: "" })).error, "UPGRADE_UNCONFIRMED");
    await office.street.pass(3, {});
    assert.equal(await statusOf(office), { edition: 4, isTold: true });

    await writeFile(office.file("sealed"), "sealed key");
    const opened: string[] = [];
    const signed = await upgrade(office, ["--admin-key", office.file("sealed")], {
      answers: ["the passphrase", "Y"],
      openAdminKey: async (sealed, passphrase) => {
        opened.push(Buffer.from(sealed).toString(), passphrase);
        return identityOf(keys("grid-admin"));
      },
    });
    assert.equal([signed.error, opened], ["", ["sealed key", "the passphrase"]]);
    assert.match((await upgrade(office, AS_ADMIN)).out, "is already waiting for a block");
    await office.street.pass(3, {});
    assert.equal(await statusOf(office), { edition: NEWEST_PROTOCOL_VERSION, isTold: false });
    assert.match((await upgrade(office, AS_ADMIN)).out, /already uses .* Nothing was signed/);
  }));

test("refuses while a gateway lacks the new version, and signs nothing if that version is already scheduled", () =>
  withOffice(
    { rules: 4, gateways: 2, release: (name) => (name === "dep2" ? { newestProtocolVersion: 4 } : {}) },
    async (office) => {
      const refused = await upgrade(office, ["--yes", ...AS_ADMIN]);
      assert.match(refused.error, /yet: dep2\n.*UPGRADE_GATEWAYS_OLD/s);
      assert.is(refused.exit, 75);
      await office.settle(
        office.admin("grid-admin", "protocol-version", `${NEWEST_PROTOCOL_VERSION}`, "--from-height", "900"),
      );
      assert.match((await upgrade(office, AS_ADMIN)).out, "already scheduled for block 900");
      assert.equal(await statusOf(office), { edition: 4, isTold: false });
    },
  ));

test("tells the GridAdmin of a street to wait while another transaction has the number", () =>
  withOffice({ rules: 4, gateways: 2 }, async (office) => {
    const client = agentClient(office.file("socket"));
    const before = await client.charter();
    assert.is((await upgrade(office, ["--yes", ...AS_ADMIN])).error, "");
    const late = { agentClient: () => ({ ...client, charter: async () => before }) };
    assert.match((await upgrade(office, ["--yes", ...AS_ADMIN], late)).error, "UPGRADE_WAITING");
  }));

test("asks for a restart where the running agent is an older release", () =>
  withOffice({ rules: 4, release: () => ({ newestProtocolVersion: 4 }) }, async (office) => {
    assert.match((await upgrade(office, AS_ADMIN)).error, /restart the agent.*UPGRADE_GATEWAYS_OLD/s);
  }));

function run({ file }: Office, line: string, overrides: CliOverrides = {}) {
  return edso([...line.split(" "), "--data", file("."), ...AS_ADMIN], {
    agentClient: () => agentClient(file("socket")),
    ...overrides,
  });
}

async function changesOf({ file }: Office) {
  const { changes } = await agentClient(file("socket")).changes();
  return changes.map(({ kind, state }) => `${kind} ${state}`);
}

const PAYMENT = "admin payment --account dep1 --paid-in 5";
const SHOWN = /from protocol version \d to 6.*cannot be undone/s;

for (const rules of [1, 2, 3, 4, 5])
  test(`a payment shows and includes the upgrade from version ${rules}`, () =>
    withOffice({ rules, gateways: 2 }, async (office) => {
      assert.match((await run(office, PAYMENT, { answers: "n" })).out, SHOWN);
      assert.equal(await changesOf(office), []);

      const paid = await run(office, `${PAYMENT} --yes --json`);
      assert.match(paid.error, SHOWN);
      assert.is(paid.out.trim().split("\n").length, 1);
      assert.not.match((await run(office, `${PAYMENT}2 --yes`)).out, SHOWN);

      await office.street.pass(4, {});
      assert.equal(await changesOf(office), ["rules applied", "payment applied", "payment applied"]);
      assert.is((await statusOf(office)).edition, 6);
    }));

test("nothing includes the upgrade while a gateway lacks the version, or its own update is on trial", async () => {
  const releases = [
    (name) => (name === "dep2" ? { newestProtocolVersion: 5 } : {}),
    (name) => (name === "dep1" ? { isUpdateProved: async () => false } : {}),
  ];
  for (const release of releases)
    await withOffice({ rules: 5, gateways: 2, release }, async (office) => {
      assert.not.match((await run(office, `${PAYMENT} --yes`)).out, SHOWN);
      assert.equal(await changesOf(office), ["payment waiting"]);
    });
});

test("neither another change nor a file includes the upgrade", () =>
  withOffice({ rules: 5 }, async (office) => {
    await office.settle(
      office.admin("grid-admin", ...PAYMENT.split(" ").slice(1), "--street-info", "charter"),
    );
    assert.is((await run(office, `${PAYMENT} --out ${office.file("payment")}`)).exit, 0);
    assert.is((await office.ask("submit", office.file("payment"))).exit, 0);
    assert.is((await run(office, "admin issue --to dep1 --amount 5 --yes")).exit, 0);
    await office.street.pass(3, {});
    assert.equal(await changesOf(office), ["payment applied", "payment applied", "issue applied"]);
    assert.is((await statusOf(office)).edition, 5);
  }));

test("a payment does not wait for an upgrade that is far off, or that lacks a quorum", async () => {
  const outdated = (name) => (name === "dep2" ? { newestProtocolVersion: 2 } : {});
  for (const [from, release] of [
    ["900", () => ({})],
    ["1", outdated],
  ])
    await withOffice({ rules: 2, gateways: 2, release }, async (office) => {
      await office.settle(office.admin("grid-admin", "protocol-version", "6", "--from-height", from));
      assert.match((await run(office, `${PAYMENT} --yes`)).error, "TRANSACTION_NEEDS_RULES");
    });
});

test.run();
