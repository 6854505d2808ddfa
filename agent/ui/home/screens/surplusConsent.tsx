/** The section of My data in which the household takes part in the surplus signal, or stops doing so. */

import type { ComponentChildren } from "preact";
import type { SurplusConsent, SurplusView } from "../../../api/surplus.ts";
import { quiet } from "../../shared/formControls.tsx";
import { section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { submit } from "../submit.ts";
import { switchRow } from "../switchRow.tsx";

export function surplusConsent({ consent, fixed }: SurplusView): ComponentChildren {
  const texts = laterTexts.surplus;
  const row = (choice: keyof SurplusConsent) => {
    const { name, text } = texts[choice];
    const isFixed = fixed.includes(choice);
    return switchRow({
      id: choice,
      name,
      text: isFixed ? `${text} ${texts.fixed}` : text,
      isOn: consent[choice],
      toggle: isFixed ? null : () => void submit("/api/v1/surplus/consent", { [choice]: !consent[choice] }),
    });
  };
  return section(
    texts.title,
    quiet(texts.lead),
    <ul class="rows">
      {row("claims")}
      {row("sharesPower")}
    </ul>,
    quiet(texts.stored),
  );
}
