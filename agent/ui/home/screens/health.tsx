/** The Health screen. It lists problems first, with advice and a summary for the installer. */

import type { ComponentChildren } from "preact";
import type { FindingView } from "../../../api/household/now.ts";
import { number } from "../../shared/format.ts";
import { quiet } from "../../shared/formControls.tsx";
import { head, icon, lead, settledText } from "../components.tsx";
import { isLost, type LastEvent, liveOf } from "../live.ts";
import { age, t } from "../messages.ts";
import { clockLink } from "../notices.tsx";
import { noPricesText } from "./prices.tsx";

const GIGABYTE = 1e9;
/** A home that is not a member yet cannot tell that these parts are well. */
const OF_MEMBERS = ["neighbours", "books", "prices"];

export function health(status: LastEvent): ComponentChildren {
  const lines = status.health.map(({ part, state, causes, since }) =>
    [part, state, ...causes.map(({ code }) => code), since].join(" "),
  );
  const shown = status.health.filter(
    ({ part, state }) => !(status.home?.admission && state === "well" && OF_MEMBERS.includes(part)),
  );
  return [
    head("health"),
    !isLost && lead(t.health[status.health[0]?.state ?? "well"]),
    quiet(t.health.checked(age(status.seconds))),
    <ul class="parts">{shown.map((finding) => part(finding, status))}</ul>,
    <details>
      <summary>{t.health.installer}</summary>
      {quiet(t.health.summary)}
      <code>{[`edso ${status.home?.version ?? ""}`, ...lines].join("\n")}</code>
      <a class="button" href="#code=">
        {t.door.installer}
      </a>
    </details>,
  ];
}

function part({ part, state, since, causes }: FindingView, status: LastEvent): ComponentChildren {
  const texts = t.parts[part];
  const began =
    since !== null && t.health.since(age((status.nowMs - Date.parse(since)) / 1_000 + status.seconds));
  const isUnpriced = part === "prices" && status.home?.prices === null;
  const about = [
    <h2>
      {state === "unusual" && !causes.some(({ code }) => code === "PEER_OFFLINE") && !isUnpriced
        ? t.health.noted[part]
        : texts[state]}
    </h2>,
    <p class="quiet">
      {factOf(part, status)} {began}
    </p>,
    state === "bad" && [
      <p>{texts.means}</p>,
      <p>
        <b>{`${t.health.todo}: `}</b>
        {texts.todo}
      </p>,
    ],
    part === "prices" && state !== "well" && (
      <a class="button" href="#/prices">
        {t.prices.set}
      </a>
    ),
    part === "clock" && state === "bad" && <p>{clockLink()}</p>,
    causes.some(({ code }) => code.startsWith("CHANGE_")) && (
      <a class="button" href="#/changes">
        {t.notices.changes}
      </a>
    ),
    causes.map(({ code, what, next }) => (
      <p class="quiet" lang="en">
        <b>{code}</b>
        {what !== null && ` ${what}: ${next}`}
      </p>
    )),
  ];
  return (
    <li class={state}>
      {icon(state === "well" ? state : "warn")}
      <div>{about}</div>
    </li>
  );
}

function factOf(part: FindingView["part"], status: LastEvent): ComponentChildren {
  const live = liveOf(status);
  if (live === null) return null;
  const { home, power, seconds } = live;
  return {
    agent: null,
    clock: null,
    region: null,
    prices: home.prices === null && noPricesText(live),
    meters: power && `${t.now.measured(age(power.ageSeconds + seconds))}.`,
    neighbours: t.health.reach(home.voters.connected, home.voters.total),
    books: settledText(live),
    disk: t.health.free(home.freeBytes === null ? t.unknown : `${number(home.freeBytes / GIGABYTE, 1)} GB`),
    software: `edso ${home.version}`,
  }[part];
}
