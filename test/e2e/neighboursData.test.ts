/**
 * Plants a neighbour's data in a street of real gateways, and searches for it after the retention: in every route for
 * every role, and in every file, of a gateway that stays and of a former treasurer's that has moved out. A new route
 * fails until it is in `roles/admitted.ts`, and a new file until it is in `FILES`.
 */

import { readdirSync, readFileSync } from "node:fs";
import { cp, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { existingStore } from "../../agent/adapters/store/existingStore.ts";
import { encode } from "../../agent/core/codec.ts";
import { readBlock } from "../../agent/core/ledger/blocks/block.ts";
import { DAY_MS } from "../../agent/core/units.ts";
import { admittedTo, KNOWN_ROUTES, ROLES } from "../integration/page/roles/admitted.ts";
import { headersOf } from "../integration/page/roles/signIn.ts";
import { factsIn, type Planted, tour } from "../integration/page/roles/tour.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { agentAt } from "../support/processes/nextBlock.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";
import { allRoutes } from "../support/web/allRoutes.ts";
import { withGatewayPage } from "../support/web/recoveryWorld.ts";

const SUCCESSOR = "oak-1";
const NEIGHBOUR = "oak-2";
const STAYS = "oak-3";
const LEAVES = "oak-4";
const HOMES = [SUCCESSOR, NEIGHBOUR, STAYS, LEAVES];
const IBAN = "AT611904300234573201";
const KEEP_DAYS = 60;

const plain = (bytes: Buffer) => bytes;
/** Every file that these gateways may have after the retention, with the way to unpack it. */
const FILES: readonly [RegExp, (bytes: Buffer) => Buffer][] = [
  [/^(edso\.yaml|genesis\.cbor|enrolment\.cbor|keys\/.+|owner\/.+|directory\.(key|sealed)|clock-.+)$/, plain],
  [/^(claim-code|edso\.schema\.json|page\.json|ledger\.opening)$/, plain],
  [/^(votes|outbox|transactions)\.journal$/, plain],
  [/^(addresses|baselines|changes)\.cbor$/, plain],
  [/^(counter-checks|meter-records|meter-series|notified)\.json$/, plain],
  [/^(frames|profile|own-bills)\/.+$/, plain],
  // The copy is encrypted for the GridAdmin.
  [/^accounts-copy\/[0-9a-f]{64}$/, plain],
  // Only its household's backup code opens the copy of a backup.
  [/^(copies\/(own|meter1\w+)\/([0-9a-f]{64}|index|manifest|holders)|backup-lineage\.cbor)$/, plain],
  // The database's content is also read through the store.
  [/^ledger\/.+$/, plain],
  [/^statements\/.+\.cbor\.gz$/, gunzipSync],
  [/^totals\/.+\.household-[\w-]+$/, (bytes) => gunzipSync(bytes.subarray(32))],
];

/** A gateway that stays keeps its newest block and state, so that the street can resume. Only these show them. */
const SHOWS_NEWEST =
  /^(the ledger|ledger\/.+|votes\.journal|(look|change) GET \/api\/v1\/(accounts|blocks|(blocks|intervals|states)\/\{height\}))$/;

test("after the retention, no route and no file has a neighbour's data, except the newest block of a member", () =>
  withSteppedStreet(async (street) => {
    const balances = await runStreet(street);
    const { height } = (await agentAt(street.path(STAYS)).status()).ledger;
    const { self } = await agentAt(street.path(NEIGHBOUR)).treasurer();
    for (const name of HOMES) await street.end(name);
    const { all, older } = await plantedIn(street, self, balances);

    // Each fact is found where it belongs, so the search can find it.
    const found = (name: string) => searchFiles(street.path(name), all).then((hits) => factsOf(hits.found));
    assert.equal(await found(STAYS), ["balance", "payment", "reading", "register"]);
    assert.equal(await found(SUCCESSOR), ["balance", "iban", "name", "payment", "reading", "register"]);

    await street.clock.stepTo(street.clock.nowMs() + (KEEP_DAYS + 1) * DAY_MS);
    await Promise.all([STAYS, LEAVES].map((name) => untilPruned(street, name)));

    const faults: string[] = [];
    for (const name of [STAYS, LEAVES]) {
      const routes = await searchRoutes(street, name, height, { ...all, ...older });
      await street.end(name);
      const files = await searchFiles(street.path(name), { ...all, ...older });

      faults.push(...files.unknown.map((path) => `${name}: ${path} is not a known file`));
      for (const [place, fact] of [...routes, ...files.found]) {
        const isExcepted = name === STAYS && SHOWS_NEWEST.test(place) && !(fact in older);
        if (!isExcepted) faults.push(`${name}: ${place} has the ${fact}`);
      }
    }
    assert.equal(faults, []);
  }));

/** Runs the street past a midnight, with bills, a handover and a move. Returns the neighbour's balances. */
async function runStreet(street: SteppedStreet): Promise<readonly bigint[]> {
  await street.clock.stepTo(street.clock.nowMs() + 15 * 3_600_000);
  for (const name of HOMES) await street.enrol(name);
  await street.found(HOMES, { keepDays: KEEP_DAYS });
  await Promise.all(HOMES.map((name) => street.start(name)));

  const balances = new Set<bigint>();
  const nextBlock = async () => {
    await street.nextBlock();
    const { accounts } = await agentAt(street.path(STAYS)).accounts();
    const balance = BigInt(accounts.find(({ name }) => name === NEIGHBOUR)?.balance ?? 0);
    // A smaller number would occur by chance.
    if (balance > 10n ** 9n) balances.add(balance);
  };
  const signed = async (line: string, name: string) => {
    await street.run(`${line} --admin-keys ~/admin --yes --data ~/${name}`);
    await nextBlock();
  };

  const last = await street.stepUntil(LEAVES, async (agent) => {
    const { accounts } = await agent.accounts();
    const haveUsed = HOMES.every((home) =>
      accounts.some((one) => one.name === home && Number(one.balance) < 0),
    );
    return haveUsed && (await agent.status()).ledger.lastInterval;
  });
  await writeFile(street.path(LEAVES, "bill.yaml"), "issuer: Oak Road\ncurrency: EUR\ntimeZone: UTC\n");
  const to = new Date((last + 1) * QUARTER_MS).toISOString().replace(".000", "");
  for (const line of [
    "street recipient 0002 --name Plantedname",
    `sepa details 0002 --iban ${IBAN}`,
    `bill --all --from 2020-01-01 --to ${to} --out ~/bills --yes`,
  ])
    await street.run(`${line} --data ~/${LEAVES}`);
  await signed(`admin issue --to ${NEIGHBOUR} --amount 6543`, SUCCESSOR);
  await signed(`admin payment --account ${NEIGHBOUR} --paid-in 321.94 --reason Plantedtext`, LEAVES);

  await street.stepUntil(SUCCESSOR, async (agent) => {
    const { changes, names } = await agent.copyHolders();
    return changes === "recorded" && names.length > 0;
  });
  await signed("street treasurer take-over", SUCCESSOR);
  await street.stepUntil(LEAVES, async () => !readdirSync(street.path(LEAVES)).includes("accounts"));

  await signed(`admin revoke ${LEAVES}`, SUCCESSOR);
  // The gateway votes once more, before its removal is active.
  await nextBlock();
  await street.end(LEAVES);
  return [...balances];
}

/** Returns the neighbour's facts. `older` has those that are in neither the newest block nor its state. */
async function plantedIn(street: SteppedStreet, id: string, balances: readonly bigint[]) {
  const [blocks, state] = await withStore(street.path(STAYS), async (store) => {
    const head = await store.head();
    return [await store.blocks(1, head.height), head.state];
  });
  const readings = blocks
    .flatMap(({ block }) => readBlock(block).value.body.intervals.flatMap((one) => one.readings))
    .filter(({ reading }) => reading.member === id && reading.content.meters);
  const registers = readings.map(({ reading }) => reading.content.meters[0].end[0]);
  assert.ok(
    registers.every((one) => one > 2 ** 16),
    "a shorter number would occur by chance",
  );

  const values = {
    reading: readings.map(({ signature }) => signature),
    register: registers,
    balance: balances,
    payment: [321_940_000n],
  };
  const formsOf = (value) =>
    value instanceof Uint8Array ? [value] : [encode(value), new RegExp(`(?<![\\w.])-?${value}(?!\\w)`)];
  const newest = Buffer.concat([blocks.at(-1).block, state]);
  const older = {};
  for (const fact of ["reading", "register", "balance"]) {
    older[`older ${fact}`] = values[fact].filter((one) => !newest.includes(formsOf(one)[0])).flatMap(formsOf);
    assert.ok(older[`older ${fact}`].length > 0, fact);
  }

  const all = Object.fromEntries(Object.entries(values).map(([fact, list]) => [fact, list.flatMap(formsOf)]));
  all.payment.push(/(?<!\d)321[.,]94/);
  const personal = {
    name: [/Plantedname/],
    iban: [new RegExp(IBAN.replace(/.{4}/g, "$& ?"))],
    text: [/Plantedtext/],
  };
  // No exception covers the personal facts.
  return { all: { ...all, ...personal }, older: { ...older, ...personal } };
}

async function untilPruned(street: SteppedStreet, name: string): Promise<void> {
  await street.restart(name);
  await street.run(`clock confirm --time ${new Date(street.clock.nowMs()).toISOString()} --data ~/${name}`);
  // The agent measures its files after it has pruned them. The daily totals follow in the background.
  await street.until(name, async (agent) => (await agent.status()).room?.statementsBytes > 0);
  await street.until(
    name,
    async () => !readdirSync(street.path(name, "totals")).some((one) => one.includes(".accounts-")),
  );
}

/** Requests every route in every role, for the oldest and for the newest block. */
async function searchRoutes(street: SteppedStreet, name: string, height: number, planted: Planted) {
  const directory = street.path(name);
  const { lastInterval } = (await agentAt(directory).status()).ledger;
  const found: [place: string, fact: string][] = [];

  // A street has no tenants.
  for (const role of ROLES.filter((one) => one !== "tenant")) {
    await rm(join(directory, "owner"), { recursive: true, force: true });
    await withGatewayPage(directory, { nowMs: street.clock.nowMs }, async ({ url }) => {
      const routes = await allRoutes(url);
      assert.equal(
        routes.filter((route) => !KNOWN_ROUTES.includes(route)),
        [],
        "these need a row in roles/admitted.ts",
      );
      const headers = await headersOf(role, url, directory);

      for (const at of [1, height]) {
        const edges = [lastInterval - 96, lastInterval + 1];
        const examples = {
          parameters: { height: `${at}`, account: "0002", name: NEIGHBOUR },
          query: `from=${edges[0]}&to=${edges[1]}&edges=${edges}&timeZone=UTC`,
          queries: { "GET /api/v1/blocks": `from=${at}&to=${height}` },
          bodies: {
            "POST /page/v1/accounts/items": { account: "0002" },
            "POST /page/v1/accounts/history": { count: 50 },
          },
        };
        const seen = await tour(url, headers, { examples, planted, signsOut: at === height });
        const closed = admittedTo(role).filter(
          (one) => !seen.admitted.includes(one) && !one.endsWith("/sign-out"),
        );
        assert.equal(closed, [], `the role ${role} was not signed in`);
        for (const [fact, shownBy] of Object.entries(seen.found))
          found.push(...shownBy.map((route) => [`${role} ${route}`, fact]));
      }
    });
  }
  return found;
}

async function searchFiles(directory: string, planted: Planted) {
  const found: [place: string, fact: string][] = [];
  const search = (place: string, bytes: Buffer) =>
    found.push(...factsIn(bytes, planted).map((fact) => [place, fact]));
  const unknown: string[] = [];

  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = relative(directory, join(entry.parentPath, entry.name));
    const [, unpack] = FILES.find(([pattern]) => pattern.test(path)) ?? [];
    if (unpack === undefined) unknown.push(path);
    search(path, (unpack ?? plain)(readFileSync(join(directory, path))));
  }

  await withStore(directory, async (store) => {
    const parts = [(await store.head()).state];
    for (const at of store.snapshotHeights()) parts.push((await store.snapshot(at)).state);
    for (let at = await store.blockAbove(0); at !== null; at = await store.blockAbove(at))
      parts.push(...Object.values(await store.block(at)).filter((part) => part instanceof Uint8Array));
    for (let one = await store.changeAbove(0); one !== null; one = await store.changeAbove(one.height))
      parts.push(one.entry);
    search("the ledger", Buffer.concat(parts));
  });
  return { found, unknown };
}

/** Opens a copy, because opening a database writes to it. */
async function withStore(directory: string, use) {
  const copy = `${directory}.ledger`;
  await cp(join(directory, "ledger"), copy, { recursive: true });
  const store = await existingStore(copy);
  try {
    return await use(store);
  } finally {
    await store.close();
    await rm(copy, { recursive: true });
  }
}

function factsOf(found: readonly [string, string][]): readonly string[] {
  return [...new Set(found.map(([, fact]) => fact))].sort();
}

test.run();
