/** The Health screen. It lists problems first, with advice and a summary for the installer. */

import type { ComponentChildren, VNode } from "preact";
import type { FindingView } from "../../../api/household/now.ts";
import { number } from "../../shared/format.ts";
import { Head, Icon, Link, settledText } from "../components.tsx";
import { isLost, type LastEvent, liveOf } from "../live.ts";
import { age, t } from "../messages.ts";
import { ClockLink } from "../notices.tsx";
import { noPricesText } from "./prices.tsx";

const GIGABYTE = 1e9;

/** A home that is not a member yet cannot tell that these parts are well. */
const OF_MEMBERS = ["neighbours", "books", "prices"];

export function Health({ status }: { readonly status: LastEvent }): VNode {
  const lines = status.health.map(({ part, state, causes, since }) =>
    [part, state, ...causes.map(({ code }) => code), since].join(" "),
  );
  const shown = status.health.filter(
    ({ part, state }) => !(status.home?.admission && state === "well" && OF_MEMBERS.includes(part)),
  );
  return (
    <>
      <Head screen="health" />
      {!isLost.value && <p class="lead">{t.health[status.health[0]?.state ?? "well"]}</p>}
      <p class="quiet">{t.health.checked(age(status.seconds))}</p>
      <ul class="parts">
        {shown.map((finding) => (
          <Finding key={finding.part} {...finding} status={status} />
        ))}
      </ul>
      <details>
        <summary>{t.health.installer}</summary>
        <p class="quiet">{t.health.summary}</p>
        <code>{[`edso ${status.home?.version ?? ""}`, ...lines].join("\n")}</code>
        <Link to="#code=" text={t.door.installer} />
      </details>
    </>
  );
}

function Finding({
  part,
  state,
  since,
  causes,
  status,
}: FindingView & { readonly status: LastEvent }): VNode {
  const texts = t.parts[part];
  const began =
    since !== null && t.health.since(age((status.nowMs - Date.parse(since)) / 1_000 + status.seconds));
  const isUnpriced = part === "prices" && status.home?.prices === null;
  const isNote = state === "unusual" && !causes.some(({ code }) => code === "PEER_OFFLINE") && !isUnpriced;
  const isAboutChange = causes.some(({ code }) => code.startsWith("CHANGE_"));
  return (
    <li class={state}>
      <Icon name={state === "well" ? state : "warn"} />
      <div>
        <h2>{isNote ? t.health.noted[part] : texts[state]}</h2>
        <p class="quiet">
          {factOf(part, status)} {began}
        </p>
        {state === "bad" && (
          <>
            <p>{texts.means}</p>
            <p>
              <b>{t.health.todo}: </b>
              {texts.todo}
            </p>
          </>
        )}
        {part === "prices" && state !== "well" && <Link to="#/prices" text={t.prices.set} />}
        {part === "clock" && state === "bad" && (
          <p>
            <ClockLink />
          </p>
        )}
        {isAboutChange && <Link to="#/changes" text={t.notices.changes} />}
        {causes.map(({ code, what, next }) => (
          <p class="quiet" lang="en">
            <b>{code}</b>
            {what !== null && ` ${what}: ${next}`}
          </p>
        ))}
      </div>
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
