/** Collects what has happened after one of the demo's buttons, from the gateways' logs and from the new blocks. */

import type { Block } from "../../core/ledger/blocks/block.ts";
import { formatLineRef } from "../../core/ledger/reports/lineRef.ts";
import { statementLines } from "../../core/ledger/reports/statementLine.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { LogFields } from "../../ports/logger.ts";
import type { DemoStory } from "../../web/demo/demoRoutes.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { Forgery } from "./cheatingDso.ts";

/** A line of a gateway's log. */
export type LoggedEvent = { readonly gateway: string; readonly event: string; readonly fields: LogFields };

export type StoryFacts = {
  /** The blocks since the button, oldest first. */
  readonly blocks: readonly Block[];
  readonly events: readonly LoggedEvent[];
  readonly forgery: Forgery | null;
  /** The DSO at the time of the button. */
  readonly formerDso: string;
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
  const shown = recall ?? blocks.find((block) => lateHomes(block).length > 0) ?? last;
  const events = facts.events.filter(({ fields }) => fields.height === shown.header.height);
  const [line] = statementLines(shown, new Set([own]));

  const former = forgery === null ? facts.formerDso : nameOf(forgery.from);
  const recalls = events.filter(({ gateway, event }) => event === "dso.recalled" && gateway !== former);
  const refusals = recalls.filter(({ fields }) => fields.reason === "invalid-proposal");

  return {
    endMs: (shown.header.to + 1) * INTERVAL_MS,
    dso: nameOf(shown.header.dso),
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
    reference: line === undefined ? null : formatLineRef(line.ref),
    log: events.map(logLine),
  };
}

function lateHomes({ body }: Block): readonly MemberId[] {
  const corrections = [
    ...body.late.map(({ correction }) => correction),
    ...body.intervals.flatMap(({ adjustments = [] }) => adjustments),
  ];
  return corrections.map(({ member }) => member);
}

function gatewaysOf(events: readonly LoggedEvent[]): readonly string[] {
  return [...new Set(events.map(({ gateway }) => gateway))].sort();
}

function logLine({ gateway, event, fields }: LoggedEvent): string {
  const shown = SHOWN_FIELDS.filter((name) => (fields[name] ?? null) !== null);
  return [`${gateway}: ${event}`, ...shown.map((name) => `${name}=${fields[name]}`)].join(" ");
}
