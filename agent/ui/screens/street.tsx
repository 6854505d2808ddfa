/** Step 2 of the wizard: joining a street or creating one. */

import type { ComponentChildren } from "preact";
import type { FoundingState } from "../../ports/founding.ts";
import { t } from "../messages.ts";
import { button, notice, quiet } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, homeText } from "../stepParts.tsx";
import { perform, type Ui, updateDraft } from "../ui.ts";
import { key } from "./adminKey.tsx";
import { clock } from "./clock.tsx";
import { firstPrices } from "./firstPrices.tsx";
import { joinByInvitation } from "./joinByInvitation.tsx";
import { changeHousehold } from "./meters.tsx";
import { neighbours } from "./neighbours.tsx";
import { offeredTerms } from "./recordTerms.tsx";
import { streetSettings } from "./streetSettings.tsx";

export function street(ui: Ui, place: Extract<FoundingState, { kind: "waiting" }>): ComponentChildren {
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
        <p class="lead">{t.street.lead(homeText(ui, place.name))}</p>,
        <ul class="ways">
          {optionButton(t.invited.title, t.invited.way, () => updateDraft({ street: "invited" }))}
          {optionButton(t.street.begin, t.street.beginText, () => updateDraft({ street: "begin" }))}
          {optionButton(t.street.join, t.street.joinText, () => updateDraft({ street: "join" }))}
        </ul>,
        <p class="buttons">{button(t.street.change, () => changeHousehold(ui, {}), "link")}</p>,
      ];
    default:
      return ui.draft.street satisfies never;
  }
}

/** Renders the wait for the street. The home can leave it, in case the other gateway never creates the street. */
export function confirmed(
  ui: Ui,
  { founder, code, offered }: Extract<FoundingState, { kind: "confirmed" }>,
): ComponentChildren {
  const leave = async () => (await perform("street/leave")) && updateDraft({ street: null });
  return [
    heading(2, t.street.confirmed(founder)),
    <p class="lead">{offered?.isAccepted === false ? "" : t.street.confirmedText}</p>,
    offeredTerms(ui, offered, t.records.acceptedWait),
    <details>
      <summary>{t.street.stuck}</summary>
      {quiet(t.street.stuckText(code))}
      {faultOf(ui, "street/leave")}
      <p class="buttons">{button(t.street.leave, () => void leave())}</p>
    </details>,
  ];
}

function join({ name, code }: Extract<FoundingState, { kind: "waiting" }>): ComponentChildren {
  return [
    heading(2, t.street.codeTitle),
    // The spaces make a screen reader spell out the code.
    <p class="display" aria-label={[...code].join(" ")}>
      {code}
    </p>,
    <p class="lead">{t.street.codeText}</p>,
    notice(name, <p role="status">{t.street.waiting}</p>),
    quiet(t.street.notListed),
    <p class="buttons">{backButton(() => updateDraft({ street: null }))}</p>,
  ];
}

function startOver({ state }: Ui): void {
  updateDraft({ street: null });
  if (state?.terms) void perform("street/terms", null);
}

function optionButton(title: string, text: string, onClick: () => void): ComponentChildren {
  return (
    <li>
      <button type="button" class="way" onClick={onClick}>
        <b>{title}</b>
        <span>{text}</span>
      </button>
    </li>
  );
}
