/** Selects the single most important notice to show above the dashboard's figures. */

import type { ComponentChildren, VNode } from "preact";
import { amount, energy } from "../shared/format.ts";
import { intervalText } from "./components.tsx";
import { isLost, type LastEvent, type Live, liveOf } from "./live.ts";
import { t, unitWord } from "./messages.ts";
import { creditLeft, dueOrder, hasLeft } from "./situation.ts";

/** The fraction of the credit limit above which the user is warned. */
const NEAR_LIMIT = 0.8;

const OF_RECORDS = [
  "RECORDS_ASKED_FOR",
  "RECORDS_READ_BY_REGULATOR",
  "RECORDS_INQUIRY_MADE",
  "RECORDS_INQUIRY_COMING",
] as const;

const CALM = ["LEDGER_CATCHES_UP", "CLOCK_FROM_PEERS"] as const;

type Message = Readonly<{
  kind?: "bad" | "ask" | "";
  title: string;
  text?: string;
  link?: ComponentChildren;
}>;

type Props = {
  readonly status: LastEvent | null;
  readonly tab: string;
  /** The notice of a home that is not a member yet. */
  readonly joining?: ComponentChildren;
  /** The notice of the worst problem. */
  readonly fault?: ComponentChildren;
};

/**
 * Shows the notice for the current tab. The Health tab lists faults itself, and notices that are not faults
 * appear only on the Now tab. Missing prices are also reported on the Money tab.
 */
export function TopNotice({ status, tab, joining, fault }: Props): ComponentChildren {
  if (isLost.value) return <NoticeBox kind="bad" title={t.notices.lost} text={t.notices.lostText} />;
  // The frame has the notice of a home that has left.
  if (status === null || hasLeft(status)) return null;
  if (tab === "health") return joining;
  if (status.health[0]?.state === "bad") return fault;
  const live = liveOf(status);
  const message = live && (joining ? refused(live) : messageFor(live, tab));
  return (
    <>
      {joining}
      {message && <NoticeBox {...message} />}
    </>
  );
}

export function NoticeBox({ kind = "", title, text, link }: Message): VNode {
  return (
    <div class={`notice ${kind}`}>
      <b>{title}</b>
      <p>{text}</p>
      {link}
    </div>
  );
}

function messageFor(live: Live, tab: string): Message | null {
  if (tab !== "now") return tab === "money" ? noPrices(live) : null;
  const byImportance = [order, refused, vote, records, noPrices, credit, calm];
  return byImportance.map((messageOf) => messageOf(live)).find((one) => one !== null) ?? null;
}

function noPrices(live: Live): Message | null {
  if (live.home.prices !== null || live.home.pricesFrom !== undefined) return null;
  return { kind: "ask", ...t.notices.noPrices, link: <a href="#/prices">{t.prices.set}</a> };
}

function order(live: Live): Message | null {
  const due = dueOrder(live);
  if (due === undefined) return null;
  // The user has nothing to do if the inverter follows the curtailment order automatically.
  if (due.kind === "generation" && due.reason === null) return null;
  const { title, text } = t.notices[due.kind];
  return { kind: "ask", title: title(energy(due.maxWh), intervalText(live, due.interval)), text };
}

function refused(live: Live): Message | null {
  if (!findingWith(live, "CHANGE_REFUSED")) return null;
  return { kind: "bad", title: t.notices.refused, link: <a href="#/changes">{t.notices.changes}</a> };
}

function vote({ home: { ownVote } }: Live): Message | null {
  const link = <a href="#/neighbours/votes">{t.votes.title}</a>;
  if (ownVote?.isStopped) return { kind: "bad", title: t.votes.stopped, text: t.votes.stoppedText, link };
  return ownVote?.due.length ? { kind: "ask", title: t.votes.due, link } : null;
}

function records(live: Live): Message | null {
  const code = OF_RECORDS.find((one) => findingWith(live, one));
  return code ? { kind: "ask", title: t.notices[code], link: <a href="#/data">{t.screens.data}</a> } : null;
}

function credit(live: Live): Message | null {
  const left = creditLeft(live);
  const limit = Number(live.home.account?.creditLimit);
  if (left === null || (left > 0 && limit - left <= NEAR_LIMIT * limit)) return null;
  const title = t.notices.credit(`${amount(left)} ${unitWord()}`.trim());
  return { title, text: t.money.limit(amount(-limit)) };
}

function calm(live: Live): Message | null {
  const code = CALM.find((one) => findingWith(live, one));
  return code ? { title: t.notices[code], text: t.notices.calm } : null;
}

function findingWith({ health }: Live, wanted: string): Live["health"][number] | undefined {
  return health.find(({ causes }) => causes.some(({ code }) => code === wanted));
}
