/** Step 2 of the wizard: joining a street or creating one. */

import type { FoundingState } from "../../ports/founding.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, notice, quiet } from "../shared/formControls.ts";
import { backButton, faultOf, heading, homeText } from "../stepParts.ts";
import { perform, type Ui, updateDraft } from "../ui.ts";
import { key } from "./adminKey.ts";
import { clock } from "./clock.ts";
import { firstPrices } from "./firstPrices.ts";
import { joinByInvitation } from "./joinByInvitation.ts";
import { changeHousehold } from "./meters.ts";
import { neighbours } from "./neighbours.ts";
import { offeredTerms } from "./recordTerms.ts";
import { streetSettings } from "./streetSettings.ts";

export function street(ui: Ui, place: Extract<FoundingState, { kind: "waiting" }>): Child {
  // The street's first interval follows from the clock, so a street cannot be created without it.
  if (ui.state?.clock.isSet === false && (ui.state.terms !== null || ui.draft.street === "begin"))
    return clock(
      ui,
      ui.state.clock,
      backButton(() => startOver(ui)),
    );
  // The street's settings are stored on the gateway, so they apply on every device.
  const terms = ui.state?.terms;
  if (terms && !ui.draft.isEverybodyIn) return neighbours(ui);
  // A separate Regulator signs the prices later.
  if (terms && (ui.draft.arePricesChosen || terms.records?.inquiry)) return key(ui, terms, place.name);
  if (terms) return firstPrices(ui, terms);
  switch (ui.draft.street) {
    case "begin":
      return streetSettings(ui);
    case "join":
      return join(place);
    case "invited":
      return joinByInvitation(ui, offeredTerms(ui, place.offered, t.records.acceptedJoin));
    case null:
      return [
        heading(2, t.street.title),
        h("p", { class: "lead" }, t.street.lead(homeText(ui, place.name))),
        h(
          "ul",
          { class: "ways" },
          optionButton(t.invited.title, t.invited.way, () => updateDraft({ street: "invited" })),
          optionButton(t.street.begin, t.street.beginText, () => updateDraft({ street: "begin" })),
          optionButton(t.street.join, t.street.joinText, () => updateDraft({ street: "join" })),
        ),
        h(
          "p",
          { class: "buttons" },
          button(t.street.change, () => changeHousehold(ui, {}), "link"),
        ),
      ];
    default:
      return ui.draft.street satisfies never;
  }
}

/** Renders the wait for the street. The home can leave it, in case the other gateway never creates the street. */
export function confirmed(
  ui: Ui,
  { founder, code, offered }: Extract<FoundingState, { kind: "confirmed" }>,
): Child {
  const leave = async () => (await perform("street/leave")) && updateDraft({ street: null });
  return [
    heading(2, t.street.confirmed(founder)),
    h("p", { class: "lead" }, offered?.isAccepted === false ? "" : t.street.confirmedText),
    offeredTerms(ui, offered, t.records.acceptedWait),
    h(
      "details",
      {},
      h("summary", {}, t.street.stuck),
      quiet(t.street.stuckText(code)),
      faultOf(ui, "street/leave"),
      h(
        "p",
        { class: "buttons" },
        button(t.street.leave, () => void leave()),
      ),
    ),
  ];
}

function join({ name, code }: Extract<FoundingState, { kind: "waiting" }>): Child {
  return [
    heading(2, t.street.codeTitle),
    // The spaces make a screen reader spell out the code.
    h("p", { class: "display", "aria-label": [...code].join(" ") }, code),
    h("p", { class: "lead" }, t.street.codeText),
    notice(name, h("p", { role: "status" }, t.street.waiting)),
    quiet(t.street.notListed),
    h(
      "p",
      { class: "buttons" },
      backButton(() => updateDraft({ street: null })),
    ),
  ];
}

function startOver({ state }: Ui): void {
  updateDraft({ street: null });
  if (state?.terms) void perform("street/terms", null);
}

function optionButton(title: string, text: string, onclick: () => void): Child {
  return h(
    "li",
    {},
    h("button", { type: "button", class: "way", onclick }, h("b", {}, title), h("span", {}, text)),
  );
}
