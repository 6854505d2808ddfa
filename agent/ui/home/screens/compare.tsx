/** The screen after the first sign-in, on which the owner compares the readings with the meters' displays. */

import type { ComponentChildren } from "preact";
import { kwh } from "../../shared/format.ts";
import { button, notice, quiet } from "../../shared/formControls.tsx";
import { lead, row, table, title } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { t } from "../messages.ts";
import { change, view } from "../view.ts";

export function compare(status: LastEvent | null): ComponentChildren {
  const rows = status?.home?.counters.map(({ role, wh }) =>
    row(laterTexts.counters[role] ?? role, <b>{wh === null ? t.unknown : kwh(wh, 1)}</b>),
  );
  return [
    title(laterTexts.compare.title),
    lead(laterTexts.compare.text),
    rows === undefined ? quiet(t.notNow) : table([], rows),
    view.isOn && notice(laterTexts.compare.other, <p>{laterTexts.compare.otherText}</p>),
    <div class="buttons">
      <a class="button main" href="#/now">
        {laterTexts.compare.done}
      </a>
      {button(laterTexts.compare.other, () => change({ isOn: true }))}
    </div>,
  ];
}
