/** The devices that use the surplus signal, on the Now screen. */

import type { ComponentChildren } from "preact";
import { quiet } from "../../shared/formControls.tsx";
import { language } from "../../shared/locale.ts";
import { deviceStates } from "../deviceStates.ts";
import type { Live } from "../live.ts";
import { power } from "../messages.ts";
import { isAnswering } from "../queries.ts";
import type { DeviceTexts } from "../texts/enDevices.ts";

/** Loads the texts in the user's language, and returns the render function. */
export async function openDevices(): Promise<(live: Live) => ComponentChildren> {
  const texts =
    language === "de"
      ? (await import("../texts/deDevices.ts")).deDevices
      : (await import("../texts/enDevices.ts")).enDevices;
  return (live) => <div class="devices">{devices(live, texts)}</div>;
}

function devices(live: Live, texts: DeviceTexts): ComponentChildren {
  // The last known state could say that a device runs, although its grant has ended with the gateway.
  if (!isAnswering(live)) return quiet(texts.unknown);
  const rows = deviceStates(live.home).map(({ device, isRunning, watts, why }) => (
    <li class={isRunning ? "running" : undefined}>
      <b>{Object.hasOwn(texts.names, device) ? (texts.names[device] ?? device) : device}</b>
      <span>{texts[isRunning ? "running" : "waiting"](power(watts))}</span>
      {quiet(texts.why[why])}
    </li>
  ));
  return rows.length === 0 ? quiet(texts.none) : <ul aria-label={texts.title}>{rows}</ul>;
}
