/** Selects the single most important notice to show above the dashboard's figures. */

import type { ComponentChildren } from "preact";
import { amount, energy } from "../shared/format.ts";
import { intervalText } from "./components.tsx";
import { isLost, type LastEvent, type Live, liveOf } from "./live.ts";
import { t, unitWord } from "./messages.ts";
import { creditLeft, dueOrder } from "./situation.ts";

/** The fraction of the credit limit above which the user is warned. */
const NEAR_LIMIT = 0.8;

const OF_RECORDS = [
  "RECORDS_ASKED_FOR",
  "RECORDS_READ_BY_REGULATOR",
  "RECORDS_INQUIRY_MADE",
  "RECORDS_INQUIRY_COMING",
] as const;

/**
 * Returns the notice for the current tab. The Health tab lists faults itself, and notices that are not faults
 * appear only on the Now tab. Missing prices are also reported on the Money tab.
 *
 * @param joining the notice of a home that is not a member yet, or null
 */
export function noticeOf(
  status: LastEvent | null,
  tab: string,
  joining: ComponentChildren = null,
): ComponentChildren {
  if (isLost) return box("bad", t.notices.lost, t.notices.lostText);
  if (status === null) return null;
  if (tab === "health") return joining;
  const [worst] = status.health;
  if (worst?.state === "bad") {
    const { bad, means } = t.parts[worst.part];
    const todo = <a href="#/health">{t.health.todo}</a>;
    return box("bad", bad, means, worst.part === "clock" ? [todo, " ", clockLink()] : todo);
  }
  const live = liveOf(status);
  if (live === null || joining !== null) return [joining, live && refused(live)];
  if (tab !== "now") return tab === "money" && noPrices(live);
  return (
    order(live) ??
    refused(live) ??
    vote(live) ??
    records(live) ??
    noPrices(live) ??
    credit(live) ??
    calm(live)
  );
}

/** Returns the link to the page on which the owner can give the gateway the time of this device. */
export function clockLink(): ComponentChildren {
  return <a href="#/gateway">{t.setClock}</a>;
}

function noPrices(live: Live): ComponentChildren {
  if (live.home.prices !== null || live.home.pricesFrom !== undefined) return null;
  const { unusual, means } = t.parts.prices;
  return box("ask", unusual, means, <a href="#/prices">{t.prices.set}</a>);
}

function order(live: Live): ComponentChildren {
  const due = dueOrder(live);
  if (due === undefined) return null;
  // The user has nothing to do if the inverter follows the curtailment order automatically.
  if (due.kind === "generation" && due.reason === null) return null;
  const { title, text } = t.notices[due.kind];
  return box("ask", title(energy(due.maxWh), intervalText(live, due.interval)), text);
}

function refused({ health }: Live): ComponentChildren {
  const isRefused = health.some(({ causes }) => causes.some(({ code }) => code === "CHANGE_REFUSED"));
  return isRefused ? box("bad", t.notices.refused, "", <a href="#/changes">{t.notices.changes}</a>) : null;
}

function vote({ home: { ownVote } }: Live): ComponentChildren {
  const link = <a href="#/neighbours/votes">{t.votes.title}</a>;
  if (ownVote?.isStopped) return box("bad", t.votes.stopped, t.votes.stoppedText, link);
  return ownVote?.due.length ? box("ask", t.votes.due, "", link) : null;
}

function records({ health }: Live): ComponentChildren {
  const found = OF_RECORDS.find((one) =>
    health.some(({ causes }) => causes.some(({ code }) => code === one)),
  );
  return found ? box("ask", t.notices[found], "", <a href="#/data">{t.screens.data}</a>) : null;
}

function credit(live: Live): ComponentChildren {
  const [left, limit] = [creditLeft(live), Number(live.home.account?.creditLimit)];
  if (left === null || (left > 0 && limit - left <= NEAR_LIMIT * limit)) return null;
  return box("", t.notices.credit(`${amount(left)} ${unitWord()}`.trim()), t.money.limit(amount(-limit)));
}

function calm({ health }: Live): ComponentChildren {
  const found = health.find(({ causes }) =>
    causes.some(({ code }) => code === "CLOCK_FROM_PEERS" || code === "LEDGER_CATCHES_UP"),
  );
  return found !== undefined && box("", t.parts[found.part].unusual, t.notices.calm);
}

export function box(
  kind: string,
  title: string,
  text: string,
  link: ComponentChildren = null,
): ComponentChildren {
  return (
    <div class={`notice ${kind}`}>
      <b>{title}</b>
      <p>{text}</p>
      {link}
    </div>
  );
}
