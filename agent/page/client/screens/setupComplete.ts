/**
 * Step 3 of the wizard, shown once the home belongs to a street. It has a short status and a link to the
 * dashboard.
 */

import type { FoundingState } from "../../../ports/founding.ts";
import type { AgentState, PageState } from "../../pageState.ts";
import { type Child, h } from "../dom.ts";
import { notice, quiet } from "../formControls.ts";
import { powerText } from "../locale.ts";
import { t } from "../messages.ts";
import { heading } from "../stepParts.ts";
import type { Ui } from "../ui.ts";
import { admission } from "./admission.ts";
import { invitation, invite } from "./invite.ts";

export function setupComplete(
  ui: Ui,
  state: PageState,
  place: Extract<FoundingState, { kind: "member" }>,
): Child {
  if (ui.invitation !== null) return invitation(ui.invitation);
  const { agent, neighbours } = state;
  const homes = agent?.homes ?? place.members;
  const waiting = neighbours.filter(({ hasGenesis }) => hasGenesis === false);
  return [
    heading(3, t.settled.title),
    h("p", { class: "lead" }, t.settled.street(place.microgridId, homes.length)),
    !homes.includes(place.name) && notice(t.invited.soon),
    agent?.hasPrices === false &&
      notice(t.prices.none, h("p", {}, t.prices.noneText), pricesLink(t.prices.set)),
    agent === null ? notice(t.settled.noAgent) : agentPart(agent),
    handOver(state.ownerCode),
    h("section", {}, h("h2", {}, t.settled.code(place.code)), quiet(t.settled.codeText)),
    h(
      "section",
      {},
      h("h2", {}, t.settled.homes),
      h("ul", { class: "rows" }, ...homes.map((name) => homeRow(name, place.name, neighbours))),
      waiting.length > 0 && quiet(t.settled.hasNotText),
    ),
    agent?.hasPrices !== false && pricesLink(t.change.title),
    admission(ui, place.members),
    invite(ui),
  ];
}

function pricesLink(text: string): Child {
  return h("p", { class: "buttons" }, h("a", { class: "button", href: "#/prices" }, text));
}

function handOver(code: string | null): Child {
  return h(
    "section",
    {},
    h("h2", {}, t.settled.household),
    code !== null && quiet(t.settled.ownerCode(code)),
    h("a", { class: "button main", href: code === null ? "#/now" : `#/start/${code}` }, t.settled.open),
  );
}

function agentPart({ height, isClockSet, meters, connected, others }: AgentState): Child {
  return [
    !isClockSet && notice(t.settled.clock),
    h("section", {}, h("h2", {}, t.settled.meters), h("ul", { class: "rows" }, ...meters.map(meterRow))),
    h(
      "section",
      {},
      h("h2", {}, t.settled.books),
      h("p", { role: "status" }, height === 0 ? t.settled.noBlock : t.settled.blocks(height)),
      quiet(t.settled.neighbours(connected, others)),
    ),
  ];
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

function homeRow(name: string, own: string, neighbours: PageState["neighbours"]): Child {
  const found = neighbours.find((neighbour) => neighbour.name === name);
  const has =
    found?.hasGenesis === false ? t.settled.hasNot : found?.hasGenesis === true ? t.settled.has : "";
  return h("li", {}, h("b", {}, name), h("span", { class: "quiet" }, name === own ? t.settled.you : has));
}
