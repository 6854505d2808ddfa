/** The command and the routes that change a street's link to a region, against real agents on a fake clock. */

import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { RegionIdentity } from "../../../agent/api/regionIdentity.ts";
import { listAudit } from "../../../agent/app/access/audit.ts";
import { typedAddress } from "../../../agent/app/region/typedAddress.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { regionLinkOf } from "../../../agent/core/ledger/state/regionState.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import type { PageModules } from "../../../agent/web/pageModules.ts";
import { REGION_IDENTITY } from "../../rigs/administration/connection.ts";
import { AdminGateway } from "../../rigs/administration/gateway.ts";
import { enrolmentNamed, identityNamed, writeHome } from "../../rigs/administration/homes.ts";
import { managerOf } from "../../support/accounts/accountsManager.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { CliRun } from "../../support/commands/cliWorld.ts";
import { createCertificate } from "../../support/region/serviceProcess.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";

const URL = "https://region.test";
const API = "/page/v1/admin/region";
const CONNECT = { kind: "connect", url: URL, caPem: null, delegate: true };

const codeOf = (run: CliRun) => (run.exit === 0 ? "signed" : run.errorJson().code);

/** Runs a street of one gateway. Its Regulator is `regulator`, which names a key. */
function withStreet(
  { regulator = "grid-admin", rules = NEWEST_PROTOCOL_VERSION },
  use: (street: Awaited<ReturnType<typeof startStreet>>) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (root) => {
    const street = await startStreet(root, regulator, rules);
    await use(street).finally(() => street.gateway.stop().then(() => street.memory.stop()));
  });
}

async function startStreet(root: string, regulator: string, rules: number) {
  const memory = new MemoryStreet({
    gateways: 1,
    rules,
    enrolment: (name: string) => enrolmentNamed(name),
    amendGenesis: () => ({ regulatorKey: identityNamed(regulator).publicKey }),
  });
  const gateway = new AdminGateway(memory, root, "dep1");
  await writeHome(root, "dep1");
  await writeFile(join(gateway.directory, "genesis.cbor"), encodeGenesis(memory.genesis));
  const agent = await memory.restart("dep1");
  await gateway.start(agent);
  await memory.pass(3, {});
  const service: { identity: RegionIdentity } = { identity: REGION_IDENTITY };
  const sign = (line: string) =>
    gateway.sign(`street region ${line}`, {
      askRegion: async () => service.identity,
      loadIdentity: async (path) => identityNamed(path === "keys" ? "grid-admin" : path),
    });
  const linkAfterBlock = async () => {
    await memory.pass(2, {});
    return regionLinkOf(agent.ledger.state);
  };
  return { root, memory, gateway, service, sign, linkAfterBlock };
}

type Street = Awaited<ReturnType<typeof startStreet>>;

function withOwner(
  { memory, gateway: { api, directory }, service }: Street,
  use: (post: (route: string, body: object) => Promise<Record<string, string>>) => Promise<void>,
): Promise<void> {
  const street = async () => memory.context;
  const modules = {
    household: householdIn(directory, { street }),
    site: { street } as PageModules["site"],
    prices: { agent: () => api, street, openAdmin: async () => identityNamed("grid-admin") },
    outbound: async () => service.identity,
  };
  return withPage({ directory, ...modules }, async (page) => {
    const { secretFor } = await managerOf(page);
    await use(async (route, { boundTo, ...body }: { boundTo?: string }) => {
      const secret = boundTo && { passphrase: secretFor(boundTo) };
      return (await page.ask(`${API}/${route}`, { ...body, ...secret })).body;
    });
  });
}

