/** The screen after the first sign-in, on which the owner compares the readings with the meters' displays. */
import { type Child, h } from "../../shared/dom.ts";
import { button, notice, quiet } from "../../shared/formControls.ts";
import { lead, row, table, title } from "../components.ts";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { kwh, t } from "../messages.ts";
import { change, view } from "../view.ts";

export function compare(status: LastEvent | null): Child {
  const rows = status?.home?.counters.map(({ role, wh }) =>
    row(laterTexts.counters[role] ?? role, h("b", {}, wh === null ? t.unknown : kwh(wh, 1))),
  );
  return [
    title(laterTexts.compare.title),
    lead(laterTexts.compare.text),
    rows === undefined ? quiet(t.notNow) : table([], rows),
    view.isOn && notice(laterTexts.compare.other, h("p", {}, laterTexts.compare.otherText)),
    h(
      "div",
      { class: "buttons" },
      h("a", { class: "button main", href: "#/now" }, laterTexts.compare.done),
      button(laterTexts.compare.other, () => change({ isOn: true })),
    ),
  ];
}
