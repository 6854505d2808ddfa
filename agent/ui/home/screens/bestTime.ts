/** "Best time today" on the Now screen, followed by the devices that wait for a surplus. */

import type { ComponentChildren } from "preact";
import type { ForecastView } from "../../../api/household/forecast.ts";
import type { DayPricesView } from "../../../api/household/now.ts";
import { outlookOf } from "../../bestTime/outlook.ts";
import { bestTimeSection } from "../../bestTime/strip.tsx";
import { price } from "../../shared/format.ts";
import { section, whenLoaded } from "../components.tsx";
import { isLost, type Live } from "../live.ts";
import { t } from "../messages.ts";
import { ask } from "../queries.ts";
import { situationOf } from "../situation.ts";
import { change, redraw, view } from "../view.ts";

/** Prices in the strip are rounded to a tenth of a cent, so that they fit. */
const DIGITS = 3;

/** Most homes have no such device, so the code is loaded on first use. */
let devices: ((live: Live) => ComponentChildren) | "loading" | null = null;

export function bestTime(live: Live): ComponentChildren {
  const asked = ask<ForecastView>(live, "forecast");
  const [forecast, prices] = [asked.value, ask<DayPricesView>(live, "prices").value];
  // The balance of a building is not shown to visitors without a password.
  if (asked.code === "PAGE_NOT_SIGNED_IN") return null;
  if (forecast === null || prices === null)
    return section(
      t.best.title,
      whenLoaded(live, { ...asked, value: null }, () => null),
    );
  const outlook = outlookOf({ ...situationOf(live, isLost), forecast, prices });
  const page = {
    texts: t.best,
    chosen: view.hour,
    choose: (hour: number) => change({ hour }),
    price: (micro: number) => price(micro, DIGITS),
  };
  return bestTimeSection(outlook, forecast.error, page, devicesOf(live));
}

function devicesOf(live: Live): ComponentChildren {
  if (!live.home.surplus?.consent.claims && live.home.boostRelay === undefined) return null;
  if (devices === null && !isLost) void loadDevices();
  return typeof devices === "function" && devices(live);
}

async function loadDevices(): Promise<void> {
  devices = "loading";
  devices = await import("./devices.tsx")
    .then(({ openDevices }) => openDevices())
    .catch(() => "loading" as const);
  redraw();
}
