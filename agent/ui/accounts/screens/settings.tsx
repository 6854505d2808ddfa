/** The Settings screen, with the details that every bill shows. */

import type { VNode } from "preact";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import { Field, type FieldProps, Select, TextArea } from "../../shared/fields.tsx";
import { Head, type ScreenProps } from "../components.tsx";
import { DetailsForm, useChangeFields } from "../forms.tsx";
import { t } from "../messages.ts";

const LANGUAGES = [
  ["en", "English"],
  ["de", "Deutsch"],
] as const;

export function Settings({ accounts }: ScreenProps): VNode {
  const { labels, hints } = t.settings;
  const { values, bind, reset } = useChangeFields(accounts.details);
  const entry = (id: keyof BillingDetails) => ({ ...bind(id), label: labels[id], hint: hints[id] });
  return (
    <>
      <Head title={t.tabs.settings}>
        <a class="button" href="#/prices">
          {t.settings.prices}
        </a>
        <a class="button" href="#/data">
          {t.settings.access}
        </a>
      </Head>
      <DetailsForm asked={{ kind: "details", details: values }} onDone={reset}>
        <section>
          <h2>{t.settings.bills}</h2>
          <p class="quiet">{t.settings.billsText}</p>
          <div class="fields">
            <TextArea {...entry("issuer")} />
            <TextArea {...entry("notes")} />
            <TextArea {...entry("footer")} />
          </div>
          <div class="fields">
            <Select {...entry("language")} options={LANGUAGES} />
            <Field {...entry("taxPercent")} inputmode="decimal" />
            <Field {...entry("dueDays")} inputmode="decimal" />
            {!accounts.hasPricedCurrency && <Field {...entry("currency")} />}
          </div>
        </section>
        <BankFields entry={entry} />
      </DetailsForm>
    </>
  );
}

function BankFields({ entry }: { entry(id: keyof BillingDetails): FieldProps }): VNode {
  return (
    <section>
      <h2>{t.settings.bank}</h2>
      <div class="fields">
        <Field {...entry("iban")} />
        <Field {...entry("bic")} />
      </div>
      <div class="fields">
        <Field {...entry("accountHolder")} />
        <Field {...entry("creditorId")} />
      </div>
    </section>
  );
}
