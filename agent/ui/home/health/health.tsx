/**
 * The Health screen, and the notice that a fault puts on the other screens. Each problem has one cause and one
 * action. The agent's codes and advice are folded away.
 */

import type { ComponentChildren, VNode } from "preact";
import type { FindingView } from "../../../api/household/now.ts";
import { onDemand } from "../../frame/onDemand.tsx";
import { right } from "../../frame/session.ts";
import { ErrorCode } from "../../shared/errorCode.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { number } from "../../shared/format.ts";
import { routeParts } from "../../shared/route.ts";
import { translated } from "../../shared/translated.ts";
import { Head, Icon, settledText } from "../components.tsx";
import { isLost, type LastEvent, liveOf } from "../live.ts";
import { age, t } from "../messages.ts";
import { NoticeBox } from "../notices.tsx";
import { noPricesText } from "../screens/prices.tsx";
import { hasLeft } from "../situation.ts";
import type { HealthTexts } from "../texts/enHealth.ts";
import { type Page, type Problem, problemsOf } from "./problems.ts";
import { problemText } from "./problemText.ts";

const GIGABYTE = 1e9;

/** A home that is not a member cannot tell that these parts are well. */
const OF_MEMBERS = ["neighbours", "books", "prices"];
/** The summary for the installer is in English, like the commands. */
const STATE_WORDS = { well: "ok", unusual: "warning", bad: "fault" } as const;

type StatusProps = { readonly status: LastEvent };

const WithBackup = onDemand(() => import("../../backup/backupAdvice.tsx"));

let texts: HealthTexts;

/** Loads the texts, and returns the components that need them. */
export async function loadHealth() {
  texts = await translated({
    en: async () => (await import("../texts/enHealth.ts")).enHealth,
    de: async () => (await import("../texts/deHealth.ts")).deHealth,
  })();
  return { Health, FaultNotice, MovedOutNotice };
}

function Health({ status }: StatusProps): VNode {
  const isOutside = status.home?.admission !== undefined || hasLeft(status);
  // The notice above this screen describes an admission, with its time or its reason.
  const problems = problemsOf(status.health).filter(
    ({ kind }) => !(isOutside && (kind === "notAdmitted" || kind === "admission")),
  );
  const well = status.health.filter(
    (one) => isWell(one, status) && !(isOutside && OF_MEMBERS.includes(one.part)),
  );
  const lines = status.health.map(({ part, state, causes, since }) =>
    [
      `${part === "books" ? "ledger" : part}:`,
      STATE_WORDS[state],
      ...new Set(causes.map(({ code }) => code)),
      since,
    ].join(" "),
  );
  const releases = (status.home?.neighbours ?? []).flatMap(({ name, release }) =>
    release ? `${name}: edso ${release}` : [],
  );
  return (
    <>
      <Head screen="health" />
      {!isLost.value && <p class="lead">{texts.lead[status.health[0]?.state ?? "well"]}</p>}
      <p class="quiet">{texts.checked(age(status.seconds))}</p>
      <ul class="parts">
        {problems.map((problem) => (
          <ProblemItem key={problem.kind} problem={problem} status={status} />
        ))}
      </ul>
      {right.value === "change" && (
        <WithBackup fallback={() => null}>{({ BackupAdvice }) => <BackupAdvice />}</WithBackup>
      )}
      <ul class="parts">
        {well.map(({ part }) => (
          <li key={part} class="well">
            <Icon name="well" />
            <div>
              <h2>{texts.well[part]}</h2>
              <p class="quiet">{factOf(part, status)}</p>
            </div>
          </li>
        ))}
      </ul>
      <details>
        <summary>{texts.installer}</summary>
        <p class="quiet">{texts.summary}</p>
        <code lang="en">{[`edso ${status.home?.version ?? ""}`, ...lines, ...releases].join("\n")}</code>
        <LinkButton href="#code=" text={t.door.installer} />
      </details>
    </>
  );
}

function FaultNotice({ status }: StatusProps): ComponentChildren {
  const [worst] = problemsOf(status.health);
  if (worst === undefined) return null;
  const { title, means } = problemText(worst, status.home, texts);
  return <NoticeBox kind="bad" title={title} text={means} link={<a href="#/health">{texts.todo}</a>} />;
}

/** The Health screen lists the problem itself. */
function MovedOutNotice(): VNode | null {
  if (routeParts()[0] === "health") return null;
  const { title, means } = texts.problems.movedOut;
  return <NoticeBox title={title} text={means} link={<a href="#/health">{texts.todo}</a>} />;
}

function ProblemItem({ problem, status }: StatusProps & { readonly problem: Problem }): VNode {
  const { state, causes, effects } = problem;
  const { title, means, action, about, screen } = problemText(problem, status.home, texts);
  const sinceMs = Math.min(...causes.flatMap(({ since }) => (since === null ? [] : Date.parse(since))));
  const hasStart = state !== "well" && Number.isFinite(sinceMs);
  return (
    <li class={state}>
      <Icon name={state === "well" ? "none" : "warn"} />
      <div>
        <h2>{title}</h2>
        <p class="quiet">
          {about} {hasStart && texts.since(age((status.nowMs - sinceMs) / 1_000 + status.seconds))}
        </p>
        <p>{means}</p>
        <p>
          <b>{texts.todo}: </b>
          {action}
        </p>
        {screen && <LinkButton href={`#/${screen}`} text={screenText(screen)} />}
        <details>
          <summary>{texts.details}</summary>
          <Causes causes={causes} />
          {effects.map((effect) => (
            <>
              <p>{texts.effect(problemText(effect, status.home, texts).title)}</p>
              <Causes causes={effect.causes} />
            </>
          ))}
        </details>
      </div>
    </li>
  );
}

/** A part of a page has the page's text, unless it has its own. */
function screenText(screen: string): string {
  return texts.screens[screen as Page] ?? texts.screens[screen.split("/")[0] as Page];
}

/** A subject of several words is English, so only a name or an address is quoted. */
function Causes({ causes }: Pick<Problem, "causes">): ComponentChildren {
  return causes.map(({ code, what, next, subject }) => {
    const quoted = subject === null || subject.includes(" ") ? "" : subject;
    return <ErrorCode code={code} english={what === null ? "" : `${what}: ${next}`} quoted={quoted} />;
  });
}

/** A part is listed as well only if nothing else on the screen says otherwise. */
function isWell({ part, state, causes }: FindingView, { health }: LastEvent): boolean {
  const isInDoubt = causes.some(({ code }) =>
    /^(METER_ASLEEP|CLOCK_|PEERS_|REACH_NOBODY|SENDER_)/.test(code),
  );
  const isStalled =
    part === "books" && health.some((one) => one.part === "neighbours" && one.state === "bad");
  return state === "well" && !isInDoubt && !isStalled;
}

function factOf(part: FindingView["part"], status: LastEvent): ComponentChildren {
  const live = liveOf(status);
  if (live === null) return null;
  const { home, power, seconds } = live;
  return {
    agent: null,
    clock: null,
    region: home.uploads && <a href="#/data">{t.screens.data}</a>,
    prices: home.prices === null && noPricesText(live),
    meters: power && `${t.now.measured(age(power.ageSeconds + seconds))}.`,
    neighbours: texts.reach(home.voters.connected, home.voters.total),
    books: settledText(live),
    disk: texts.free(home.freeBytes === null ? t.unknown : `${number(home.freeBytes / GIGABYTE, 1)} GB`),
    software: `edso ${home.version}`,
  }[part];
}
