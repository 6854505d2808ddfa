/**
 * A tenant without credit is warned, disconnected and reconnected. Each character of a pattern is a quarter of an hour,
 * starting at 12:15.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  disconnectionEventLine,
  disconnectionEventView,
} from "../../../agent/app/ledger/disconnectionEventView.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { isDisconnectionDue } from "../../../agent/core/ledger/settlement/disconnectionDue.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { applyDisconnectionAct } from "../../../agent/core/ledger/transactions/site/applyDisconnectionAct.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { outcomeOf } from "../../support/ledger/governedChain.ts";
import {
  FLAT,
  moveOf,
  type PrepaidSite,
  paidBy,
  prepaidSite,
  steps,
} from "../../support/streets/prepaidSite.ts";

const test = suite("disconnections");

/** Covers the block with the warning, two hours, and the lead time of an order. */
const WARNING = ".........";
const act = (kind: "cut" | "protect", isWanted: boolean, point = FLAT) =>
  ({ kind: "cut", act: { kind, point, isWanted } }) as const;
const stateOf = ({ site }: PrepaidSite) => site.agent!.ledger.state;
const debtOf = (house: PrepaidSite) => -balanceOf(stateOf(house).money, accountNumbered(1));
const switchCodes = async ({ status }: PrepaidSite) =>
  (await status()).notices?.map(({ code }) => code).filter((code) => code.startsWith("SWITCH"));

async function cutSite(): Promise<PrepaidSite> {
  const house = await prepaidSite();
  assert.is(await house.pass(10), `${WARNING}x`);
  return house;
}

/** What `edso ledger show` says of flat-1 in the newest block. */
async function headLines(house: PrepaidSite): Promise<string> {
  const read = readBlock((await house.site.agent!.view.block(stateOf(house).height))!.block);
  const events = read.kind === "accept" ? read.value.body.intervals.flatMap(({ cuts = [] }) => cuts) : [];
  return events
    .filter(({ point }) => point === FLAT)
    .map((event) => disconnectionEventLine(disconnectionEventView(event, () => "flat-1")))
    .join("\n");
}

test("without terms no account is monitored, and the state has no part for disconnections", async () => {
  const house = await prepaidSite(null);
  assert.is(await house.pass(12), ".".repeat(12));
  assert.is(stateOf(house).cuts, undefined);
});

test("a disconnection starts as announced, spares the vacant flat, is recorded in the ledger, and ends for the night", async () => {
  const house = await prepaidSite({ hours: [360, 900, 960] });
  await house.pass(1);
  assert.is(await headLines(house), "credit   flat-1, account 0001: warned");
  assert.is((await house.status()).cuts?.[0]?.earliest, "1970-01-11T14:30:00.000Z");
  assert.is(await house.pass(10), "........xx");
  assert.equal(
    house.relays.map(({ isOff }) => isOff),
    [true, true, false],
  );
  assert.match(
    await headLines(house),
    /25 Wh in interval 1018 for lack of credit: complied, acknowledged\norder .* 1020/,
  );
  assert.is(await house.pass(62), `xxxx${".".repeat(56)}xx`);
});

test("no disconnection begins outside its hours, on a listed date, or on another day of the week", async () => {
  for (const terms of [
    { hours: [360, 870, 1_140] },
    { dates: [10] },
    { weekdays: [0, 1, 2, 3, 4, 5] },
  ] as const)
    assert.is(await (await prepaidSite(terms)).pass(12), ".".repeat(12));
});

test("paying the whole debt reconnects before its block, one micro-coin less does not, and a bounce warns again", async () => {
  const house = await cutSite();
  await house.sign(steps(paidBy(1, debtOf(house) - 1n)));
  assert.is(await house.pass(1), "x");
  await house.sign(steps(paidBy(1, 1_000_000n)));
  assert.equal(
    house.relays.map(({ isOff }) => isOff),
    [false, true, false],
  );
  await house.pass(1);
  assert.match(await headLines(house), /lifted[\s\S]*0001: low/);
  await house.sign(steps(paidBy(1, -1_000_000n)));
  assert.is(await house.pass(10), `${WARNING}x`);
});

