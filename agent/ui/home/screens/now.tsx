/** The Now screen. It opens with the current power, today's saving and the street. The details follow below. */

import type { VNode } from "preact";
import type { PeriodSums } from "../../../api/household/accounts.ts";
import { amount, energy, minorDigits } from "../../shared/format.ts";
import { Split } from "../charts/split.tsx";
import { type Fact, Facts, Figure, Legend, Section, supplyFacts, WhenLoaded } from "../components.tsx";
import { isLost, type LiveProps } from "../live.ts";
import { t, unitWord } from "../messages.ts";
import { originOf, roundedPower } from "../origin.ts";
import { useBuckets, useLastInterval } from "../queries.ts";
import { hasLeft, isPowerCurrent } from "../situation.ts";
import {
  energyOf,
  isKnown,
  isOnlyPossible,
  isUnpriced,
  type Money,
  mergeSums,
  moneyOf,
  type Side,
  sharesOf,
} from "../sums.ts";
import { BestTime } from "./bestTime.tsx";
import { MoneyNote } from "./moneyNote.tsx";
import { billingOf, Power, PowerPicture } from "./power.tsx";
import { Prices } from "./prices.tsx";
import { Street } from "./street.tsx";

export function Now({ live }: LiveProps): VNode {
  const today = useBuckets(live, "day");
  const isOld = isLost.value || !isPowerCurrent(live);
  if (hasLeft(live)) return <Power live={live} isOld={isOld} />;

  return (
    <>
      <div class="hero">
        <Power live={live} isOld={isOld} />
        {today.value !== null && <Saving live={live} sums={mergeSums(today.value.map(({ sums }) => sums))} />}
        <Street live={live} />
      </div>
      <BestTime live={live} />
      <div class="columns">
        <div class="stack">
          <Section title={t.now.today}>
            <WhenLoaded live={live} query={today}>
              {(buckets, settled) => (
                <>
                  <Today live={live} sums={mergeSums(buckets.map(({ sums }) => sums))} />
                  <p class="quiet">{settled}</p>
                </>
              )}
            </WhenLoaded>
          </Section>
        </div>
        <PowerFlow live={live} isOld={isOld} />
        <div class="stack">
          <Prices live={live} />
        </div>
      </div>
    </>
  );
}

/** Shows what sharing has saved today. A street whose prices allow no comparison sees the shared energy instead. */
function Saving({ live, sums }: LiveProps & { readonly sums: PeriodSums }): VNode | null {
  if (!isKnown(sums)) return null;
  const texts = t.now.saving;
  const money = moneyOf(sums, minorDigits());
  const { toNeighbours = 0, fromNeighbours = 0 } = sums.energyWh;

  // The street's answer may have changed today. A real saving does not wait for a registration.
  const billing = billingOf(live) ?? "plain";
  const condition = billing === "unregistered" && money.saved ? "plain" : billing;

  const [title, figure, note] =
    condition === "unregistered" && isOnlyPossible(money)
      ? [texts.possible, amount(money.wouldSave ?? 0), texts.notes.unregistered]
      : money.saved === null
        ? [texts.shared, energy(toNeighbours + fromNeighbours), texts.withNeighbours]
        : [texts.saved, amount(money.saved), texts.notes[condition]];
  return (
    <div class="headline">
      <h2>{title}</h2>
      <Figure value={figure} unit="" />
      <p class="age">{note}</p>
    </div>
  );
}

function Today({ live, sums }: LiveProps & { readonly sums: PeriodSums }): VNode {
  if (!isKnown(sums)) return <p class="quiet">{t.nothing}</p>;
  const used = sharesOf(sums, "used");
  const [generated, ...shares] = supplyFacts(live, sums);
  const fact = (side: Side): Fact => [t.sides[side], energy(energyOf(sums, side))];
  return (
    <>
      {!isUnpriced(live.home, sums) && <MoneyToday live={live} {...moneyOf(sums, minorDigits())} />}
      {sums.isProvisional && <p class="quiet">{t.money.provisional}</p>}
      <Facts facts={[generated, fact("used"), fact("given")]} />
      <Split shares={used} />
      <Legend shares={used} />
      <Facts facts={shares} />
      {sums.missing > 0 && <p class="quiet">{t.history.missing(sums.missing)}</p>}
    </>
  );
}

function MoneyToday({ live, ...money }: LiveProps & Money): VNode {
  const names = isOnlyPossible(money)
    ? (["wouldSave"] as const)
    : (["earned", "paid", "saved", "wouldSave"] as const);
  const facts = names.map(
    (name): Fact => money[name] !== null && [t.money[name], `${amount(money[name])} ${unitWord()}`.trim()],
  );
  return (
    <div class="money">
      <Facts facts={facts} />
      <MoneyNote live={live} {...money} />
    </div>
  );
}

function PowerFlow({ live, isOld }: LiveProps & { readonly isOld: boolean }): VNode | null {
  const origin = originOf(live, useLastInterval(live), isLost.value);
  const power = live.power && roundedPower(live.power);
  if (power === null || power.spareW === null) return null;

  return (
    <div class={isOld ? "stack old" : "stack"}>
      <Section title={t.now.flow}>
        <PowerPicture live={live} power={{ ...power, spareW: power.spareW }} origin={origin} />
      </Section>
    </div>
  );
}