test("the command connects, and takes each right back without asking the service", () =>
  withStreet({}, async ({ gateway, service, sign, linkAfterBlock }) => {
    for (const step of ["end-delegation", "disconnect", "allow"])
      assert.is(codeOf(await sign(step)), "CONNECT_UNCHANGED", step);
    assert.is(codeOf(await sign("connect http://region.test")), "CONNECT_URL");
    service.identity = { ...REGION_IDENTITY, gridAdminKey: null, regulatorKey: null };
    assert.is(codeOf(await sign(`connect ${URL}`)), "CONNECT_NO_KEYS");
    service.identity = REGION_IDENTITY;
    assert.match(JSON.stringify((await sign(`connect ${URL}/`)).json().shown), "set the first ones");
    assert.is(codeOf(await sign(`connect ${URL}`)), "CONNECT_UNCHANGED");
    const { link, waiting } = (await gateway.edso("street region show")).json();
    assert.equal([link, (waiting as { url: string }).url], [{ kind: "none" }, URL]);
    const connected = await linkAfterBlock();
    const delegates = connected?.kind === "connected" ? connected.delegates : null;
    assert.equal(
      [toHex(delegates!.gridAdminKey), toHex(delegates!.regulatorKey)],
      [REGION_IDENTITY.gridAdminKey, REGION_IDENTITY.regulatorKey],
    );

    const offline = async (step: string) => codeOf(await gateway.sign(`street region ${step}`));
    assert.is(await offline("allow"), "CONNECT_UNCHANGED");
    assert.is(await offline("end-delegation"), "signed");
    assert.equal(await linkAfterBlock(), { kind: "connected", url: URL, caPem: null, delegates: null });
    assert.equal([await offline("forbid"), await offline("disconnect")], ["signed", "CONNECT_UNCHANGED"]);
    assert.equal(await linkAfterBlock(), { kind: "forbidden" });
    assert.equal([await offline("allow"), await linkAfterBlock()], ["signed", null]);
    assert.equal(
      (await listAudit(gateway.directory)).map(({ action, subject = "" }) => `${action} ${subject}`),
      [
        "uploads-allowed ",
        "uploads-forbidden region.test",
        "delegation-ended region.test",
        "region-delegated region.test",
      ],
    );
  }));

test("the web UI signs only the keys that its review has shown", () =>
  withStreet({}, (street) =>
    withOwner(street, async (post) => {
      const { hash = "" } = await post("review", CONNECT);
      const sign = async (more: object) =>
        (await post("sign", { change: CONNECT, hash, boundTo: hash, sealedKey: "AAAA", ...more })).code;
      // The first digits, which the review shows, stay the same.
      const last = REGION_IDENTITY.regulatorKey?.endsWith("0") ? "1" : "0";
      street.service.identity = {
        ...REGION_IDENTITY,
        regulatorKey: REGION_IDENTITY.regulatorKey!.slice(0, -1) + last,
      };
      assert.is(await sign({}), "PAGE_REVIEW_OUTDATED");
      street.service.identity = REGION_IDENTITY;
      assert.is(await sign({ change: { kind: "forbid" } }), "PAGE_REVIEW_OUTDATED");
      assert.is(await sign({ boundTo: "another review" }), "PAGE_REVIEW_OUTDATED");
      // This gateway does not store the admin key, so the password is not enough.
      assert.is(await sign({ sealedKey: undefined }), "PAGE_BAD_REQUEST");
      assert.is(await street.linkAfterBlock(), null);
      assert.is(await sign({}), undefined);
      assert.is((await street.linkAfterBlock())?.kind, "connected");
    }),
  ));

test("a separate Regulator has to sign a delegation, but not a connection without one", () =>
  withStreet({ regulator: "regulator" }, async (street) => {
    await withOwner(street, async (post) => {
      assert.is((await post("review", CONNECT)).code, "CONNECT_NEEDS_REGULATOR");
      assert.is((await post("review", { ...CONNECT, delegate: false })).code, undefined);
    });
    assert.is(codeOf(await street.sign(`connect ${URL}`)), "CLI_USAGE");
    assert.is(codeOf(await street.sign(`connect ${URL} --keys regulator`)), "signed");
    const link = await street.linkAfterBlock();
    assert.ok(link?.kind === "connected" && link.delegates !== null);
  }));

test("an older street is told to upgrade, and can still write its file for the region", () =>
  withStreet({ rules: SINCE.regionLink - 1 }, async ({ root, gateway, sign }) => {
    for (const line of [`connect ${URL}`, "forbid"])
      assert.is(codeOf(await sign(line)), "CONNECT_NEEDS_UPGRADE");
    assert.is((await gateway.edso("street region show")).json().isSupported, false);
    await gateway.edso(`street region genesis --out ${root}/street.cbor`);
    assert.ok(existsSync(`${root}/street.cbor`));
  }));

if (hasPrograms("the CA file of a link", "openssl"))
  test("only the certificates of a CA file reach the ledger", () =>
    withTemporaryDirectory(async (directory) => {
      createCertificate(`${directory}/cert`, `${directory}/key`);
      const [cert = "", key] = await Promise.all(
        ["cert", "key"].map((name) => readFile(`${directory}/${name}`, "utf8")),
      );
      const taken = async (caPem: string, url = URL) => typedAddress({ url, caPem }).caPem;
      assert.is(await taken(`Ausgestellt für Müller\r\n${cert.replaceAll("\n", "\r\n")}`), cert);
      for (const text of [cert + key, "", cert.replace(/\n.{8}/, "\n"), cert.repeat(10)])
        await failsWith(() => taken(text), "CONNECT_CA_FILE");
      await failsWith(() => taken(cert, "http://localhost"), "CONNECT_URL");
    }));

test.run();
