/** Explains why a line was settled late or has changed. Few lines need that, so it is loaded on first use. */

import type { VNode } from "preact";
import type { LateView, LineView } from "../../../api/household/accounts.ts";
import { kwh } from "../../shared/format.ts";
import { translated } from "../../shared/translated.ts";
import { Section } from "../components.tsx";
import type { enLateReasons } from "../texts/enLateReasons.ts";

let texts: typeof enLateReasons;

/** Loads the texts, and returns the components that need them. */
export async function loadLateReasons() {
  texts = await translated({
    en: async () => (await import("../texts/enLateReasons.ts")).enLateReasons,
    de: async () => (await import("../texts/deLateReasons.ts")).deLateReasons,
  })();
  return { LateReasons, DifferenceReason };
}

function LateReasons({ late }: { readonly late: LateView }): VNode {
  return (
    <>
      <Section title={texts.causeTitle}>
        <p>{texts.causes[late.cause]}</p>
      </Section>
      <Section title={texts.ruleTitle}>
        <p>
          {texts.rules[late.rule]} {late.excludedWh !== 0 && texts.excluded(kwh(late.excludedWh))}
        </p>
      </Section>
      {late.mayLackPrices && <p class="notice">{texts.droppedPrices}</p>}
    </>
  );
}

/** Says why the final settlement has added a line. */
function DifferenceReason({ cause }: { readonly cause: NonNullable<LineView["cause"]> }): VNode {
  return (
    <Section title={texts.differenceTitle}>
      <p>{texts.differences[cause]}</p>
    </Section>
  );
}
