/** The section of My data in which the household takes part in the surplus signal, or stops doing so. */

import type { VNode } from "preact";
import type { SurplusConsent, SurplusView } from "../../../api/surplus.ts";
import { post } from "../../gateway.ts";
import type { Action } from "../../shared/action.ts";
import { Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { faultOf } from "../owner.ts";
import { SwitchRow } from "../switchRow.tsx";

export function SurplusSwitches({
  consent,
  fixed,
  action,
}: SurplusView & { readonly action: Action }): VNode {
  const texts = laterTexts.surplus;
  const toggle = (choice: keyof SurplusConsent) =>
    action.run(async () => faultOf(await post("/api/v1/surplus/consent", { [choice]: !consent[choice] })));
  return (
    <Section title={texts.title}>
      <p class="quiet">{texts.lead}</p>
      <ul class="rows">
        {(["claims", "sharesPower"] as const).map((choice) => (
          <SwitchRow
            id={choice}
            name={texts[choice].name}
            text={fixed.includes(choice) ? `${texts[choice].text} ${texts.fixed}` : texts[choice].text}
            isOn={consent[choice]}
            isFixed={fixed.includes(choice)}
            onToggle={() => toggle(choice)}
          />
        ))}
      </ul>
      <p class="quiet">{texts.stored}</p>
    </Section>
  );
}
