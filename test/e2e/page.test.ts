/** Two installers set up two gateways in a real browser, with simulated meters, real keys and a real founding. */

import { randomBytes } from "node:crypto";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { systemClock } from "../../agent/adapters/clock/systemClock.ts";
import { nodeVerifier } from "../../agent/adapters/signer/nodeVerifier.ts";
import { secretsOfWords } from "../../agent/app/admin/spareKey.ts";
import { runFounding } from "../../agent/app/founding/runFounding.ts";
import { ownClaimCode } from "../../agent/config/stored/claimCodeFile.ts";
import { readPendingTransactions } from "../../agent/config/stored/pendingTransactions.ts";
import { toHex } from "../../agent/core/bytes.ts";
import { showShortCode } from "../../agent/core/membership/shortCode.ts";
import { publicKeyOf } from "../../agent/core/signature.ts";
import { scanLine } from "../../drivers/commissioning/scan.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { modbusServer, withServer } from "../support/base/loopbackServer.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { saveAdminKey } from "../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../support/browser/spareKey.ts";
import { type HouseholdLine, readMeters, startHouseholdLine } from "../support/devices/householdLine.ts";
import { solarEdge } from "../support/devices/sunspecDevice.ts";
import { EMPTY_NETWORK } from "../support/fakes/fakeBench.ts";
import { REAL_DISK } from "../support/storage/realDisk.ts";
import { streetAt } from "../support/storage/streetAt.ts";
import { Board, optionsOf, SEALED_KEYS } from "../support/web/foundingStreet.ts";
import { withPage } from "../support/web/pageWorld.ts";

const { verify } = nodeVerifier();
const PASSPHRASE = "teapot violin harbour moss";
const PRICES = { minute: 0, trade: 200_000n, supplierSells: 320_000n, supplierBuys: 80_000n };
const PHONE = { width: 390, height: 844 };

/** One home while its setup wizard is running. */
type Home = {
  readonly url: string;
  readonly directory: string;
  readonly code: string;
  readonly line: HouseholdLine;
};

const test = suite("the setup wizard in a browser");

test("two homes with meters found a street, with no browser error and no request to another host", () =>
  withTemporaryDirectory(async (root) => {
    const board = new Board();
    const browser = await Chromium.start();
    try {
      await withHome(root, "a", board, (one) =>
        withHome(root, "b", board, async (other) => {
          const tabs = [await setUp(browser, one, "Haus 5"), await setUp(browser, other, "Haus 7")] as const;
          const spare = publicKeyOf(secretsOfWords(await foundStreet(...tabs)).ledger);
          const waiting = await readPendingTransactions(one.directory);
          assert.equal(
            waiting.map(({ read }) => toHex(read.value.transaction.content.deed.successor)),
            [spare, spare].map(toHex),
          );
          for (const { directory } of [one, other]) {
            const { roster, genesis } = await streetAt(directory);
            const { currency, supplierPaidBy, week } = genesis.policies[0]?.policy.tariff ?? {};
            assert.equal([currency, supplierPaidBy, week], ["EUR", "street", [PRICES]]);
            assert.is(genesis.policies[0]?.policy.keepDays, 60);
            assert.equal(genesis.records, { keepers: null, copies: 3, inquiryDays: 0 });
            assert.equal(roster.members.map(({ name }) => name).sort(), ["haus-5", "haus-7"]);
          }
          const renewed = (await readFile(join(other.directory, "claim-code"), "utf8")).trim();
          assert.is.not(renewed, other.code);
          await tabs[1].sees(`New setup code: ${renewed}`);
          for (const [tab, { url }] of [[tabs[0], one] as const, [tabs[1], other] as const])
            assert.equal([tab.faults, [...tab.requested]], [[], [url]]);
        }),
      );
    } finally {
      await browser.close();
    }
  }));

