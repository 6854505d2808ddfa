/** The setup wizard's entry point. The gateway's state determines which screen is shown. */

import type { ComponentChildren } from "preact";
import { t } from "./messages.ts";
import { saveKey } from "./screens/adminKey.tsx";
import { clock } from "./screens/clock.tsx";
import { meters } from "./screens/meters.tsx";
import { code, openWith } from "./screens/setupCode.tsx";
import { setupComplete } from "./screens/setupComplete.tsx";
import { confirmed, street } from "./screens/street.tsx";
import { button, notice } from "./shared/formControls.tsx";
import { drawScreen } from "./stepParts.tsx";
import { start, type Ui, updateDraft } from "./ui.ts";

document.title = t.title;
start(show);
void openByLink();
addEventListener("popstate", () => {
  if (location.hash === "") backControl()?.click();
});

function show(ui: Ui): void {
  if (ui.phase === "opening" && !ui.isLost) return;
  drawScreen(ui.isLost && notice(t.lost, t.lostText), screenOf(ui));
  // One extra history entry keeps the browser's Back button inside the wizard.
  if (backControl() !== null && history.state === null) history.pushState("step", "");
}

function backControl(): HTMLElement | null {
  return document.querySelector("[data-back]");
}

function screenOf(ui: Ui): ComponentChildren {
  const { phase, state } = ui;
  if (phase === "code") return code(ui);
  if (state === null) return null;
  const { place } = state;
  if (place.kind !== "member" && !state.clock.isSet && !ui.draft.isClockPutOff)
    return clock(
      ui,
      state.clock,
      button(t.clock.later, () => updateDraft({ isClockPutOff: true })),
    );
  switch (place.kind) {
    case "new":
      return meters(ui);
    case "waiting":
      return ui.draft.isChanging ? meters(ui) : street(ui, place);
    case "confirmed":
      return confirmed(ui, place);
    case "member":
      return state.hasUnsavedKey ? saveKey(ui) : setupComplete(ui, state, place);
    default:
      return place satisfies never;
  }
}

/**
 * Signs in with the setup code from a gateway's QR link. The code is in the URL fragment, which browsers do
 * not send to the server.
 */
async function openByLink(): Promise<void> {
  const typed = location.hash
    .slice(1)
    .replace(/^code=/, "")
    .replaceAll("%20", " ");
  if (typed === "" || typed.startsWith("/")) return;
  history.replaceState(null, "", location.pathname);
  await openWith(typed);
}
