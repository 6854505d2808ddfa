/** The devices that use the surplus signal, on the Now screen. */

import type { FunctionComponent, VNode } from "preact";
import { translated } from "../../shared/translated.ts";
import { deviceStates } from "../deviceStates.ts";
import type { LiveProps } from "../live.ts";
import { power } from "../messages.ts";
import { isAnswering } from "../queries.ts";
import type { DeviceTexts } from "../texts/enDevices.ts";

/** Loads the texts in the user's language, and returns the component. */
export async function loadDevices(): Promise<FunctionComponent<LiveProps>> {
  const texts = await translated({
    en: async () => (await import("../texts/enDevices.ts")).enDevices,
    de: async () => (await import("../texts/deDevices.ts")).deDevices,
  })();
  return ({ live }) => (
    <div class="devices">
      <DeviceList live={live} texts={texts} />
    </div>
  );
}

function DeviceList({ live, texts }: LiveProps & { readonly texts: DeviceTexts }): VNode {
  // The last known state could say that a device runs, although its grant has ended with the gateway.
  if (!isAnswering(live)) return <p class="quiet">{texts.unknown}</p>;
  const rows = deviceStates(live.home).map(({ device, isRunning, watts, why }) => (
    <li class={isRunning ? "running" : undefined}>
      <b>{Object.hasOwn(texts.names, device) ? texts.names[device] : device}</b>
      <span>{texts[isRunning ? "running" : "waiting"](power(watts))}</span>
      <p class="quiet">{texts.why[why]}</p>
    </li>
  ));
  return rows.length === 0 ? <p class="quiet">{texts.none}</p> : <ul aria-label={texts.title}>{rows}</ul>;
}
