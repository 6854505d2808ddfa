/**
 * A street of three homes whose blocks, accounts and agent are invented. Nothing is settled or signed by a gateway, so
 * a test chooses every amount. An interval is a day, and the ledger begins on 1 January 2027.
 */

import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { stageBatch } from "../../../agent/app/accounts/sepa/batchFiles.ts";
import { withLostHomes } from "../../../agent/app/accounts/street/households.ts";
import { parseBillSettings } from "../../../agent/config/policy/billSettings.ts";
import { openAccountsStore } from "../../../agent/config/stored/accountsStore.ts";
import { readIssuedBills } from "../../../agent/config/stored/issuedBillsFiles.ts";
import { decode, encode } from "../../../agent/core/codec.ts";
import { hashOf, ZERO_HASH } from "../../../agent/core/hash.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { cborDifferences } from "../../../agent/core/ledger/reports/differenceCodec.ts";
import { genesisState, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN, signedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { CONTRACTS } from "../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { publicKeyOf, signMessage, verifyOnce } from "../ledger/fixtureSignatures.ts";

const signature = new Uint8Array(64);
const secretOf = (name) => Uint8Array.from(createHash("sha256").update(name).digest());

/** Returns the interval of a day of January 2027. Later numbers continue into the following months. */
export const day = (number) => Date.UTC(2027, 0, number) / DAY_MS;
export const days = (from, to) => ({ from: day(from), to: day(to) });
export const NOW_MS = day(20) * DAY_MS;

export function keyNamed(name) {
  const secret = secretOf(name);
  const sign = async (message) => signMessage(secret, message);
  return { publicKey: publicKeyOf(secret), sign, ...readerOf(secret) };
}

export function enrolment(name, key = name) {
  const meters = [{ serial: key, role: "consumption", fuel: null }];
  const keys = { publicKey: keyNamed(key).publicKey, peerId: key, recordsKey: secretOf(key) };
  const place = { addresses: [], connectionRatingW: 11_000, area: "street" };
  return { body: { microgridId: "test-street", name, meters, ...keys, ...place }, signature };
}

export const ADMIN = keyNamed("admin");
const members = ["oak", "elm", "ash"].map((name) => enrolment(name));
export const [OAK, ELM, ASH] = members.map(({ body }) => enrolledMember(body));
export const GENESIS = {
  microgridId: "test-street",
  gridAdminKey: ADMIN.publicKey,
  regulatorKey: ADMIN.publicKey,
  seed: secretOf("seed"),
  intervalMs: DAY_MS,
  timeLapse: 1,
  firstInterval: day(1),
  mode: "grid-tied",
  termMax: 96,
  members,
  contracts: CONTRACTS,
  policies: [],
};
export const CONTEXT = ledgerContext({ body: GENESIS, signature }, verifyOnce);
export const CHAIN_ID = chainIdOf(GENESIS);
export const HOUSEHOLDS = [OAK, ELM, ASH].map((member, at) => {
  const stay = { from: day(1), to: null, hasLeft: false };
  return { account: `000${at + 1}`, name: members[at].body.name, keys: new Set([member]), member, ...stay };
});
const EUROS = { currency: "EUR", timeZone: "UTC" };
export const SETTINGS = { ...parseBillSettings("issuer: Test Street", "", null), ...EUROS, digits: 2 };

/** Returns energy from or to the supplier. A kWh costs 30 cents, unless the amount is given. */
export function supplied(member, wh, more = {}) {
  return { member, kind: "bought", wh, price: 300_000n, amount: wh * 300n, carbon: 0n, ...more };
}

/** Returns a correction at 30 cents for a consumed kWh and 10 cents for a generated one. */
export function correction(member, consumed, generated = 0n) {
  const prices = { consumed: 300_000n, generated: 100_000n };
  const amount = generated * 100n - consumed * 300n;
  return { member, against: "supplier", consumed, generated, policyVersion: 1, prices, amount };
}

/** Returns a late reading for an outage, with its correction. */
export function lateReading({ from, to }, corrected) {
  const meters = [{ meter: 0, resolutionMilliWh: 1, start: [0n], end: [1n] }];
  const place = { interval: to - 1, sequence: 1, boot: 1, time: "synchronised" };
  const reading = { member: corrected.member, ...place, content: { kind: "spanning", from, meters } };
  return { signed: { reading, signature }, correction: corrected };
}

export function payment(account, cents, reason = "cash", booksBack = null) {
  return { kind: "payment", account, amount: BigInt(cents) * 10_000n, reason, booksBack };
}

export function headerOf(height, from, to) {
  const hashes = { chainId: CHAIN_ID, parentHash: ZERO_HASH, bodyRoot: ZERO_HASH, stateRoot: ZERO_HASH };
  return { rules: 6, epoch: 0, height, from, to, dso: OAK, term: 0, mandate: "continued", ...hashes };
}

function settled(
  interval,
  { trades = [], residuals = [], late: _, posted: __, final: ___, supplier, ...more },
) {
  const signal = { excess: 0n, deficit: 0n, unmet: 0n, unsold: 0n };
  const outcome = { interval, missing: [], orders: [], signal, stop: "balanced", trades, residuals };
  const settlement = { policyVersion: 1, price: null, ineligible: [], trades, residuals, supplier };
  return { interval, readings: [], compliance: [], outcome, settlement, ...more };
}

/**
 * A block is one day or a list of days. Each day lists its `trades`, `residuals`, `late` and `posted` entries. With
 * `late`, `final` is the stored result of the final settlement.
 */
function ledgerOf(plan) {
  const { blocks = [], pruned = 0, sharing = { 1: "joint" }, version = 6, head = {} } = plan;
  const policies = Object.entries(sharing).map(([from, answer], at) => {
    const community = { community: { isRegistered: answer === "registered" } };
    const terms = answer === "joint" ? { supplierPaidBy: "street" } : answer && community;
    return { policy: { version: at + 1, from: day(Number(from)), tariff: { ...EUROS, ...terms } } };
  });
  const states = [{ ...genesisState(CONTEXT), policies, rules: { inForce: { edition: version } } }];
  const stored = blocks.map((one, at) => {
    const before = states[at];
    const ofDays = [one].flat();
    const height = at + 1;
    const { nextInterval: from } = before;
    let sequence = before.sequences.get(GRID_ADMIN) ?? 0;
    const transactions = ofDays
      .flatMap(({ posted = [] }) => posted)
      .map(({ refusal = null, closed, ...content }) => {
        sequence += 1;
        return {
          signed: { transaction: { signer: GRID_ADMIN, sequence, content }, signature },
          refusal,
          closed,
        };
      });
    const intervals = ofDays.map((entries, ahead) => settled(from + ahead, entries));
    const late = ofDays.flatMap((entries) => entries.late ?? []);
    const body = { parentCertificate: null, mandateProof: null, late, intervals, transactions };
    const block = encodeBlock({ header: headerOf(height, from, from + ofDays.length - 1), body });
    const sequences = new Map([[GRID_ADMIN, sequence]]);
    states.push({ ...before, height, head: hashOf(block), nextInterval: from + ofDays.length, sequences });
    return { height, block, blockHash: hashOf(block) };
  });
  const heightsRead = [];
  const block = async (at) => {
    heightsRead.push(at);
    return at < pruned ? null : (stored[at - 1] ?? null);
  };
  const finalAt = (at) => ({
    differences: [],
    positions: [],
    unchecked: [],
    ...[blocks[at - 1]].flat()[0].final,
  });
  const differences = { read: (name) => encode(cborDifferences(finalAt(Number.parseInt(name, 10)))) };
  const source = {
    block,
    differences,
    heightsRead,
    head: async () => ({ height: blocks.length, base: pruned }),
  };
  return {
    source,
    context: plan.context ?? CONTEXT,
    base: states[pruned],
    head: { ...states.at(-1), ...head },
  };
}

/** Returns the agent of oak, which has the newest blocks. `view` changes what it says about the treasurer. */
function agentOf(view, calls) {
  const standing = { self: OAK, ledger: "current", treasurer: null, isHandoverWaiting: false, ...view };
  const submitted = [];
  const submit = async (bytes) => {
    const { transaction } = decode(bytes, signedTransaction, bytes.length).value;
    submitted.push(transaction.content);
    return { sequence: transaction.sequence };
  };
  return {
    submitted,
    submit,
    submitChanges: async ({ transactions }) => ({
      changes: await Promise.all(transactions.map((hex) => submit(Uint8Array.from(Buffer.from(hex, "hex"))))),
    }),
    status: async () => ({ sync: { behindBy: 0 }, settlement: { state: "settling" } }),
    treasurer: async () => standing,
    recordAccounts: async () => standing,
    ...calls,
  };
}

/** Returns the street's accounts as a command reads them. `modules.warnings` collects the warnings. */
export async function inventedStreet(dataDirectory, plan = {}) {
  const { view, agent, waiting = [], households = HOUSEHOLDS, tenants = {}, settings } = plan;
  const ledger = ledgerOf(plan);
  const first = (ledger.head.sequences.get(GRID_ADMIN) ?? 0) + 1;
  const warnings = [];
  const place = { dataDirectory, context: CONTEXT, env: {}, nowMs: () => NOW_MS };
  return {
    modules: { ...place, agent: agentOf(view, agent), warnings, warn: (text) => warnings.push(text) },
    store: await openAccountsStore(dataDirectory, place.nowMs),
    ledger,
    genesis: GENESIS,
    state: ledger.head,
    households: await withLostHomes(households, ledger),
    waiting: waiting.map((content, at) => ({ sequence: first + at, content })),
    nextSequence: first + waiting.length,
    refused: [],
    settings: { ...SETTINGS, ...settings },
    time: new LocalTime("UTC"),
    tenants,
    issued: await readIssuedBills(dataDirectory, CHAIN_ID).catch(() => []),
  };
}

/** Writes files by their paths within a directory. An object is written as JSON. */
export async function writeFiles(directory, files) {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(directory, path)), { recursive: true });
    await writeFile(join(directory, path), typeof content === "string" ? content : JSON.stringify(content));
  }
}

