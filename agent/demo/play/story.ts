/** Collects what has happened after one of the demo's buttons, from the gateways' logs and from the new blocks. */

import type { Block } from "../../core/ledger/blocks/block.ts";
import type { Difference, FinalBlock } from "../../core/ledger/reports/difference.ts";
import { formatLineRef } from "../../core/ledger/reports/lineRef.ts";
import { changeOf, statementLines } from "../../core/ledger/reports/statementLine.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { LogFields } from "../../ports/logger.ts";
import type { DemoStory, LateTrade, LateTrades } from "../../web/demo/demoRoutes.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { Forgery } from "./cheatingDso.ts";

/** A line of a gateway's log. */
export type LoggedEvent = { readonly gateway: string; readonly event: string; readonly fields: LogFields };

export type StoryFacts = {
  /** The blocks since the button, oldest first. */
  readonly blocks: readonly FinalBlock[];
  readonly events: readonly LoggedEvent[];
  readonly forgery: Forgery | null;
  /** The DSO of each block's first round, by height. */
  readonly firstDsos: ReadonlyMap<number, string>;
  /** The visitor's home. */
  readonly own: MemberId;
  readonly nameOf: (member: MemberId) => string;
};

/** The events that a story needs. */
export const STORY_EVENTS: ReadonlySet<string> = new Set(["dso.recalled", "block.committed"]);

/** The other fields of these events are long, or say nothing about a recall. */
const SHOWN_FIELDS = ["height", "round", "reason", "detail"];

/** Returns null if there is no new block. */
export function storyOf(facts: StoryFacts): DemoStory | null {
  const { blocks, forgery, own, nameOf } = facts;
  const last = blocks.at(-1);
  if (last === undefined) return null;

  // A recall or late energy is what the visitor should look at, even if further blocks have followed.
  const recall = blocks.find(({ header }) => header.mandate === "recall");
  const shown = recall ?? blocks.find((block) => block.final !== undefined) ?? last;
  const events = facts.events.filter(({ fields }) => fields.height === shown.header.height);
  const [line] = statementLines(shown, new Set([own]));

  const former = forgery === null ? (facts.firstDsos.get(shown.header.height) ?? "") : nameOf(forgery.from);
  const recalls = events.filter(({ gateway, event }) => event === "dso.recalled" && gateway !== former);
  const refusals = recalls.filter(({ fields }) => fields.reason === "invalid-proposal");
  const dso = nameOf(shown.header.dso);
  const commits = events.filter(({ gateway, event }) => event === "block.committed" && gateway !== dso);

  return {
    endMs: (shown.header.to + 1) * INTERVAL_MS,
    dso,
    checkedBy: gatewaysOf(commits).length,
    cheat: forgery && {
      by: former,
      victim: nameOf(forgery.to),
      wh: Number(forgery.wh),
      amount: forgery.amount === null ? null : String(forgery.amount),
      refusedBy: gatewaysOf(refusals),
    },
    recall: recall === undefined ? null : { former, by: gatewaysOf(recalls) },
    missing: last.body.intervals.at(-1)?.outcome.missing.map(({ member }) => nameOf(member)) ?? [],
    late: [...new Set(blocks.flatMap(lateHomes))].map(nameOf),
    lateTrades: lateTradesOf(facts),
    reference: line === undefined ? null : formatLineRef(line.ref),
    log: events.map(logLine),
  };
}

/** Returns the homes whose late energy has no reading for each interval, because it was not read in time. */
function lateHomes({ body }: Block): readonly MemberId[] {
  const corrections = [
    ...body.late.flatMap(({ signed, correction }) =>
      signed.reading.content.kind === "spanning" ? correction : [],
    ),
    ...body.intervals.flatMap(({ adjustments = [] }) => adjustments),
  ];
  return corrections.map(({ member }) => member);
}

/** Returns what the final settlement has made of the readings that were taken on time, but delivered late. */
function lateTradesOf({ blocks, own, nameOf }: StoryFacts): LateTrades | null {
  const readings = blocks
    .flatMap(({ body }) => body.late.map(({ signed }) => signed.reading))
    .filter(({ content }) => content.kind === "measured");
  if (readings.length === 0) return null;

  const differences = blocks.flatMap(({ final }) => final?.differences ?? []);
  const homes = [...Map.groupBy(readings, ({ member }) => member)].map(([member, delivered]) => {
    const intervals = delivered.map(({ interval }) => interval);
    const lines = differences.filter((one) => one.member === member && intervals.includes(one.interval));
    return {
      name: nameOf(member),
      fromMs: Math.min(...intervals) * INTERVAL_MS,
      toMs: (Math.max(...intervals) + 1) * INTERVAL_MS,
      bought: tradeOf(lines.filter(({ kind }) => kind === "bought")),
      sold: tradeOf(lines.filter(({ kind }) => kind === "sold")),
    };
  });

  const ownLines = differences.filter(({ member, cause }) => member === own && cause === "neighbour-reading");
  return { homes, ownChange: String(ownLines.reduce((sum, line) => sum + changeOf(line), 0n)) };
}

function tradeOf(lines: readonly Difference[]): LateTrade {
  const wh = lines.reduce((sum, { received, given }) => sum + received + given, 0n);
  const amount = lines.reduce((sum, line) => sum + (line.kind === "bought" ? -line.amount : line.amount), 0n);
  return { wh: Number(wh), amount: String(amount) };
}

function gatewaysOf(events: readonly LoggedEvent[]): readonly string[] {
  return [...new Set(events.map(({ gateway }) => gateway))].sort();
}

function logLine({ gateway, event, fields }: LoggedEvent): string {
  const shown = SHOWN_FIELDS.filter((name) => (fields[name] ?? null) !== null);
  return [`${gateway}: ${event}`, ...shown.map((name) => `${name}=${fields[name]}`)].join(" ");
}
