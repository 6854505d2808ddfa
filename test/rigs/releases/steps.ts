/** The steps of updating a street's gateways one by one. Each step prints its figures, or throws. */
import { execFile } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";
import * as assert from "uvu/assert";
import type { StreetInfoView } from "../../../agent/api/streetInfo.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { Reading } from "../../../agent/core/metering/reading.ts";
import { type MixedStreet, WITNESS } from "./mixedStreet.ts";

/** The gateways of every stored street. */
export const ALL = ["dep1", "dep2", "dep3", "home4"];

/** The gateway that is updated last. */
export const LAST = "home4";

/**
 * Builds a copy of the current program that knows only protocol version 1, beside the original, and passes it to `use`.
 */
export async function withoutNewerRules(
  today: string,
  use: (program: string) => Promise<void>,
): Promise<void> {
  const program = today.replace(/\.js$/, `-${process.pid}.js`);
  const build = resolve(import.meta.dirname, "../../../build.js");
  await promisify(execFile)(process.execPath, [build, "agent/main.ts", program, "--plain"]);
  try {
    const parts = (await readFile(program, "utf8")).split(
      new RegExp(`NEWEST_PROTOCOL_VERSION ?= ?${NEWEST_PROTOCOL_VERSION}\\b`),
    );
    assert.is(parts.length, 2, "the program says once which rules it has");
    await writeFile(program, parts.join("NEWEST_PROTOCOL_VERSION = 1"));
    await use(program);
  } finally {
    await Promise.all([rm(program), rm(`${program}.map`)]);
  }
}

/**
 * Waits until these gateways agree on that many more blocks, and every household's energy in them is settled.
 *
 * @returns the heights of those blocks
 */
export async function agree(street: MixedStreet, blocks: number, names = ALL): Promise<readonly number[]> {
  let from = (await street.height()) + 1;
  while ((await street.block(from)).body.intervals.some(({ outcome }) => outcome.missing.length > 0))
    from += 1;
  let open: readonly { readonly member: string; readonly interval: number }[] = [];
  let late = 0;
  for (let at = from + 1; at <= from + blocks || open.length > 0; at += 1) {
    assert.ok(at < from + blocks + 20, `never settled: ${JSON.stringify(open)}`);
    const { body } = await street.block(at, names);
    const covers = ({ member, interval, content }: Reading, gap: (typeof open)[number]) =>
      member === gap.member &&
      gap.interval <= interval &&
      gap.interval >= (content.kind === "spanning" ? content.from : interval);
    const missed = (at > from + blocks ? [] : body.intervals).flatMap(({ interval, outcome }) =>
      outcome.missing.map(({ member }) => ({ member, interval })),
    );
    open = [...open.filter((gap) => !body.late.some(({ signed }) => covers(signed.reading, gap))), ...missed];
    late += missed.length;
  }
  console.log(
    `${names.join(", ")} agree on blocks ${from + 1} to ${from + blocks}: all four settled, ${late} readings of them late`,
  );
  await nobodyIsBlamed(street);
  return Array.from({ length: blocks }, (_, index) => from + 1 + index);
}

/** Schedules a protocol version once a quorum knows it, and waits for it to take effect. */
export async function changeRules(street: MixedStreet): Promise<void> {
  const edition = NEWEST_PROTOCOL_VERSION;
  const isReady = ({ members }: StreetInfoView) =>
    members.filter(({ knows }) => (knows ?? 0) >= edition).length >= 3;
  await street.ask(WITNESS, "charter", isReady);
  const named = (await street.height()) + 4;
  const { exit, said } = await street.nameRules(edition, named);
  assert.is(exit, 0, said);
  await begins(street, edition, named);
}

/** Runs `edso admin upgrade` once every gateway states the newest version, and sees that version begin. */
export async function upgradeByCommand(street: MixedStreet, admin = "grid-admin-2"): Promise<void> {
  const isReady = ({ members }: StreetInfoView) =>
    members.every(({ knows }) => knows === NEWEST_PROTOCOL_VERSION);
  const { height } = await street.ask(WITNESS, "charter", isReady);
  const keys = ["--admin-keys", street.keysOf(admin)];
  const { exit, said } = await street.edso(["admin", "upgrade", "--yes", ...keys, ...street.data(WITNESS)]);
  assert.is(exit, 0, said);
  await begins(street, NEWEST_PROTOCOL_VERSION, height + 1);
}

/** Checks that a scheduled protocol version takes effect at some block, and not below the height `earliest`. */
async function begins(street: MixedStreet, edition: number, earliest: number): Promise<void> {
  const { rules } = await street.status(WITNESS, (status) => status.rules?.inForce.edition === edition);
  const from = rules?.inForce.fromHeight ?? 0;
  const last = await street.block(from - 1);
  const first = await street.block(from);
  assert.ok(from >= earliest && last.header.rules < edition);
  assert.is(first.header.rules, edition);
  for (const { header, body } of [last, first])
    assert.is(body.intervals[0]?.totals !== undefined, header.rules > 1);
  console.log(`block ${from - 1} is of edition ${last.header.rules}, block ${from} of edition ${edition}`);
}

/**
 * Checks that the last gateway stays behind on the same chain, while the others settle its readings and report it as
 * outdated.
 */
export async function staysBehind(street: MixedStreet, blocks: number): Promise<string> {
  await agree(street, blocks, ALL.slice(0, -1));
  const { ledger } = await street.status(LAST);
  await street.block(ledger.height, ALL);
  await street.status(WITNESS, ({ rules }) => rules?.outdated.join() === LAST);
  const { said } = await street.edso(["status", ...street.data(LAST)]);
  console.log(`${LAST} stays at height ${ledger.height} of ${await street.height()}:\n${said}`);
  return said;
}

/** Installs a program on a gateway, and checks that the gateway gets and verifies every block, and votes. */
export async function updateTo(street: MixedStreet, name: string, program: string): Promise<void> {
  const fromMs = Date.now();
  const head = await street.height();
  await street.install(name, program);
  await street.block(head, [WITNESS, name]);
  const levelMs = Date.now() - fromMs;
  await street.status(name, ({ agreement, ledger }) => ledger.height > head && (agreement.ownVotes ?? 0) > 0);
  const verified = await street.edso(["ledger", "verify", ...street.data(name)]);
  assert.is(verified.exit, 0, verified.said);
  console.log(
    `${name} has block ${head} ${(levelMs / 1000).toFixed(1)} s after its update, and votes; ${verified.said.split("\n")[0]}`,
  );
}

/** Checks that an older program refuses to start and changes no stored data. Returns the files whose bytes differ. */
export async function rollBack(
  street: MixedStreet,
  name: string,
  program: string,
): Promise<readonly string[]> {
  const { exit, said, files, changed, isLedgerSame } = await street.rollBack(name, program);
  console.log(`${name} rolled back: exit ${exit}, ${changed.length} of ${files} files changed\n${said}`);
  assert.match(said, "STORE_FORMAT");
  assert.ok(isLedgerSame);
  return changed;
}

async function nobodyIsBlamed(street: MixedStreet): Promise<void> {
  for (const name of ALL) {
    const { gossip, refusals } = await street.status(name);
    assert.equal(
      gossip.filter(({ verdict, messages }) => verdict === "reject" && messages > 0),
      [],
      name,
    );
    assert.equal(
      refusals.filter(({ code }) => /^(SYNC|SNAPSHOT|BAD|RECOMPUTED)_/.test(code)),
      [],
      name,
    );
  }
}