test("an inverter and the meter behind it become generation and grid at one address", () =>
  withTemporaryDirectory(async (root) => {
    const browser = await Chromium.start();
    const enrol = async ({ url, code, directory }: Home) => {
      const tab = await browser.open(`${url}/#code=${code}`, PHONE);
      await tab.sees("2 meters found");
      await tab.sees("Direction OK: the meter shows generation.");
      await tab.fill("Name of this home", "Haus 9");
      await tab.choose("Main fuse", "3 × 25 A");
      await tab.press("Save and continue");
      await tab.sees("Join or create a street");
      const config = await readFile(join(directory, "edso.yaml"), "utf8");
      const written = [...config.matchAll(/^[ -]+(?:role|definition|unitId): "?([\w-]+)/gm)].map(
        ([, value]) => value,
      );
      assert.is(written.join(" "), "generation solaredge-inverter 1 grid solaredge-meter 1");
    };
    const inverter = modbusServer((read, unitId) => (unitId === 1 ? solarEdge().read(read) : "silence"));
    await withServer(inverter, (address) =>
      withHome(root, "a", new Board(), enrol, `tcp://${address}`),
    ).finally(() => browser.close());
  }));

test.run();

/** The setup code is part of the link, as in the QR code, and must not remain in the address bar. */
async function setUp(browser: Chromium, { url, code, line }: Home, name: string): Promise<Tab> {
  const tab = await browser.open(`${url}/#code=${code}`, PHONE);
  await tab.sees("2 meters found");
  assert.is(await tab.evaluate("location.href"), `${url}/`);
  await tab.sees("Direction OK: the meter shows generation.");
  await tab.sees("turn on a kettle");
  line.turnKettle("on");
  await tab.sees("Direction OK: the load rose by 2.00 kW.");
  await tab.fill("Name of this home", name);
  await tab.choose("Main fuse", "3 × 25 A");
  await tab.press("Save and continue");
  await tab.sees("Join or create a street");
  return tab;
}

/** Returns the words of the spare key, which stay valid although the first attempt is refused. */
async function foundStreet(founder: Tab, neighbour: Tab): Promise<string> {
  await neighbour.press("Join a street on this network");
  await neighbour.sees("This home’s setup code");
  const code = await neighbour.evaluate("document.querySelector('.display').textContent");
  await founder.press("Create a street");
  await founder.press("Yes, grid-connected");
  await founder.fill("Name of the street", "Lindenstraße");
  await founder.press("Store detailed consumption");
  await founder.choose("Should the street store detailed consumption?", "30");
  await founder.sees("can read the last 30 days of any home");
  await founder.press("Continue");
  await founder.sees("Enter all 66 characters");
  await founder.choose("Should the street store detailed consumption?", "Yes, encrypted");
  await founder.press("Continue");
  await founder.fill("Setup code of haus-7", code);
  await founder.press("Add");
  await neighbour.sees("haus-5 has added this home");
  await founder.press("Continue with 2 homes");
  await founder.choose("Currency", "EUR");
  await founder.fill("Supplier’s price", "32");
  await founder.fill("Feed-in tariff", "0,08");
  await founder.press("Continue");
  await founder.sees("Select one of the answers.");
  await founder.does("One joint connection", "Continue");
  await founder.sees("For 32 cents, enter 0.32.");
  assert.is(await founder.evaluate("document.activeElement.id"), "supplierSells");
  // Chromium logs every refused request.
  assert.match(founder.faults.pop() ?? "", "status of 409");
  await founder.fill("Supplier’s price", "32 ct");
  await founder.press("Continue");
  await founder.sees("€0.20/kWh");
  await founder.sees("your balance for 60 days.");
  await founder.fill("Passphrase", PASSPHRASE);
  await founder.fill("Confirm passphrase", PASSPHRASE);
  await founder.press("Create the street");
  const words = await keepSpareWords(founder);
  await founder.sees("in their setup wizard, then try again: haus-7.");
  assert.match(founder.faults.pop() ?? "", "status of 409");
  await neighbour.sees("Up to 3 neighbours keep copies");
  assert.not.match(await neighbour.evaluate("document.body.innerText"), /Regulator|load profile/);
  await neighbour.press("Accept for this home");
  await neighbour.sees("Accepted.");
  await founder.press("Create the street");
  await founder.sees("Save the admin key now");
  // A user who reloads the page or loses the phone still gets the key.
  await founder.page.reload();
  await withTemporaryDirectory((phone) => saveAdminKey(founder, phone));
  // The typed name reaches the neighbour through the agents, which do not run here.
  for (const [tab, name] of [
    [founder, "Lindenstraße"],
    [neighbour, "lindenstrasse"],
  ] as const) {
    await tab.sees("Setup is complete");
    await tab.sees(name);
  }
  return words;
}

async function withHome(
  root: string,
  name: string,
  board: Board,
  act: (home: Home) => Promise<void>,
  otherLine?: string,
): Promise<void> {
  const directory = join(root, name);
  await mkdir(directory);
  const line = await startHouseholdLine();
  const [port = 0] = await freePorts(1);
  const clock = systemClock({ trust: "assume" });
  const { founding, handle, outstanding, stop } = runFounding({
    ...optionsOf(directory, board),
    ...SEALED_KEYS,
    clock,
    port,
  });
  const claimCode = () => ownClaimCode(directory, () => Uint8Array.from(randomBytes(5)));
  const { definitions, ...tools } = { definitions: line.definitions, scan: scanLine, read: readMeters };
  const modules = {
    founding,
    outstanding,
    claimCode,
    street: handle,
    gateway: { ...REAL_DISK, verify },
    definitions: { definitions: definitions.map(({ id }) => id) },
    bench: { ...tools, definitions, network: EMPTY_NETWORK, ports: async () => [otherLine ?? line.path] },
  };
  const place = { kind: "own", port, address: "127.0.0.1" } as const;
  try {
    await withPage({ ...modules, directory, options: { place } }, async ({ url }) =>
      act({ url, directory, line, code: showShortCode(await claimCode()) }),
    );
  } finally {
    await stop();
    await line.stop();
  }
}
