/** The Now screen. It shows the current power, the best time, today's totals, the latest trades and the prices. */

import type { ComponentChildren } from "preact";
import type { PeriodSums } from "../../../api/household/accounts.ts";
import type { PowerView } from "../../../api/household/now.ts";
import { amount, energy, minorUnit } from "../../shared/format.ts";
import { quiet } from "../../shared/formControls.tsx";
import { powerText } from "../../shared/locale.ts";
import { flow } from "../charts/flow.tsx";
import { split } from "../charts/split.tsx";
import { tradeDiagram } from "../charts/tradeDiagram.tsx";
import {
  columns,
  facts,
  figure,
  intervalText,
  lead,
  legend,
  section,
  supplyFacts,
  title,
  whenLoaded,
} from "../components.tsx";
import { isLost, type Live } from "../live.ts";
import { age, t, unitWord } from "../messages.ts";
import { askBuckets, askStreet, type Bucket } from "../queries.ts";
import { isPowerCurrent } from "../situation.ts";
import { energyOf, isKnown, isUnpriced, mergeSums, moneyOf, sharesOf } from "../sums.ts";
import { bestTime } from "./bestTime.ts";
import { prices } from "./prices.tsx";

export function now(live: Live): ComponentChildren {
  const street = askStreet(live, "last");
  const isSettled = street.value !== null && street.lastInterval !== null;
  return [
    live.power === null ? (
      <div class="waiting">
        {title(t.now.waiting)}
        {lead(t.now.waitingText)}
      </div>
    ) : (
      hero(live, live.power)
    ),
    bestTime(live),
    columns(
      section(
        t.now.today,
        whenLoaded(live, askBuckets(live, "day"), (buckets, settled) => [
          today(live, buckets),
          quiet(settled),
        ]),
      ),
      section(
        isSettled ? `${t.now.street}, ${intervalText(live, street.value.from)}` : t.now.street,
        whenLoaded(live, street, (value) => tradeDiagram(value, live.home.name)),
      ),
      prices(live),
    ),
  ];
}

function hero(live: Live, exact: PowerView): ComponentChildren {
  const power = rounded(exact);
  const spareW = power.spareW ?? -(power.consumedW ?? 0);
  const seconds = power.ageSeconds + live.seconds;
  const isOld = isLost || !isPowerCurrent(live);
  const doing = spareW === 0 ? "even" : spareW > 0 ? "giving" : "taking";
  const { value, unit } = powerText(Math.abs(spareW));
  const headline = [
    title((isOld ? t.now.was : t.now.is)[power.spareW === null ? "using" : doing]),
    figure(value, unit),
    <p class="age">{(isOld ? t.now.last : t.now.measured)(age(seconds))}</p>,
  ];
  return (
    <div class={isOld ? "hero old" : "hero"}>
      <div class="headline">{headline}</div>
      {flow(power)}
    </div>
  );
}

/** Rounds to 10 W before computing the surplus, so that the three displayed figures add up. */
function rounded(power: PowerView): PowerView {
  const tens = (watts: number) => Math.round(watts / 10) * 10;
  if (power.generatedW === null || power.consumedW === null)
    return { ...power, spareW: power.spareW && tens(power.spareW) };
  const [generatedW, consumedW] = [tens(power.generatedW), tens(power.consumedW)];
  return { ...power, generatedW, consumedW, spareW: generatedW - consumedW };
}

function today(live: Live, buckets: readonly Bucket[]): ComponentChildren {
  const sums = mergeSums(buckets.map((bucket) => bucket.sums));
  if (!isKnown(sums)) return quiet(t.nothing);
  const used = sharesOf(sums, "used");
  const [generated, ...shares] = supplyFacts(live, sums);
  return [
    money(live, sums),
    facts(
      generated,
      [t.sides.used, energy(energyOf(sums, "used"))],
      [t.sides.given, energy(energyOf(sums, "given"))],
    ),
    split(used),
    legend(used),
    facts(...shares),
    sums.missing > 0 && quiet(t.history.missing(sums.missing)),
  ];
}

function money({ home }: Live, sums: PeriodSums): ComponentChildren {
  if (isUnpriced(home, sums)) return null;
  const { earned, paid, saved, supplier } = moneyOf(sums, minorUnit());
  const text = (micro: number) => `${amount(micro)} ${unitWord()}`.trim();
  return (
    <div class="money">
      {facts(
        [t.money.earned, text(earned)],
        [t.money.paid, text(paid)],
        saved !== null && [t.money.saved, text(saved)],
      )}
      {supplier.length > 0 && quiet(t.money.withEstimate)}
    </div>
  );
}
