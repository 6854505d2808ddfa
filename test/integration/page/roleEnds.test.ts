/**
 * Goes through every route in every role, before and after that role has ended, on a real street and a real site. It
 * searches each answer for a neighbour's reading, register, balance, payment, name and IBAN.
 * A new route fails until it is in `roles/admitted.ts`.
 */

import { randomBytes } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { socketUpdater } from "../../../agent/adapters/systemd/socketUpdater.ts";
import { RequestedUpdates } from "../../../agent/app/update/requestedUpdates.ts";
import { OWNER_DIRECTORY, OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { readTenants } from "../../../agent/config/stored/tenantsFile.ts";
import { encode } from "../../../agent/core/codec.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { type BilledStreet, hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { type Desk, withTreasurers } from "../../support/accounts/treasurers.ts";
import { Browser, PASSWORD } from "../../support/web/accessWorld.ts";
import { allRoutes } from "../../support/web/allRoutes.ts";
import { OWN_CODE, type PageOverrides } from "../../support/web/pageWorld.ts";
import { withGatewayPage } from "../../support/web/recoveryWorld.ts";
import { admittedTo, KNOWN_ROUTES, type Role } from "./roles/admitted.ts";
import { type Examples, type Planted, type Tour, tour } from "./roles/tour.ts";

const NAME = "Zacharias Plantedname";
const IBAN = "AT611904300234573201";
const HOUR = hourAt("2026-03-30 22:00");
/** In that hour dep3 supplies every home, so dep5's reading is also a trade between two neighbours. */
const PLANTED_WH = 7_919;
const FLOWS = { [`dep5 ${HOUR}`]: [0, PLANTED_WH], [`dep3 ${HOUR}`]: [10_900, 0] } as const;
/** The two days of trading change only the last two digits of this many euros. */
const CREDIT = { kind: "issue", to: memberIdOfKey("dep5"), amount: microCoins(6_543_250_000_000n) } as const;
/** In micro-coins. No other amount has these digits. */
const PAID = 23_456_789n;
const SMALL_FLOWS = Object.fromEntries([1, 2, 4, 6].map((home) => [`dep${home} ${HOUR}`, [0, 300] as const]));
const PLAN = { planted: { ...FLOWS, ...SMALL_FLOWS }, transactions: { "2026-03-31 12:00": CREDIT } };

/** A gateway with its planted facts, and the requests that would show them. */
type Gateway = {
  readonly directory: string;
  readonly page: PageOverrides;
  readonly planted: Planted;
  readonly examples: Examples;
};

/** One way to use a gateway. */
type Visit = {
  /** Whose guards it passes, before and after the end. */
  readonly role: Role;
  readonly roleAfter?: Role;
  /** The only routes that may show a planted fact, and that must show it, before and after the end. */
  readonly sees?: Tour["found"];
  readonly seesAfter?: Tour["found"];
  /** Signs in, and returns any further headers. */
  begin(browser: Browser, url: string, files: OwnerFiles): Promise<Record<string, string> | unknown>;
  end(browser: Browser, url: string, files: OwnerFiles): Promise<unknown>;
};

/** Returns the forms of a reading in a block: its signature, its last register, and any numbers that stand for it. */
function plantedIn(block: Uint8Array, member: string, interval: number, ...numbers: number[]): Planted {
  const { readings } = readBlock(block).value.body.intervals.find((one) => one.interval === interval);
  const { reading, signature } = readings.find((one) => one.reading.member === member);
  const register = reading.content.meters.at(-1).end[0];
  assert.ok(register > 2 ** 16, "a shorter number would occur by chance");
  return {
    reading: [signature, encode(register), new RegExp(`[:,[]-?(${[register, ...numbers].join("|")})[,\\]}]`)],
    balance: [/(?<!\w)6[.,]?543[.,]?2\d\d/],
    payment: [encode(PAID), /(?<!\d)23[.,]?456789(?!\d)/],
    name: [/Plantedname/],
    iban: [new RegExp(IBAN.replace(/.{4}/g, "$& ?"))],
  };
}

async function claim(browser: Browser, url: string, files: OwnerFiles): Promise<void> {
  const secrets = { code: await files.newCode(), password: PASSWORD };
  assert.is(await browser.send(url, "owner/claim", secrets, { isOpen: false }), null);
}

function keyVisit(role: "light" | "device" | "home" | "look" | "change", sees?: Tour["found"]): Visit {
  return {
    role,
    sees,
    begin: async (_, __, files) => {
      const key = await files.newKey("program", role === "device" ? { device: "heater" } : role);
      return { authorization: `Bearer ${key}` };
    },
    end: async (_, url, files) => {
      const owner = new Browser();
      await claim(owner, url, files);
      await owner.ask(url, "owner/keys/remove", { name: "program" });
    },
  };
}

const STRANGER: Visit = { role: "stranger", begin: async () => {}, end: async () => {} };
const GUEST: Visit = {
  role: "viewer",
  begin: (_, __, files) => files.choose({ isOpen: true }),
  end: (_, __, files) => files.choose({ isOpen: false }),
};
const INSTALLER: Visit = {
  role: "setup",
  begin: (browser, url) => browser.send(url, "session", { code: OWN_CODE }),
  end: (_, url, files) => claim(new Browser(), url, files),
};
/** The cookie that is sent afterwards is the one from before the sign-out. */
const OWNER: Visit = {
  role: "owner",
  begin: claim,
  end: (browser, url) => browser.ask(url, "owner/sign-out", {}),
};

/** Runs a visit on a web UI of its own, and returns what differs from the expected. */
async function faultsOf(name: string, visit: Visit, gateway: Gateway, hasFlats = false): Promise<string[]> {
  const { directory, page } = gateway;
  const files = new OwnerFiles(directory, randomBytes);
  const updates = new RequestedUpdates(socketUpdater(directory), "0.0.0");
  const faults: string[] = [];
  await rm(join(directory, OWNER_DIRECTORY), { recursive: true, force: true });

  await withGatewayPage(directory, { ...page, updates }, async ({ url }) => {
    assert.equal(await allRoutes(url), KNOWN_ROUTES, "every route needs a row in roles/admitted.ts");
    const browser = new Browser();
    const further = await visit.begin(browser, url, files);
    const headers = { ...browser.headers(url), ...(further as object) };

    const before = await tour(url, headers, { ...gateway, signsOut: false });
    await visit.end(browser, url, files);
    const after = await tour(url, headers, { ...gateway, signsOut: true });

    // A site refuses more than a street, and an owner may be refused what belonged to its former role.
    const mayBeRefused = hasFlats || visit.roleAfter !== undefined;
    faults.push(
      ...differences(`${name}:`, before, visit.role, visit.sees ?? {}, hasFlats),
      ...differences(
        `${name}, ended:`,
        after,
        visit.roleAfter ?? "stranger",
        visit.seesAfter ?? {},
        mayBeRefused,
      ),
    );
  });
  return faults;
}

function differences(who: string, seen: Tour, role: Role, sees: Tour["found"], mayBeRefused: boolean) {
  const only = (these: readonly string[] = [], those: readonly string[] = []) =>
    these.filter((route) => !those.includes(route) && !route.endsWith("/sign-out"));
  return [
    ...only(seen.admitted, admittedTo(role)).map((route) => `${who} ${route} is open`),
    ...(mayBeRefused
      ? []
      : only(admittedTo(role), seen.admitted).map((route) => `${who} ${route} is closed`)),
    ...(["reading", "balance", "payment", "name", "iban"] as const).flatMap((fact) => [
      ...only(seen.found[fact], sees[fact]).map((route) => `${who} ${route} shows the ${fact}`),
      ...only(sees[fact], seen.found[fact]).map((route) => `${who} ${route} lacks the ${fact}`),
    ]),
  ];
}

/** Returns a gateway of the street, with requests for the planted hour and for dep5's account. */
async function gatewayOf({ data, nowMs, ok }: Desk, { street }: BilledStreet): Promise<Gateway> {
  const { lines } = (await ok(`statement --json --from ${HOUR} --to ${HOUR + 1}`)).json();
  const { block } = street.gateway("dep1").storeDisk.blocks[0]!;
  return {
    directory: data,
    page: { nowMs },
    planted: plantedIn(block, memberIdOfKey("dep5"), HOUR, PLANTED_WH),
    examples: {
      parameters: { account: "0005", name: "dep5", reference: lines[0].reference },
      query: `from=${HOUR}&to=${HOUR + 1}&edges=${HOUR},${HOUR + 1}&date=2026-03-30&number=5&timeZone=UTC`,
      queries: { "GET /api/v1/blocks": "from=1&to=2" },
      bodies: {
        "POST /page/v1/accounts/items": { account: "0005" },
        "POST /page/v1/accounts/history": { count: 50 },
        "POST /page/v1/accounts/bank-rows": { count: 50, isAll: true },
        "POST /page/v1/accounts/download": {
          kind: "bookkeeping",
          days: { from: "2026-03-30", to: "2026-04-01" },
        },
        "POST /page/v1/accounts/review": {
          kind: "bills",
          days: { from: "2026-03-31", to: "2026-04-01" },
          corrects: false,
        },
      },
    },
  };
}

test("in a street, each role sees only its share of a neighbour's data, and none of it after its end", () =>
  withTreasurers(PLAN, async (deskOf, street) => {
    const treasurer = await deskOf("dep2");
    const successor = await deskOf("dep3");
    const member = await deskOf("dep4");
    await treasurer.edso(["street", "recipient", "0005", "--name", NAME]);
    await treasurer.ok(`sepa details 0005 --iban ${IBAN} --mandate-id M-1 --mandate-date 2025-01-01`);
    await treasurer.bill(30);
    await treasurer.ok("admin payment --account dep5 --paid-in 23.456789 as grid-admin");
    await street.nextBlock();

    const signed = async (line: string) => {
      await successor.ok(`${line} as grid-admin`);
      for (let block = 0; block < 3; block += 1) await street.nextBlock();
    };
    const wholeStreet = {
      balance: ["GET /api/v1/accounts"],
      payment: ["GET /api/v1/changes"],
      reading: [
        "GET /api/v1/blocks",
        "GET /api/v1/blocks/{height}",
        "GET /api/v1/household/street",
        "GET /api/v1/intervals/{height}",
      ],
    };
    const accounts = (...names: string[]) => names.map((name) => `POST /page/v1/accounts/${name}`);
    const forBills = {
      balance: ["GET /page/v1/admin/moves/:account", ...accounts("items", "review", "state")],
      name: accounts("download", "history", "items", "review", "state"),
      iban: accounts("history", "state"),
      payment: ["GET /page/v1/changes"],
    };

    // The treasurer's gateway has all the facts, so every role is tried there.
    const visits: Readonly<Record<string, Visit>> = {
      stranger: STRANGER,
      guest: GUEST,
      "light node": keyVisit("light"),
      device: keyVisit("device"),
      "key for the home": keyVisit("home"),
      "key for the street": keyVisit("look", wholeStreet),
      "key that makes changes": keyVisit("change", wholeStreet),
      installer: INSTALLER,
      owner: { ...OWNER, sees: forBills },
      treasurer: {
        ...OWNER,
        sees: forBills,
        // The list of what was signed on this gateway has a payment for as long as the ledger has its block.
        seesAfter: { payment: forBills.payment },
        roleAfter: "owner",
        end: () => signed("street treasurer take-over"),
      },
    };
    const faults: string[] = [];
    const gateway = await gatewayOf(treasurer, street);
    for (const [name, visit] of Object.entries(visits))
      faults.push(...(await faultsOf(name, visit, gateway)));

    const moveOut: Visit = { ...OWNER, roleAfter: "owner", end: () => signed("admin revoke dep4") };
    faults.push(...(await faultsOf("member", moveOut, await gatewayOf(member, street))));
    assert.equal(faults, []);
  }));

test("on a site, only the manager sees a flat's data, and a tenant's access ends with its code", () =>
  withBilledHouse(async ({ directory, past, ok, until }) => {
    await ok(["site", "tenant", "2", "--name", NAME]);
    await ok(`sepa details 2 --iban ${IBAN} --mandate-id M-1 --mandate-date 2025-03-01`);
    await until("2025-03-29 02:00");
    await ok(`bill 2 --from 2025-03-29 --to 2025-03-29T01:00 --out ${join(directory, "out")}`);

    const { height: at, block } = (await past.ledger.block(past.state.height))!;
    const from = readBlock(block).value.header.to;
    const point = meteringPointIdOf("flat-2");
    const site = {
      ledger: past.ledger,
      disconnections: async () => [],
      street: async () => past.modules.context,
      genesisFile: () => readFile(join(directory, "genesis.cbor")),
    };
    const gatewayFor = (account: string): Gateway => ({
      directory,
      page: { site },
      planted: plantedIn(block, point, from),
      examples: {
        parameters: { account },
        query: `period=2025-03&date=2025-03-29&number=1&point=${point}&height=${at}&from=${from}`,
        queries: {},
        bodies: {},
      },
    });

    const tenant: Visit = {
      role: "tenant",
      begin: async (browser, url) => {
        const password = (await readTenants(directory))["0001"].code;
        assert.is(await browser.send(url, "site/sign-in", { password }, { account: "1" }), null);
      },
      end: () => ok("site tenant 1 --new-code"),
    };
    const state = "POST /page/v1/accounts/state";
    const pages = (...ends: string[]) => ends.map((end) => `GET /page/v1/site/accounts${end}`);
    const manager: Visit = {
      ...OWNER,
      sees: {
        reading: pages("/:account", "/:account/proof"),
        name: [state, ...pages("", "/:account", "/:account/bill")],
        iban: [state],
      },
    };
    assert.equal(
      [
        ...(await faultsOf("tenant", tenant, gatewayFor("1"), true)),
        ...(await faultsOf("tenant at another account", tenant, gatewayFor("2"), true)),
        ...(await faultsOf("guest", GUEST, gatewayFor("2"), true)),
        ...(await faultsOf("key for the home", keyVisit("home"), gatewayFor("2"), true)),
        ...(await faultsOf("manager", manager, gatewayFor("2"), true)),
      ],
      [],
    );
  }));

test.run();
