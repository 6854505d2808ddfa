/** The notice in the preview of bills that a meter's counters disagreed with its power. */

import type { VNode } from "preact";
import type { CounterWarning } from "../../../api/printed/counterWarnings.ts";
import { accountText, dayText, homeText, lastDayText, t } from "../messages.ts";

export function CounterNotice(warning: CounterWarning): VNode {
  const { name, accounts, role, cause, factor, days, isOngoing, adjusted, toAdjust } = warning;
  const texts = t.counters;
  const meter = t.counters.meters[role];
  const first = dayText(days.from);
  return (
    <div class="notice bad">
      <p>
        {isOngoing
          ? texts.ongoing(meter, homeText(name), first)
          : texts.ended(meter, homeText(name), first, lastDayText(days.to))}{" "}
        {factor ? texts.scale(factor) : texts[cause === "scale" ? "uncounted" : cause]}
      </p>
      <p>
        {isOngoing && `${texts.repair} `}
        {adjusted.length > 0 && `${texts.adjusted(adjusted.map(accountText).join(", "))} `}
        {toAdjust && texts.advice}
      </p>
      {toAdjust &&
        accounts.map((account) => (
          <p>
            <a href={`#/accounts/balances/${account}_${toAdjust.from}_${toAdjust.to}`}>
              {texts.adjust(accountText(account))}
            </a>
          </p>
        ))}
    </div>
  );
}
