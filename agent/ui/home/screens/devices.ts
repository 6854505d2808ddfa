/** The devices that use the surplus signal, on the Now screen. */
import { type Child, h } from "../../shared/dom.ts";
import { quiet } from "../../shared/formControls.ts";
import { language } from "../../shared/locale.ts";
import { deviceStates } from "../deviceStates.ts";
import type { Live } from "../live.ts";
import { power } from "../messages.ts";
import { isAnswering } from "../queries.ts";
import type { DeviceTexts } from "../texts/enDevices.ts";

/** Loads the texts in the user's language, and returns the render function. */
export async function openDevices(): Promise<(live: Live) => Child> {
  const texts =
    language === "de"
      ? (await import("../texts/deDevices.ts")).deDevices
      : (await import("../texts/enDevices.ts")).enDevices;
  return (live) => h("div", { class: "devices" }, devices(live, texts));
}

function devices(live: Live, texts: DeviceTexts): Child {
  // The last known state could say that a device runs, although its grant has ended with the gateway.
  if (!isAnswering(live)) return quiet(texts.unknown);
  const rows = deviceStates(live.home).map(({ device, isRunning, watts, why }) =>
    h(
      "li",
      { class: isRunning && "running" },
      h("b", {}, Object.hasOwn(texts.names, device) ? (texts.names[device] ?? device) : device),
      h("span", {}, texts[isRunning ? "running" : "waiting"](power(watts))),
      quiet(texts.why[why]),
    ),
  );
  return rows.length === 0 ? quiet(texts.none) : h("ul", { "aria-label": texts.title }, rows);
}
