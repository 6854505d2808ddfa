/** Checks invariants on random intervals with source restrictions, feed-in requests, offers and critical members. */
import assert from "node:assert/strict";
import { greatest, least } from "../../../agent/core/integers.ts";
import { intervalPostings } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledStep } from "../../../agent/core/ledger/settlement/settleInterval.ts";
import { encodeState, readState } from "../../../agent/core/ledger/state/state.ts";
import { maxOf } from "../../../agent/core/market/curtail.ts";
import { generatedByFuel } from "../../../agent/core/market/provenance.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import { drawGridIntervals } from "../secondMarket/drawGrid.ts";
import type { DrawnInterval } from "../secondMarket/drawInterval.ts";
import { encodedEntry } from "../secondMarket/paperStreet.ts";
import { settledOf } from "../secondMarket/settleFirst.ts";

type Case = SettledStep & { readonly drawn: DrawnInterval; readonly saw: (what: string) => void };

/** Checks `count` random intervals, and returns how often each invariant was checked. Throws at the first violation. */
export function checkRandomIntervals(count: number, seed: number): Readonly<Record<string, number>> {
  const seen: Record<string, number> = {};
  const saw = (what: string) => {
    seen[what] = (seen[what] ?? 0) + 1;
  };
  for (const [index, drawn] of drawGridIntervals(count, seed).entries()) {
    const one = { ...settledOf(drawn), drawn, saw };
    for (const check of [
      conditions,
      energy,
      island,
      feedIn,
      fuels,
      money,
      rewards,
      critical,
      dispatches,
      readBack,
    ]) {
      try {
        check(one);
      } catch (cause) {
        throw new Error(`${check.name}: interval ${index} of seed ${seed}`, { cause });
      }
    }
  }
  return seen;
}

function conditions({ drawn, settled: { outcome, settlement, grid }, saw }: Case): void {
  for (const { member, fuels: named, area } of drawn.grid?.conditions ?? []) {
    // An island cannot refuse energy; `island` checks that it is paid.
    if (drawn.mode === "islanded" && (followsFlows(drawn) || drawn.critical?.includes(member))) continue;
    const bought = [...outcome.trades.entries()].filter(([, { to }]) => to === member);
    for (const [place, { from }] of bought) {
      assert.ok(area === null || drawn.members.find(({ id }) => id === from)?.area === area);
      const got = settlement?.trades[place]?.fuels ?? [];
      assert.ok(named.length === 0 || got.every(([fuel]) => named.some((one) => one === fuel)));
      saw(`trades under a condition, ${drawn.policies[0]?.pricing ?? "no policy"}`);
    }
    const entry = grid?.conditions.find((one) => one.member === member);
    assert.equal(entry?.met ?? 0n, whOf(bought.map(([, trade]) => trade)));
    if (entry === undefined || entry.rest === 0n || drawn.mode === "islanded") continue;
    assert.equal(entry.rest, outcome.residuals.find((one) => one.member === member)?.wh);
    saw("rests from the supplier");
  }
}

function energy({ drawn, settled: { outcome } }: Case): void {
  for (const { member, position } of outcome.positions) {
    const traded = (side: "from" | "to") => whOf(outcome.trades.filter((trade) => trade[side] === member));
    const [size, own, other] =
      position > 0n ? [position, traded("from"), traded("to")] : [-position, traded("to"), traded("from")];
    assert.ok(own <= size && other === 0n);
    if (drawn.mode === "grid-tied" || (followsFlows(drawn) && position < 0n))
      assert.equal(own + whOf(outcome.residuals.filter((one) => one.member === member)), size);
  }
}

/** Excess never stays unsold while a member draws, and no buyer pays less than the price and the fee. */
function island({ drawn, settled: { outcome, settlement }, saw }: Case): void {
  if (drawn.mode !== "islanded" || !followsFlows(drawn)) return;
  const positions = outcome.positions.map(({ position }) => position);
  const excess = sum(positions.filter((one) => one > 0n));
  const deficit = -sum(positions.filter((one) => one < 0n));
  assert.equal(whOf(outcome.trades), least(excess, deficit));
  const price = settlement?.price ?? null;
  if (settlement === null || price === null) return;
  assert.ok([...settlement.trades, ...settlement.residuals].every((entry) => entry.price >= price));
  saw("islands that pay for all that was drawn");
}

/** A street whose net flow is within its feed-in limit gets no new order. */
function feedIn({ drawn, settled: { outcome, settlement }, saw }: Case): void {
  const limit =
    drawn.policies.find(({ version }) => version === settlement?.policyVersion)?.feedInLimit ?? null;
  if (drawn.mode === "islanded" || !followsFlows(drawn) || limit === null) return;
  if (sum(outcome.positions.map(({ position }) => position)) > limit) return;
  assert.ok(outcome.orders.every(({ member }) => drawn.orders.some((order) => order.member === member)));
  saw("net flows within the feed-in limit");
}

