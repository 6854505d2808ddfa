/** `edso admin upgrade` against a street of real agents. */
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

test.run();
