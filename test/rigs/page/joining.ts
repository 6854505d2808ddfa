/**
 * In Chromium, three homes join a street by invitation while a price is changed and payments are booked. Every gateway
 * is then killed before the next block. The rig checks that each change arrives once, and measures when each home trades.
 */
import { mkdir, mkdtemp } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { GRID_ADMIN, type TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { height } from "../../../agent/core/units.ts";
import { storedBlocks } from "../../../agent/history/storedBlocks.ts";
import { Chromium } from "../../support/chromium.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { Board } from "../../support/foundingStreet.ts";
import { PHONE } from "../../support/pageFlaws.ts";
import { closingLine, exitCodeOf, optionsOrExit, parseFlags, UsageError, valueFlag, whole } from "../rig.ts";
import { Screenshots, WHOLE_PAGE } from "../screenshots/screenshots.ts";
import {
  bookPayment,
  changePrice,
  createStreet,
  type Home,
  invite,
  open,
  setUpMeters,
  submitInvitation,
  WIZARD,
} from "./joining/steps.ts";
import { withEmptyGateway } from "./setup/emptyGateway.ts";

const { directory, intervalSeconds } = optionsOrExit({
  name: "page-joining",
  usage: "npm run rig -- page-joining DIRECTORY [--interval-seconds 900]",
  read: (args) => {
    const options = { "interval-seconds": valueFlag(900) };
    const { values, positionals } = parseFlags({ args: [...args], options, allowPositionals: true });
    if (positionals.length !== 1) throw new UsageError("give one directory for the screenshots and logs");
    const intervalSeconds = whole("interval-seconds", values["interval-seconds"], 30, 900);
    return { directory: resolve(...positionals), intervalSeconds };
  },
});
const INTERVAL_MS = intervalSeconds * 1_000;
const [FOUNDERS, HOMES] = [2, 5];
/** The first home's roof covers the demand of all others, so a home trades as soon as it may. */
const POWER = { seller: { solarW: 14_000, homeW: 430 }, buyer: { solarW: null, homeW: 2_000 } };
const PAYMENTS_EUROS = [11, 12, 13];
/** The time that the changes and the kill need on a busy machine. With less left, the rig waits for the next block. */
const CHANGES_MS = Math.min(300_000, 0.8 * INTERVAL_MS);
/** The target is 45 minutes at quarter hours. */
const TARGET_INTERVALS = 3;
const MAX_WAIT_MS = 8 * INTERVAL_MS;
const PATIENCE_MS = 300_000;
const PICTURE_MS = 90_000;
const POLL_MS = 2_000;
const MAX_ATTEMPTS = 5;

const totals = { passed: 0, failed: 0, what: "checks" };
const joinedAtMs = new Map<string, number>();
const [shots, board] = [new Screenshots(directory), new Board()];
await mkdir(directory, { recursive: true });
const root = await mkdtemp(join(directory, "data-"));
await buildProgram();
const browser = await Chromium.start("en-GB", { "*.local": "127.0.0.1" });
await withHomes([])
  .catch(fails)
  .finally(() => browser.close());
console.log([...shots.flaws, closingLine(totals)].join("\n"));
process.exitCode = exitCodeOf(totals);

/** Starts the remaining gateways, and runs the scenario with all of them. */
function withHomes(homes: readonly Home[]): Promise<void> {
  const [founder, neighbour, ...invited] = homes;
  if (founder && neighbour && homes.length === HOMES) return run(founder, neighbour, invited);
  const [name, power] = [`oak-${homes.length + 1}`, founder ? POWER.buyer : POWER.seller];
  const options = { root, name, power, intervalSeconds, board: homes.length < FOUNDERS ? board : null };
  return withEmptyGateway(options, async (gateway) => {
    const tab = await browser.open("about:blank", PHONE, { timezoneId: "Europe/Vienna" });
    tab.page.setDefaultTimeout(PATIENCE_MS);
    await withHomes([...homes, { ...gateway, tab }]);
  });
}

async function run(founder: Home, neighbour: Home, invited: readonly Home[]): Promise<void> {
  const homes = [founder, neighbour, ...invited];
  await Promise.all([setUpMeters(founder, 2), setUpMeters(neighbour, 1)]);
  const keyFile = await createStreet(founder, neighbour, join(root, "downloads"));
  report("the street is created");
  await Promise.all(invited.map((home) => setUpMeters(home, 1)));
  for (const home of invited) await repeated(() => invite(founder, home, keyFile));
  await photograph(founder, WIZARD, "invited-inviter");
  const before = await heightWithTimeLeft(founder);
  report(`the changes begin at height ${before}`);
  const administer = async () => {
    await repeated(() => changePrice(founder, keyFile)).catch(fails);
    for (const euros of PAYMENTS_EUROS)
      await repeated(() => bookPayment(founder, keyFile, euros)).catch(fails);
  };
  await Promise.all([administer(), ...invited.map((home) => joinStreet(home).catch(fails))]);
  const running = [founder, neighbour, ...invited.filter(({ name }) => joinedAtMs.has(name))];
  const atKill = await ledgerOf(founder);
  await Promise.all(running.map((home) => home.kill()));
  check("every gateway was killed before the next block", atKill.height === before);
  await Promise.all(running.map((home) => home.restart()));
  report("every gateway has restarted");
  const trading = invited.map((home) => measureFirstTrade(founder, home).catch(fails));
  await photographBothSides(founder, invited, "accepted");
  await eventually("a block follows", async () => (await ledgerOf(founder)).height > atKill.height);
  await repeated(() => checkChanges(founder, invited)).catch(fails);
  await Promise.all(trading);
  await repeated(() => checkChanges(founder, invited)).catch(fails);
  await photographBothSides(founder, invited, "active");
  const heads = async () => new Set((await Promise.all(homes.map(ledgerOf))).map(({ head }) => head));
  await eventually("the gateways agree", async () => (await heads()).size === 1);
  check(`all ${HOMES} gateways have the same last block`, true);
}

/** Waits until the street has begun and the next block is far enough away, and returns the ledger's height. */
async function heightWithTimeLeft(founder: Home): Promise<number> {
  await eventually("there is time before the next block", async () => {
    const { nextInterval } = await agentClient(founder.socket).tariff();
    const leftMs = (nextInterval + 1) * INTERVAL_MS - Date.now();
    return leftMs >= CHANGES_MS && leftMs <= INTERVAL_MS;
  });
  return (await ledgerOf(founder)).height;
}

async function joinStreet(home: Home): Promise<void> {
  const startedMs = Date.now();
  await repeated(() => submitInvitation(home));
  joinedAtMs.set(home.name, startedMs);
  report(`${home.name} has joined`);
  await home.tab.go("about:blank");
  await home.hasStarted();
}

async function measureFirstTrade(founder: Home, { name }: Home): Promise<void> {
  const sinceMs = joinedAtMs.get(name);
  if (sinceMs === undefined) return;
  let next = 1;
  const { interval, height: at } = await eventually(`${name} trades`, async () => {
    const settled = await agentClient(founder.socket).intervals(height(next));
    if (settled !== null) next += 1;
    return settled?.find(({ trades }) => trades.some(({ to }) => to === name));
  });
  const minutes = (atMs: number) => ((atMs - sinceMs) / 60_000).toFixed(1);
  check(
    `${name}: its first traded interval began ${minutes(interval * INTERVAL_MS)} minutes after it joined, and block ${at} settled it after ${minutes(Date.now())} minutes`,
    interval * INTERVAL_MS - sinceMs <= TARGET_INTERVALS * INTERVAL_MS,
  );
}

/** Compares the GridAdmin's transactions in the blocks with what was done. */
async function checkChanges(founder: Home, invited: readonly Home[]): Promise<void> {
  const agent = agentClient(founder.socket);
  const found: string[] = [];
  const range = { from: height(1), to: height((await ledgerOf(founder)).height) };
  for await (const { block } of storedBlocks(agent, range)) {
    const read = readBlock(block);
    for (const { signed, refusal } of read.kind === "accept" ? read.value.body.transactions : [])
      if (signed.transaction.signer === GRID_ADMIN) found.push(refusal ?? nameOf(signed.transaction.content));
  }
  const expected = ["policy", ...invited.map(() => "admit"), ...PAYMENTS_EUROS.map((euros) => `€${euros}`)];
  const claim = `up to height ${range.to}, the blocks apply each change once: ${found.join(", ")}`;
  check(claim, found.sort().join() === expected.sort().join());
}

function nameOf(content: TransactionContent): string {
  if (content.kind === "payment") return `€${Number(content.amount) / 1e6}`;
  return content.kind === "roster" ? content.change.kind : content.kind;
}

async function photographBothSides(founder: Home, invited: readonly Home[], stage: string): Promise<void> {
  await photograph(founder, "#/changes", `${stage}-changes`);
  await photograph(founder, WIZARD, `${stage}-inviter`);
  for (const home of invited) await photograph(home, WIZARD, `${stage}-${home.name}`);
  await photograph(founder, "#/now", `${stage}-inviter-dashboard`);
}

/** Takes a screenshot. A failure is reported, but does not end a run that takes over an hour. */
async function photograph(home: Home, fragment: string, name: string): Promise<void> {
  const take = async () => {
    await open(home, fragment);
    await home.tab.waitsFor(
      'document.querySelector("h1") !== null && !document.body.innerText.includes("Please wait")',
    );
    await sleep(POLL_MS);
    await shots.take(home.tab, `page-${name}`, WHOLE_PAGE);
    await home.tab.go("about:blank");
  };
  const fault = await Promise.race([take().catch(String), sleep(PICTURE_MS, "timed out", { ref: false })]);
  if (fault !== undefined) report(`the screenshot "${name}" failed: ${fault}`);
}

/** Repeats a step as its user would. On a busy machine, the agent can miss the time limit of a request. */
async function repeated(step: () => Promise<unknown>, attempt = 1): Promise<void> {
  await step().catch((error) => {
    if (attempt === MAX_ATTEMPTS) throw error;
    report(`a step is repeated after ${error}`);
    return sleep(POLL_MS).then(() => repeated(step, attempt + 1));
  });
}

function ledgerOf({ name, socket }: Home) {
  return eventually(`${name} answers`, async () => (await agentClient(socket).status()).ledger);
}

/** Returns the first result that `ask` finds. A request that fails is repeated. */
async function eventually<Found>(
  what: string,
  ask: () => Promise<Found | false | undefined>,
): Promise<Found> {
  for (const endsAtMs = Date.now() + MAX_WAIT_MS; Date.now() < endsAtMs; await sleep(POLL_MS)) {
    const found = await ask().catch(() => undefined);
    if (found) return found;
  }
  throw new Error(`timed out waiting until ${what}`);
}

function check(claim: string, holds: boolean): void {
  totals[holds ? "passed" : "failed"] += 1;
  report(`${holds ? "ok  " : "FAIL"}  ${claim}`);
}

function fails(error: unknown): void {
  check(String(error), false);
}

function report(text: string): void {
  console.log(`${new Date().toISOString().slice(11, 19)}  ${text}`);
}