/** No member sells more of a fuel than its meters counted. */
function fuels({ drawn, settled: { outcome, settlement } }: Case): void {
  const left = new Map<string, bigint>();
  for (const { id, meters, content } of drawn.members)
    if (content?.kind === "measured")
      for (const [fuel, amount] of generatedByFuel({ meters }, content)) left.set(`${id} ${fuel}`, amount);
  for (const [place, entry] of settlement?.trades.entries() ?? []) {
    const { from, wh } = outcome.trades[place]!;
    assert.equal(sum(entry.fuels.map(([, amount]) => amount)), wh);
    for (const [fuel, amount] of entry.fuels)
      left.set(`${from} ${fuel}`, (left.get(`${from} ${fuel}`) ?? 0n) - amount);
  }
  assert.ok([...left.values()].every((amount) => amount >= 0n));
}

function money({ drawn, settled, state }: Case): void {
  const accounts = new Map<string, bigint>(drawn.money.accounts);
  for (const { account, amount } of intervalPostings(settled))
    accounts.set(account, (accounts.get(account) ?? 0n) + amount);
  assert.deepEqual(state.money.accounts, new Map([...accounts].filter(([, amount]) => amount !== 0n)));
  assert.equal(sum([...state.money.accounts.values()]), sum([...drawn.money.accounts.values()]));
  const { answer, rewards = [] } = settled.grid ?? {};
  assert.equal(answer?.paid ?? 0n, sum(rewards.map(({ amount }) => amount)));
  if (!answer || answer.given === 0n) return;
  assert.ok(answer.given <= answer.asked && answer.given <= settled.totals!.fedIn - settled.totals!.baseLoad);
}

/**
 * Each rewarded Wh was sold or fed in by its member, and the reward raises its price to exactly that of the request.
 */
function rewards({ drawn, settled: { outcome, settlement, grid }, saw }: Case): void {
  if (!grid?.answer || settlement === null || !followsFlows(drawn)) return;
  for (const { member, wh, rate } of grid.rewards) {
    const marketPrice = grid.answer.price - rate;
    const sold = outcome.trades.filter(({ from }) => from === member && settlement.price === marketPrice);
    const fedIn = outcome.residuals.filter(
      (one, place) =>
        one.member === member && one.kind === "fed-in" && settlement.residuals[place]?.price === marketPrice,
    );
    assert.ok(wh <= whOf([...sold, ...fedIn]));
    saw("calls paid");
  }
  assert.ok(
    whOf(grid.rewards) <= greatest(grid.answer.given, sum(grid.deliveries.map(({ called }) => called))),
  );
}

function critical({ drawn, settled: { outcome }, saw }: Case): void {
  if (drawn.mode !== "islanded") return;
  const isCritical = (member: string) => drawn.critical?.some((one) => one === member) ?? false;
  const wanted = -sum(
    outcome.positions
      .filter(({ member, position }) => isCritical(member) && position < 0n)
      .map(({ position }) => position),
  );
  const others = outcome.trades.filter(({ to }) => !isCritical(to));
  if (wanted > 0n && others.length > 0) {
    assert.equal(whOf(outcome.trades) - whOf(others), wanted);
    saw("critical members served before others");
  }
  if (!outcome.orders.some(({ member }) => isCritical(member))) return;
  for (const { to } of others)
    assert.deepEqual(outcome.orders.filter(({ member }) => member === to).map(maxOf), [0n]);
  saw("critical members curtailed last");
}

function dispatches({ drawn, settled, saw }: Case): void {
  for (const { member, action, fuel, wh, called } of settled.grid?.dispatches ?? []) {
    const offer = drawn.grid?.offers.find(
      (one) => one.member === member && one.action === action && one.fuel === fuel,
    );
    assert.ok(offer !== undefined && wh > 0n && wh <= offer.wh && wh <= (offer.total ?? wh));
    assert.ok(wh >= (offer.least ?? 0n));
    saw(called > 0n ? "dispatches for a call" : `dispatches to ${action}`);
  }
  const call = drawn.grid?.calls.find(({ from }) => from === drawn.interval + 2);
  assert.ok(sum(settled.grid?.dispatches.map(({ called }) => called) ?? []) <= (call?.wh ?? 0n));
}

function readBack({ settled, state }: Case): void {
  encodedEntry({ intervals: [settled] });
  const read = readState(encodeState({ ...state, members: new Map() }));
  assert.deepEqual(read.kind === "accept" ? read.value.grid : read, state.grid);
}

function followsFlows({ edition = 1 }: DrawnInterval): boolean {
  return edition >= SINCE.physicalFlows;
}

function whOf(entries: readonly { readonly wh: bigint }[]): bigint {
  return sum(entries.map(({ wh }) => wh));
}

function sum(amounts: readonly bigint[]): bigint {
  return amounts.reduce((all, amount) => all + amount, 0n);
}
