/** When a site copies to its stick, when its bills are issued, and what it reports. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DAY_MS, MINUTE_MS } from "../../../../../agent/core/units.ts";
import type { StickOutcome } from "../../../../../agent/ports/secondCopy.ts";
import { secondCopyFaults } from "../../../../../agent/services/health/secondCopyFaults.ts";
import { SecondCopy, type SecondCopyModules } from "../../../../../agent/services/site/secondCopy.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("a site's second copy");

async function siteWith(choice: "stick" | "witness") {
  const clock = new FakeClock();
  const state = { accounts: { bills: 0 }, sequences: new Map() };
  const members = [{ id: "gateway" }];
  const world = {
    stick: { kind: "copied" } as StickOutcome,
    files: "first",
    hasCode: true,
    isHeld: false,
    attempts: 0,
    lastCopied: 0,
  };
  let onBlock = () => {};
  const onHeight = (listener: () => void) => {
    onBlock = listener;
    return () => {};
  };
  const copyToStick = async () => {
    world.attempts += 1;
    return world.stick;
  };
  const service = new SecondCopy({
    ledger: { state, next: { roster: { members } }, onHeight } as unknown as SecondCopyModules["ledger"],
    clock,
    logger: eventLog(),
    own: { hasCode: () => world.hasCode, version: () => world.files },
    wantsWitness: choice === "witness",
    copyToStick: choice === "stick" ? copyToStick : null,
    copyToHolders: async () => world.isHeld,
    isBehind: () => false,
    startCounting: async () => {},
    lastCopiedBill: () => world.lastCopied,
    noteCopiedBills: async (lastBill) => {
      world.lastCopied = lastBill;
    },
  });
  await service.start();

  const blockAfter = async (durationMs: number) => {
    await clock.advance(durationMs);
    onBlock();
    await clock.advance(0);
  };
  const faults = () => secondCopyFaults(service.state()).map(({ code }) => code);
  return { clock, state, members, world, blockAfter, faults };
}

test("goes to the stick at the start, daily, and after a change of the files", async () => {
  const { world, blockAfter } = await siteWith("stick");
  await blockAfter(DAY_MS - 1);
  assert.is(world.attempts, 1);
  await blockAfter(1);
  assert.is(world.attempts, 2);

  world.files = "second";
  await blockAfter(1);
  assert.is(world.attempts, 3);
});

for (const [stick, code] of [
  [{ kind: "missing" }, "BACKUP_STICK_MISSING"],
  [{ kind: "full" }, "BACKUP_STICK_FULL"],
  [{ kind: "newer" }, "BACKUP_STICK_NEWER"],
  [{ kind: "failed", why: "EIO" }, "BACKUP_STICK_FAILED"],
] as const)
  test(`reports ${code}, and issues the bills only once the stick has them`, async () => {
    const { clock, state, world, blockAfter, faults } = await siteWith("stick");
    await blockAfter(1);
    world.stick = stick;
    state.accounts.bills = 3;
    await blockAfter(1);
    assert.equal([faults(), world.lastCopied], [[code], 0]);

    world.stick = { kind: "copied" };
    await clock.advance(5 * MINUTE_MS);
    assert.equal([faults(), world.lastCopied, clock.pendingCount()], [[], 3, 0]);
  });

test("reports a missing witness or code, and issues the bills only once the witness has them", async () => {
  const { state, members, world, blockAfter, faults } = await siteWith("witness");
  assert.equal(faults(), ["BACKUP_NO_WITNESS"]);
  members.push({ id: "witness" });
  world.hasCode = false;
  state.accounts.bills = 3;
  await blockAfter(1);
  assert.equal([faults(), world.lastCopied], [["BACKUP_NO_CODE"], 0]);

  Object.assign(world, { hasCode: true, isHeld: true });
  await blockAfter(1);
  assert.equal([faults(), world.lastCopied], [[], 3]);
});

test.run();
