/**
 * Step 3 of the wizard, shown once the home belongs to a street. It has a short status and a link to the
 * dashboard.
 */

import type { ComponentChildren } from "preact";
import type { FoundingState } from "../../ports/founding.ts";
import type { AgentState, PageState } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { notice, quiet } from "../shared/formControls.tsx";
import { powerText } from "../shared/locale.ts";
import { heading, homeText } from "../stepParts.tsx";
import type { Ui } from "../ui.ts";
import { admission } from "./admission.tsx";
import { invitation, invite } from "./invite.tsx";
import { joiningHomes, ownAdmission } from "./joining.tsx";

export function setupComplete(
  ui: Ui,
  state: PageState,
  place: Extract<FoundingState, { kind: "member" }>,
): ComponentChildren {
  if (ui.invitation !== null) return invitation(ui.invitation);
  const { agent, neighbours } = state;
  const homes = agent?.homes ?? place.members;
  const isAlone = homes.every((name) => name === place.name);
  const waiting = neighbours.filter(({ hasGenesis }) => hasGenesis === false);
  if (agent?.admission)
    return [
      heading(3, agent.admission.state === "failed" ? t.invited.title : t.settled.title),
      <p class="lead">{place.microgridId}</p>,
      ownAdmission(ui, agent.admission),
      <div>{!agent.isClockSet && clockNotice()}</div>,
      handOver(state.ownerCode, place.code),
      meterPart(agent),
    ];
  return [
    heading(3, t.settled.title),
    <p class="lead">{t.settled.street(place.microgridId, homes.length)}</p>,
    notices(ui, agent, isAlone),
    invite(ui, isAlone),
    handOver(state.ownerCode, place.code),
    <div>{agent !== null && agentPart(agent)}</div>,
    <section>
      <h2>{t.settled.homes}</h2>
      <ul class="rows">{homes.map((name) => homeRow(ui, name, place.name))}</ul>
      {waiting.length > 0 && quiet(t.settled.hasNotText)}
    </section>,
    admission(ui, homes),
    agent?.hasPrices !== false && link("#/prices", t.change.title),
  ];
}

/** The notices share one element, so that the forms below them keep their state when a notice appears. */
function notices(ui: Ui, agent: AgentState | null, isAlone: boolean): ComponentChildren {
  const joining = agent?.joining ?? [];
  return (
    <div>
      {agent?.hasRefusedChange === true && notice(t.change.refused, link("#/changes", t.change.list))}
      {isAlone && joining.length === 0 && notice(t.settled.alone, <p>{t.settled.aloneText}</p>)}
      {agent !== null &&
        agent.others > 0 &&
        agent.connected === 0 &&
        notice(t.settled.unreached, <p>{t.settled.unreachedText}</p>)}
      {agent?.hasPrices === false &&
        notice(t.prices.none, <p>{t.prices.noneText}</p>, link("#/prices", t.prices.set))}
      {agent === null && notice(t.settled.noAgent, <p>{t.settled.noAgentText}</p>)}
      {(agent?.isClockSet === false || ui.fault?.refusal?.code === "FOUNDING_CLOCK") && clockNotice()}
      {joiningHomes(ui, joining)}
    </div>
  );
}

function clockNotice(): ComponentChildren {
  return notice(t.clock.unset, <p>{t.settled.clock}</p>, link("#/gateway", t.clock.title));
}

function link(href: string, text: string): ComponentChildren {
  return (
    <p class="buttons">
      <a class="button" href={href}>
        {text}
      </a>
    </p>
  );
}

function handOver(ownerCode: string | null, setupCode: string): ComponentChildren {
  return (
    <section>
      <h2>{t.settled.household}</h2>
      {quiet(t.settled.sheetText)}
      <p class="buttons">
        <a class="button main" href="#/gateway">
          {t.sheet.title}
        </a>
        <a class="button" href={ownerCode === null ? "#/now" : `#/start/${ownerCode}`}>
          {t.settled.open}
        </a>
      </p>
      <p class="warning">{t.settled.code(setupCode)}</p>
      {quiet(t.settled.codeText)}
    </section>
  );
}

function agentPart(agent: AgentState): ComponentChildren {
  const { height, connected, others } = agent;
  return [
    meterPart(agent),
    <section>
      <h2>{t.settled.books}</h2>
      <p role="status">{height === 0 ? t.settled.noBlock : t.settled.blocks(height)}</p>
      {quiet(t.settled.neighbours(connected, others))}
    </section>,
  ];
}

function meterPart({ meters }: AgentState): ComponentChildren {
  return (
    <section>
      <h2>{t.settled.meters}</h2>
      <ul class="rows">{meters.map(meterRow)}</ul>
    </section>
  );
}

function meterRow({ role, powerW, ageSeconds }: AgentState["meters"][number]): ComponentChildren {
  const name = t.roles[role as keyof typeof t.roles] ?? role;
  if (ageSeconds === null)
    return (
      <li>
        {name}
        <span class="quiet">{t.settled.neverRead}</span>
      </li>
    );
  // Generation is measured as export, which is negative.
  const shown = powerW === null ? null : powerText(role === "generation" ? -powerW : powerW);
  return (
    <li>
      <span>
        {name}
        <small>{t.settled.reading(t.age(ageSeconds))}</small>
      </span>
      {shown !== null && <b>{`${shown.value} ${shown.unit}`}</b>}
    </li>
  );
}

function homeRow(ui: Ui, name: string, own: string): ComponentChildren {
  const found = ui.state?.neighbours.find((neighbour) => neighbour.name === name);
  const has =
    found?.hasGenesis === false ? t.settled.hasNot : found?.hasGenesis === true ? t.settled.has : "";
  return (
    <li>
      <bdi>{homeText(ui, name)}</bdi>
      <span class="quiet">{name === own ? t.settled.you : has}</span>
    </li>
  );
}