test("a tenant who pays exactly the amount shown gets a full warning period again", async () => {
  const house = await cutSite();
  await house.sign(steps(paidBy(1, debtOf(house))));
  assert.is(await house.pass(10), `${WARNING}x`);
});

test("the next tenant does not inherit a disconnection", async () => {
  const house = await cutSite();
  await house.sign(steps(moveOf("flat-1", 3, stateOf(house).nextInterval + 1)));
  assert.is(await house.pass(4), "....");
});

test("by default the manager signs each disconnection, and can lift it or protect the metering point", async () => {
  const house = await prepaidSite({ by: "manager" });
  const { sign, pass, relays } = house;
  assert.is(await sign(act("cut", true)), "CUT_NOT_WARNED");
  assert.is(await sign(act("cut", true, meteringPointIdOf("nowhere"))), "CUT_NO_POINT");
  assert.is(await pass(11), ".".repeat(11));
  await sign(act("cut", true));
  assert.is(await pass(2), ".x");
  await sign(act("cut", false));
  assert.not.ok(relays[0]?.isOff);
  await pass(1);
  assert.ok((await house.status()).cuts?.[0]?.awaitsManager);
  const cut = await cutSite();
  await cut.sign(act("protect", true));
  assert.is(await cut.pass(10), ".".repeat(10));
  assert.is(await cut.sign(act("cut", true)), "CUT_PROTECTED");
});

test("a critical point is not disconnected, and a gateway signs no disconnection and acknowledges only its own", async () => {
  const house = await cutSite();
  const { next, state } = house.site.agent!.ledger;
  const order = { point: FLAT, interval: state.nextInterval };
  const council = { critical: [FLAT], bylaws: [] } as unknown as LedgerState["council"];
  assert.equal(
    [state, { ...state, council }].map((one) => isDisconnectionDue(next.genesis, one, order)),
    [true, false],
  );
  const acts = [
    act("cut", true).act,
    { kind: "acknowledge", interval: order.interval, points: [FLAT] } as const,
  ];
  assert.equal(
    acts.map((one) => outcomeOf(applyDisconnectionAct(next, state, house.site.gateways.witness.id, one))),
    ["reject TRANSACTION_NOT_GRID_ADMIN", "reject ACKNOWLEDGE_NO_ORDER"],
  );
});

test("time in which the gateway was off does not count towards a warning", async () => {
  const { site, pass } = await prepaidSite();
  await pass(1);
  site.cutPower("gateway");
  await pass(8);
  await site.start("gateway");
  assert.is(await pass(8), ".......x");
});

test("after a crash every point is on until the next interval, and stopping the agent switches all on", async () => {
  const { site, pass, relays } = await cutSite();
  site.cutPower("gateway");
  await site.start("gateway");
  await site.clock.advance(0);
  assert.not.ok(relays[0]?.isOff);
  assert.is(await pass(1), "x");
  const stopped = site.agent!.stop();
  await site.clock.advance(1_000);
  await stopped;
  assert.not.ok(relays[0]?.isOff);
});

test("a disconnection ends when the clock is no longer trusted", async () => {
  const { site, relays } = await cutSite();
  site.clock.setTrust("unsynchronised");
  await site.clock.advance(10_000);
  assert.not.ok(relays[0]?.isOff);
});

test("a relay that does not obey, does not answer or is missing is reported to the manager", async () => {
  const house = await cutSite();
  await house.pass(2, 100);
  assert.match(await headLines(house), "exceeded");
  assert.equal(await switchCodes(house), ["SWITCH_DISOBEYS"]);
  house.relays[0]!.isSilent = true;
  await house.pass(3);
  assert.match(await headLines(house), "not acknowledged");
  assert.equal(await switchCodes(house), ["SWITCH_FAILED"]);
  await house.sign(steps(paidBy(1, 9_000_000n)));
  assert.is(await house.pass(2), "xx");
  house.relays[0]!.isSilent = false;
  await house.site.clock.advance(10_000);
  assert.not.ok(house.relays[0]?.isOff, "tried until it answers");
  house.site.cutPower("gateway");
  house.site.switches = [];
  await house.site.start("gateway");
  assert.equal(await switchCodes(house), ["SWITCH_MISSING"]);
});

test.run();
