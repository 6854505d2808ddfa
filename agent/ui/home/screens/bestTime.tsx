/** "Best time today" on the Now screen, followed by the devices that wait for a surplus. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ForecastView } from "../../../api/household/forecast.ts";
import type { DayPricesView } from "../../../api/household/now.ts";
import { outlookOf } from "../../bestTime/outlook.ts";
import { BestTimeSection } from "../../bestTime/strip.tsx";
import { onDemand } from "../../frame/onDemand.tsx";
import { price } from "../../shared/format.ts";
import { Section, waitingText } from "../components.tsx";
import { isLost, type LiveProps } from "../live.ts";
import { t } from "../messages.ts";
import { useLedger } from "../queries.ts";
import { situationOf } from "../situation.ts";

/** Prices in the strip are rounded to a tenth of a cent, so that they fit. */
const DIGITS = 3;

/** Most homes have no such device, so the code is loaded on first use. */
const WithDevices = onDemand(async () => (await import("./devices.tsx")).loadDevices());

export function BestTime({ live }: LiveProps): VNode | null {
  const { value: forecast, code } = useLedger<ForecastView>(live, "forecast");
  const { value: prices } = useLedger<DayPricesView>(live, "prices");
  const [hour, setHour] = useState(0);
  // The balance of a building is not shown to visitors without a password.
  if (code === "PAGE_NOT_SIGNED_IN") return null;
  if (forecast === null || prices === null)
    return (
      <Section title={t.best.title}>
        <p class="quiet">{waitingText(live, code)}</p>
      </Section>
    );
  const hasDevices = live.home.surplus?.consent.claims || live.home.boostRelay !== undefined;
  return (
    <BestTimeSection
      outlook={outlookOf({ ...situationOf(live, isLost.value), forecast, prices })}
      error={forecast.error}
      texts={t.best}
      chosen={hour}
      onChoose={setHour}
      price={(micro) => price(micro, DIGITS)}
    >
      {hasDevices && <WithDevices fallback={() => null}>{(Devices) => <Devices live={live} />}</WithDevices>}
    </BestTimeSection>
  );
}
