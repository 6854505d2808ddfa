/** Two builds share a street, and upgrade it to the newest protocol version. Each must accept the blocks of the other. */
import * as assert from "uvu/assert";
import type { StreetInfoView } from "../../../agent/api/streetInfo.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { type MixedStreet, WITNESS, withMixedStreet } from "./mixedStreet.ts";
import { surviveOutage } from "./outage.ts";
import { ALL, agree, LAST, updateTo, upgradeByCommand } from "./steps.ts";

/** The folder of test/released with a street that has imported a bank file, and whose gateways all run. */
const STORED_STREET = "c8f0e240";
/** How often the rig swaps the builds before it gives up on seeing blocks from both. */
const MOST_SWAPS = 2;

/** Runs two gateways on each program until all four agree on `blocks` new blocks and both programs have proposed. */
export function runSameVersion(
  earlier: string,
  today: string,
  { blocks, hasOutages }: { readonly blocks: number; readonly hasOutages: boolean },
): Promise<void> {
  console.log("== two gateways run the previous release, and two run this build");
  const programs = new Map<string, string>(
    ALL.map((name) => [name, name === "dep3" || name === LAST ? earlier : today]),
  );
  const use = async (street: MixedStreet) => {
    const waiting = new Set([earlier, today]);
    await street.block((await street.height()) + 1);
    await repeatImport(street);
    await upgradeByCommand(street, "grid-admin");
    await recordPayments(street, programs);
    if (hasOutages) for (const name of ["dep2", LAST]) await surviveOutage(street, name, programs.get(name)!);
    for (let swaps = 0; ; swaps += 1) {
      for (const [name, count] of await proposersOf(street, await agree(street, blocks))) {
        console.log(`${name} proposed ${count} of them with ${programs.get(name)}`);
        waiting.delete(programs.get(name)!);
      }
      if (waiting.size === 0) return;
      assert.ok(swaps < MOST_SWAPS, `no block was proposed with ${[...waiting]}`);
      const wanted = waiting.has(earlier) ? earlier : today;
      await giveOfficeTo(street, programs, wanted, wanted === today ? earlier : today);
    }
  };
  return withMixedStreet(
    (name) => programs.get(name)!,
    today,
    use,
    STORED_STREET,
    hasOutages ? "dep2" : undefined,
  );
}

/** Records a payment with each build's command on each build's agent, and checks that each takes effect once. */
async function recordPayments(street: MixedStreet, programs: ReadonlyMap<string, string>): Promise<void> {
  const gateways = new Map([...programs].map(([name, program]) => [program, name]));
  const payment = ["admin", "payment", "--account", WITNESS, "--reason", "advance", "--yes", "--wait"];
  const keys = ["--admin-keys", street.keysOf("grid-admin")];
  const from = (await street.height()) + 1;
  let last = from;
  let count = 0;
  for (const [agent, name] of gateways)
    for (const command of gateways.keys()) {
      await street.block(last, ALL);
      count += 1;
      const { exit, said } = await street.edso(
        [...payment, "--paid-in", `${count}`, ...keys, ...street.data(name)],
        command,
      );
      assert.is(exit, 0, said);
      last = (await street.status(name)).ledger.height;
      console.log(`${command} recorded a payment on ${name}, which runs ${agent}`);
    }
  const refusals: (string | null)[] = [];
  for (let at = from; at <= last; at += 1)
    for (const { signed, refusal } of (await street.block(at, ALL)).body.transactions)
      if (signed.transaction.signer === GRID_ADMIN) refusals.push(refusal);
  assert.equal(refusals, Array(count).fill(null));
}

/** Checks that this build skips the payments that the release imported. An import needs a street that is settling. */
async function repeatImport(street: MixedStreet): Promise<void> {
  const data = street.data(WITNESS);
  const { said } = await street.edso(["pay", `${data[1]}/bank.csv`, "--preview", ...data]);
  if (!said.includes("BOOKS_BEHIND")) return assert.match(said, /\b0 to record.*; 2 already recorded/, said);
  await street.block((await street.height()) + 1);
  return repeatImport(street);
}

/**
 * Restarts gateways until the DSO and one more run `wanted`, and two run `other`. A DSO's term can outlast the run, and
 * a DSO that restarts may lose its office to any gateway. So all four run `wanted` first, and then two others switch.
 */
async function giveOfficeTo(
  street: MixedStreet,
  programs: Map<string, string>,
  wanted: string,
  other: string,
): Promise<void> {
  console.log(`== the gateways switch builds, so that the DSO runs ${wanted}`);
  const switchTo = async (name: string, program: string) => {
    if (programs.get(name) !== program) await updateTo(street, name, program);
    programs.set(name, program);
  };
  for (const name of ALL) await switchTo(name, wanted);
  const dso = await proposersOf(street, [(await street.height()) + 2]);
  for (const name of ALL.filter((one) => !dso.has(one)).slice(-2)) await switchTo(name, other);
}

/** Counts these blocks by the gateway that proposed them, and checks that each has the street's protocol version. */
async function proposersOf(street: MixedStreet, heights: readonly number[]): Promise<Map<string, number>> {
  const { members } = await street.ask<StreetInfoView>(WITNESS, "charter");
  const names = new Map(members.map(({ address, name }) => [address, name]));
  const counts = new Map<string, number>();
  for (const height of heights) {
    const { header } = await street.block(height, ALL);
    assert.is(header.rules, NEWEST_PROTOCOL_VERSION);
    const name = names.get(header.dso);
    assert.ok(name, `block ${height} was proposed by a stranger`);
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return counts;
}
