/** The Settings screen, with the details that every bill shows. */

import type { ComponentChildren } from "preact";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { quiet } from "../../shared/formControls.tsx";
import { detailsForm, fields, head, input, section, select, textArea } from "../components.tsx";
import { t } from "../messages.ts";
import { state } from "../state.ts";

const LANGUAGES = [
  ["en", "English"],
  ["de", "Deutsch"],
] as const;

export function settings({ details, hasPricedCurrency }: AccountsState): ComponentChildren {
  const { labels, hints } = t.settings;
  const entry = (id: keyof BillingDetails, inputmode: "text" | "decimal" = "text") =>
    input({ id, label: labels[id], hint: hints[id] ?? "", inputmode }, details[id]);
  const area = (id: "issuer" | "notes" | "footer") => textArea(id, labels[id], hints[id] ?? "", details[id]);
  return [
    head(
      t.tabs.settings,
      <a class="button" href="#/prices">
        {t.settings.prices}
      </a>,
      <a class="button" href="#/data">
        {t.settings.access}
      </a>,
    ),
    detailsForm(
      { kind: "details", details: { ...details, ...state.typed } },
      section(
        t.settings.bills,
        quiet(t.settings.billsText),
        fields(area("issuer"), area("notes"), area("footer")),
        fields(
          select("language", labels.language, LANGUAGES, details.language),
          entry("taxPercent", "decimal"),
          entry("dueDays", "decimal"),
          !hasPricedCurrency && entry("currency"),
        ),
      ),
      section(
        t.settings.bank,
        fields(entry("iban"), entry("bic")),
        fields(entry("accountHolder"), entry("creditorId")),
      ),
    ),
  ];
}
