/**
 * The second market's input format. It is JSON with large integers as strings and bytes in hexadecimal, and contains no
 * derived values.
 */
import { toHex } from "../../../agent/core/bytes.ts";
import type { AccountId, Money } from "../../../agent/core/market/accounts.ts";
import { isMemberId, type MemberId, memberIdBytes } from "../../../agent/core/membership/address.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { BoundaryRegisters } from "../../../agent/core/metering/boundaryRegisters.ts";
import type { Gap } from "../../../agent/core/metering/coverage.ts";
import { encodeReading, type Reading } from "../../../agent/core/metering/reading.ts";
import type { DrawnInterval } from "./drawInterval.ts";
import type { DrawnLate } from "./drawLate.ts";
import type { PaperMember } from "./paperStreet.ts";
import { HEIGHT, readingsOf } from "./settleFirst.ts";

/** Returns the input line of an interval. */
export function lineOf(drawn: DrawnInterval): string {
  return JSON.stringify({
    interval: drawn.interval,
    edition: drawn.edition ?? 1,
    mode: drawn.mode,
    seed: toHex(drawn.seed),
    intervalMs: drawn.intervalMs,
    timeLapse: drawn.timeLapse,
    members: drawn.members.map((member) => ({
      ...enrolledOf(member),
      stated: member.content === null ? null : statedOf(member.content),
      edge: edgeOf(member.coverage?.edge ?? null),
      gap: member.coverage?.gaps.map(gapOf)[0] ?? null,
    })),
    orders: drawn.orders.map(({ member, ...order }) => ({ member: hexOf(member), ...texts(order) })),
    policies: drawn.policies.map(policyOf),
    series: plainOf(drawn.series ?? []),
    money: moneyOf(drawn.money),
    bids: drawn.bids.map(({ member, bid: { wish, ...bid } }) => ({
      member: hexOf(member),
      ...texts(bid),
      ...wish,
    })),
    ...gridOf(drawn),
    readings: readingsOf(drawn).map((signed) => ({
      member: hexOf(signed.reading.member),
      encoded: toHex(encodeReading(signed)),
    })),
  });
}

/** Returns the input line of a late reading. */
export function lineOfLate(drawn: DrawnLate): string {
  const { gap, content } = drawn;
  const [member] = drawn.members;
  if (member === undefined) throw new RangeError("a late reading without its member");
  return JSON.stringify({
    interval: drawn.interval,
    edition: drawn.edition ?? 1,
    mode: drawn.mode,
    intervalMs: drawn.intervalMs,
    timeLapse: drawn.timeLapse,
    member: { ...enrolledOf(member), stated: statedOf(content) },
    gap: gapOf(gap),
    policies: drawn.policies.map(policyOf),
    series: plainOf(drawn.series ?? []),
    money: moneyOf(drawn.money),
  });
}

function gridOf({ grid, critical = [] }: DrawnInterval): object {
  if (grid === undefined) return {};
  return { height: HEIGHT, critical: critical.map(hexOf), grid: plainOf(grid) };
}

/** Converts the members and big integers at every depth of a value. */
function plainOf(nested: object): object {
  const text = JSON.stringify(nested, (name, value) => {
    if (name === "member" || name === "publisher") return hexOf(value);
    return typeof value === "bigint" ? String(value) : value;
  });
  return JSON.parse(text);
}

function gapOf({ from, to, before, after }: Gap): object {
  return { from, to, before: edgeOf(before), after: edgeOf(after) };
}

function edgeOf(edge: BoundaryRegisters | null): object | null {
  return edge && texts({ carry: edge.carry, bothWays: edge.met ?? 0n, since: edge.unreadSince ?? null });
}

function enrolledOf({ id, area, meters, ratingW }: PaperMember): object {
  return { id: hexOf(id), area, meters: meters.map(({ role, fuel }) => ({ role, fuel })), ratingW };
}

/** Returns a reading's content without its derived figures. E_G is included only to identify the reading's form. */
function statedOf(content: Reading["content"]): object {
  switch (content.kind) {
    case "missing":
      return { missing: content.reason };
    case "measured":
      return {
        ...texts({ carryIn: content.carryIn, generated: content.generated }),
        meters: registersOf(content),
      };
    case "spanning":
      return { from: content.from, meters: registersOf(content) };
    default:
      return content satisfies never;
  }
}

function registersOf({ meters }: Extract<Reading["content"], { meters: unknown }>): readonly object[] {
  return meters.map(({ start, end, resolutionMilliWh }) => ({
    start: start.map(String),
    end: end.map(String),
    resolutionMilliWh,
  }));
}

function policyOf(policy: Policy): object {
  const { prices, creditLimits, carbon, connectionRatings, tariff, ...rest } = policy;
  return {
    ...texts(rest),
    ...(tariff && { tariff: plainOf(tariff) }),
    prices: prices.map(texts),
    creditLimits: creditLimits.map(([member, limit]) => [hexOf(member), String(limit)]),
    carbon: texts(carbon),
    connectionRatings: connectionRatings.map(([member, ratingW]) => [hexOf(member), ratingW]),
  };
}

function moneyOf({ issued, accounts }: Money): object {
  const nameOf = (account: AccountId) => (isMemberId(account) ? hexOf(account) : account);
  return {
    issued: String(issued),
    accounts: [...accounts].map(([account, amount]) => [nameOf(account), String(amount)]),
  };
}

/** Converts big integers to strings, and leaves other values unchanged. */
function texts(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, typeof value === "bigint" ? String(value) : value]),
  );
}

function hexOf(member: MemberId): string {
  return toHex(memberIdBytes(member));
}
