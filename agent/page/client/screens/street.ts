/** Step 2 of the wizard: joining a street or creating one. */

import type { FoundingState } from "../../../ports/founding.ts";
import { type Child, h } from "../dom.ts";
import { button, notice } from "../formControls.ts";
import { t } from "../messages.ts";
import { heading } from "../stepParts.ts";
import { perform, type Ui, updateDraft } from "../ui.ts";
import { key } from "./adminKey.ts";
import { firstPrices } from "./firstPrices.ts";
import { joinByInvitation } from "./joinByInvitation.ts";
import { neighbours } from "./neighbours.ts";
import { streetSettings } from "./streetSettings.ts";

export function street(ui: Ui, place: Extract<FoundingState, { kind: "waiting" }>): Child {
  // The street's settings are stored on the gateway, so they apply on every device.
  const terms = ui.state?.terms;
  if (terms && !ui.draft.isEverybodyIn) return neighbours(ui);
  if (terms) return ui.draft.arePricesChosen ? key(ui, terms, place.name) : firstPrices(ui, terms);
  switch (ui.draft.street) {
    case "begin":
      return streetSettings(ui);
    case "join":
      return join(place);
    case "invited":
      return joinByInvitation(ui);
    case null:
      return [
        heading(2, t.street.title),
        h("p", { class: "lead" }, t.street.lead(place.name)),
        h(
          "ul",
          { class: "ways" },
          optionButton(t.street.join, t.street.joinText, () => updateDraft({ street: "join" })),
          optionButton(t.invited.title, t.invited.way, () => updateDraft({ street: "invited" })),
          optionButton(t.street.begin, t.street.beginText, () => updateDraft({ street: "begin" })),
        ),
        h(
          "p",
          { class: "buttons" },
          button(t.street.change, () => change(ui, place.name), "link"),
        ),
      ];
    default:
      return ui.draft.street satisfies never;
  }
}

export function confirmed(founder: string): Child {
  return [heading(2, t.street.confirmed(founder)), h("p", { class: "lead" }, t.street.confirmedText)];
}

function join({ name, code }: Extract<FoundingState, { kind: "waiting" }>): Child {
  return [
    heading(2, t.street.codeTitle),
    // The spaces make a screen reader spell out the code.
    h("p", { class: "display", "aria-label": [...code].join(" ") }, code),
    h("p", { class: "lead" }, t.street.codeText),
    notice(name, h("p", { role: "status" }, t.street.waiting)),
    button(t.back, () => updateDraft({ street: null })),
  ];
}

/** Returns to step 1 and scans again. The meter settings entered on this device are kept. */
function change({ draft }: Ui, name: string): void {
  updateDraft({ isChanging: true, home: draft.home === "" ? name : draft.home });
  void perform("scan", { sweep: "short" });
}

function optionButton(title: string, text: string, onclick: () => void): Child {
  return h(
    "li",
    {},
    h("button", { type: "button", class: "way", onclick }, h("b", {}, title), h("span", {}, text)),
  );
}
