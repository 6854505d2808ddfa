/** The measured power on the Now screen, and what is known about its origin. */

import type { VNode } from "preact";
import { powerText } from "../../shared/locale.ts";
import { Flow, type KnownPower } from "../charts/flow.tsx";
import { Figure, intervalText, Title } from "../components.tsx";
import type { Live, LiveProps } from "../live.ts";
import { age, t } from "../messages.ts";
import { type Origin, roundedPower } from "../origin.ts";

export function Power({ live, isOld }: LiveProps & { readonly isOld: boolean }): VNode {
  if (live.power === null)
    return (
      <div class="headline">
        <Title>{t.now.waiting}</Title>
        <p class="age">{t.now.waitingText}</p>
      </div>
    );

  const { spareW, consumedW, ageSeconds } = roundedPower(live.power);
  const doing = spareW === null ? "using" : spareW === 0 ? "even" : spareW > 0 ? "giving" : "taking";
  return (
    <div class={isOld ? "headline old" : "headline"}>
      <Title>{(isOld ? t.now.was : t.now.is)[doing]}</Title>
      <Figure {...powerText(Math.abs(spareW ?? consumedW ?? 0))} />
      <p class="age">{(isOld ? t.now.last : t.now.measured)(age(ageSeconds + live.seconds))}</p>
    </div>
  );
}

/** Returns the condition under which trades change what the supplier bills, or null if they always do. */
export function billingOf({ home, street }: Live): "unanswered" | "registered" | "unregistered" | null {
  const { sharing, supplierPaidBy } = home;
  if (sharing === "registered" || sharing === "unregistered") return sharing;
  return sharing === undefined && supplierPaidBy === "homes" && street.mode === "grid-tied"
    ? "unanswered"
    : null;
}

export function PowerPicture(props: LiveProps & Readonly<{ power: KnownPower; origin: Origin }>): VNode {
  const { live, power, origin } = props;
  return (
    <figure>
      <Flow {...power} origin={origin} isIsland={live.street.mode === "islanded"} />
      <figcaption class="quiet">{captionOf(live, origin, power.spareW > 0 ? "giving" : "taking")}</figcaption>
    </figure>
  );
}

/** Says where the shares in the picture come from, and what they mean for the supplier's bill. */
function captionOf(live: Live, origin: Origin, doing: "giving" | "taking"): string {
  const texts = t.now.origin;
  if (!("percent" in origin)) return origin.kind === "unknown" ? texts.unknown[doing] : "";
  const basis =
    origin.kind === "settled" ? texts.settled(intervalText(live, origin.interval)) : texts.estimate[doing];
  const billing = billingOf(live);
  return billing !== null && origin.percent > 0 ? `${basis} ${texts.billing[billing]}` : basis;
}
