/** The Now screen. It shows the current power, the best time, today's totals, the latest trades and the prices. */
import type { PeriodSums } from "../../../api/household/accounts.ts";
import type { PowerView } from "../../../api/household/now.ts";
import { type Child, h } from "../../shared/dom.ts";
import { quiet } from "../../shared/formControls.ts";
import { powerText } from "../../shared/locale.ts";
import { flow } from "../charts/flow.ts";
import { split } from "../charts/split.ts";
import { tradeDiagram } from "../charts/tradeDiagram.ts";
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
} from "../components.ts";
import { isLost, type Live } from "../live.ts";
import { age, amount, energy, minorUnit, t, unitWord } from "../messages.ts";
import { askBuckets, askStreet, type Bucket } from "../queries.ts";
import { isPowerCurrent } from "../situation.ts";
import { energyOf, isKnown, isUnpriced, mergeSums, moneyOf, sharesOf } from "../sums.ts";
import { bestTime } from "./bestTime.ts";
import { prices } from "./prices.ts";

export function now(live: Live): Child {
  const street = askStreet(live, "last");
  const isSettled = street.value !== null && street.lastInterval !== null;
  return [
    live.power === null
      ? h("div", { class: "waiting" }, title(t.now.waiting), lead(t.now.waitingText))
      : hero(live, live.power),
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

function hero(live: Live, exact: PowerView): Child {
  const power = rounded(exact);
  const spareW = power.spareW ?? -(power.consumedW ?? 0);
  const seconds = power.ageSeconds + live.seconds;
  const isOld = isLost || !isPowerCurrent(live);
  const doing = spareW === 0 ? "even" : spareW > 0 ? "giving" : "taking";
  const { value, unit } = powerText(Math.abs(spareW));
  const headline = [
    title((isOld ? t.now.was : t.now.is)[power.spareW === null ? "using" : doing]),
    figure(value, unit),
    h("p", { class: "age" }, (isOld ? t.now.last : t.now.measured)(age(seconds))),
  ];
  return h(
    "div",
    { class: isOld ? "hero old" : "hero" },
    h("div", { class: "headline" }, headline),
    flow(power),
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

function today(live: Live, buckets: readonly Bucket[]): Child {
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

function money({ home }: Live, sums: PeriodSums): Child {
  if (isUnpriced(home, sums)) return null;
  const { earned, paid, saved, supplier } = moneyOf(sums, minorUnit);
  const text = (micro: number) => `${amount(micro)} ${unitWord()}`.trim();
  return h(
    "div",
    { class: "money" },
    facts(
      [t.money.earned, text(earned)],
      [t.money.paid, text(paid)],
      saved !== null && [t.money.saved, text(saved)],
    ),
    supplier.length > 0 && quiet(t.money.withEstimate),
  );
}