/** Returns the files of issued bills. By default, each is a bill of oak for the day of its number. */
export function billFiles(bills) {
  const files = {};
  const entries = bills.map(({ account = "0001", period, ...bill }, at) => {
    const text = JSON.stringify({ number: at + 1, ...bill });
    const hash = hashOf(Buffer.from(text));
    if (!bill.isLost) files[`accounts/bills/${hash}.json`] = text;
    return { number: at + 1, account, ...(period ?? days(at + 1, at + 2)), hash, corrects: null };
  });
  if (entries.length > 0) files["accounts/bills/issued-1.json"] = { chainId: CHAIN_ID, bills: entries };
  return files;
}

/** Returns the files of accounts that have this many bills and SEPA files. */
export function numberedFiles(lastBill, lastSepaFile) {
  const change = { dataDirectory: "", files: new Map() };
  for (let number = 1; number <= lastSepaFile; number += 1) stageBatch(change, { number, orders: [] });
  return { ...billFiles(Array(lastBill).fill({})), ...Object.fromEntries(change.files) };
}

/** Returns a store for copies in memory. It neither compresses nor encrypts a block. */
export function memoryCopies() {
  const disk = new Map();
  const files = {
    names: async () => [...disk.keys()],
    read: async (name) => disk.get(name) ?? null,
    write: async (name, content) => void disk.set(name, content),
  };
  return { disk, files, packing: { pack: async (content) => content, unpack: async (block) => block } };
}
