/**
 * Step 3 of the wizard, shown once the home belongs to a street. It has a short status and a link to the
 * dashboard.
 */

import type { FoundingState } from "../../ports/founding.ts";
import type { AgentState, PageState } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { notice, quiet } from "../shared/formControls.ts";
import { powerText } from "../shared/locale.ts";
import { heading, homeText } from "../stepParts.ts";
import type { Ui } from "../ui.ts";
import { admission } from "./admission.ts";
import { invitation, invite } from "./invite.ts";
import { joiningHomes, ownAdmission } from "./joining.ts";

export function setupComplete(
  ui: Ui,
  state: PageState,
  place: Extract<FoundingState, { kind: "member" }>,
): Child {
  if (ui.invitation !== null) return invitation(ui.invitation);
  const { agent, neighbours } = state;
  const homes = agent?.homes ?? place.members;
  const isAlone = homes.every((name) => name === place.name);
  const waiting = neighbours.filter(({ hasGenesis }) => hasGenesis === false);
  if (agent?.admission)
    return [
      heading(3, agent.admission.state === "failed" ? t.invited.title : t.settled.title),
      h("p", { class: "lead" }, place.microgridId),
      ownAdmission(ui, agent.admission),
      h("div", {}, !agent.isClockSet && clockNotice()),
      handOver(state.ownerCode, place.code),
      meterPart(agent),
    ];
  return [
    heading(3, t.settled.title),
    h("p", { class: "lead" }, t.settled.street(place.microgridId, homes.length)),
    notices(ui, agent, isAlone),
    invite(ui, isAlone),
    handOver(state.ownerCode, place.code),
    h("div", {}, agent !== null && agentPart(agent)),
    h(
      "section",
      {},
      h("h2", {}, t.settled.homes),
      h("ul", { class: "rows" }, ...homes.map((name) => homeRow(ui, name, place.name))),
      waiting.length > 0 && quiet(t.settled.hasNotText),
    ),
    admission(ui, homes),
    agent?.hasPrices !== false && link("#/prices", t.change.title),
  ];
}

/** The notices share one element, so that the forms below them keep their state when a notice appears. */
function notices(ui: Ui, agent: AgentState | null, isAlone: boolean): Child {
  const joining = agent?.joining ?? [];
  return h(
    "div",
    {},
    agent?.hasRefusedChange === true && notice(t.change.refused, link("#/changes", t.change.list)),
    isAlone && joining.length === 0 && notice(t.settled.alone, h("p", {}, t.settled.aloneText)),
    agent !== null &&
      agent.others > 0 &&
      agent.connected === 0 &&
      notice(t.settled.unreached, h("p", {}, t.settled.unreachedText)),
    agent?.hasPrices === false &&
      notice(t.prices.none, h("p", {}, t.prices.noneText), link("#/prices", t.prices.set)),
    agent === null && notice(t.settled.noAgent, h("p", {}, t.settled.noAgentText)),
    (agent?.isClockSet === false || ui.fault?.refusal?.code === "FOUNDING_CLOCK") && clockNotice(),
    joiningHomes(ui, joining),
  );
}

function clockNotice(): Child {
  return notice(t.clock.unset, h("p", {}, t.settled.clock), link("#/gateway", t.clock.title));
}

function link(href: string, text: string): Child {
  return h("p", { class: "buttons" }, h("a", { class: "button", href }, text));
}

function handOver(ownerCode: string | null, setupCode: string): Child {
  return h(
    "section",
    {},
    h("h2", {}, t.settled.household),
    quiet(t.settled.sheetText),
    h(
      "p",
      { class: "buttons" },
      h("a", { class: "button main", href: "#/gateway" }, t.sheet.title),
      h(
        "a",
        { class: "button", href: ownerCode === null ? "#/now" : `#/start/${ownerCode}` },
        t.settled.open,
      ),
    ),
    h("p", { class: "warning" }, t.settled.code(setupCode)),
    quiet(t.settled.codeText),
  );
}

function agentPart(agent: AgentState): Child {
  const { height, connected, others } = agent;
  return [
    meterPart(agent),
    h(
      "section",
      {},
      h("h2", {}, t.settled.books),
      h("p", { role: "status" }, height === 0 ? t.settled.noBlock : t.settled.blocks(height)),
      quiet(t.settled.neighbours(connected, others)),
    ),
  ];
}

function meterPart({ meters }: AgentState): Child {
  return h("section", {}, h("h2", {}, t.settled.meters), h("ul", { class: "rows" }, ...meters.map(meterRow)));
}

function meterRow({ role, powerW, ageSeconds }: AgentState["meters"][number]): Child {
  const name = t.roles[role as keyof typeof t.roles] ?? role;
  if (ageSeconds === null) return h("li", {}, name, h("span", { class: "quiet" }, t.settled.neverRead));
  // Generation is measured as export, which is negative.
  const shown = powerW === null ? null : powerText(role === "generation" ? -powerW : powerW);
  return h(
    "li",
    {},
    h("span", {}, name, h("small", {}, t.settled.reading(t.age(ageSeconds)))),
    shown !== null && h("b", {}, `${shown.value} ${shown.unit}`),
  );
}

function homeRow(ui: Ui, name: string, own: string): Child {
  const found = ui.state?.neighbours.find((neighbour) => neighbour.name === name);
  const has =
    found?.hasGenesis === false ? t.settled.hasNot : found?.hasGenesis === true ? t.settled.has : "";
  return h(
    "li",
    {},
    h("bdi", {}, homeText(ui, name)),
    h("span", { class: "quiet" }, name === own ? t.settled.you : has),
  );
}
