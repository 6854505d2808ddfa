/** The Settings screen, with the details that every bill shows. */

import type { VNode } from "preact";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import { Field, type FieldProps, Select, TextArea } from "../../shared/fields.tsx";
import { Head, Link, type ScreenProps } from "../components.tsx";
import { DetailsForm, useChangeFields } from "../forms.tsx";
import { dayText, t } from "../messages.ts";
import { MailServer } from "./mailServer.tsx";

type Entry = { entry(id: keyof BillingDetails): FieldProps };

const LANGUAGES = [
  ["en", "English"],
  ["de", "Deutsch"],
] as const;

export function Settings({ accounts, item }: ScreenProps): VNode {
  return item === "mail" ? <MailServer accounts={accounts} /> : <BillSettings accounts={accounts} />;
}

function BillSettings({ accounts }: Pick<ScreenProps, "accounts">): VNode {
  const { labels, hints } = t.settings;
  const { values, bind, reset } = useChangeFields(accounts.details);
  const entry = (id: keyof BillingDetails) => ({ ...bind(id), label: labels[id], hint: hints[id] });
  const isCommunity = accounts.kind === "community";
  return (
    <>
      <Head title={t.tabs.settings}>
        <Link to="settings/mail" text={t.mail.server.title} class="button" />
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
            <Field {...entry("dueDays")} inputmode="decimal" />
            {!accounts.hasPricedCurrency && <Field {...entry("currency")} />}
          </div>
        </section>
        <AddressFields entry={entry} />
        {isCommunity && <PriceFields entry={entry} />}
        <RateFields entry={entry} />
        <BankFields entry={entry} />
        <DatedChanges entry={entry} accounts={accounts} />
      </DetailsForm>
    </>
  );
}

function AddressFields({ entry }: Entry): VNode {
  return (
    <section>
      <h2>{t.settings.address}</h2>
      <p class="quiet">{t.settings.addressText}</p>
      <div class="fields">
        <Field {...entry("street")} />
        <Field {...entry("postcode")} />
        <Field {...entry("town")} />
        <Field {...entry("country")} />
      </div>
    </section>
  );
}

function PriceFields({ entry }: Entry): VNode {
  return (
    <section>
      <h2>{t.community.prices}</h2>
      <p class="quiet">{t.community.pricesText}</p>
      <div class="fields">
        <Field {...entry("buyerPrice")} inputmode="decimal" />
        <Field {...entry("sellerPrice")} inputmode="decimal" />
      </div>
    </section>
  );
}

function RateFields({ entry }: Entry): VNode {
  return (
    <section>
      <h2>{t.settings.rates}</h2>
      <div class="fields">
        <Field {...entry("taxPercent")} inputmode="decimal" />
        <Field {...entry("memberFee")} inputmode="decimal" />
        <Field {...entry("changeFrom")} type="date" />
      </div>
      <div class="fields">
        <Field {...entry("taxNumber")} />
        <Field {...entry("taxExemption")} />
      </div>
    </section>
  );
}

function DatedChanges({ entry, accounts }: Entry & Pick<ScreenProps, "accounts">): VNode {
  const labels: Readonly<Partial<Record<string, string>>> = {
    ...t.settings.labels,
    ...t.settings.otherLabels,
  };
  const textsOf = ({ from: _, taxPercent = {}, ...others }: (typeof accounts.settingChanges)[number]) => [
    ...Object.entries(taxPercent).map(
      ([kind, rate]) => `${labels.taxPercent}${kind === "usual" ? "" : `, ${kind}`}: ${rate}`,
    ),
    ...Object.entries(others).map(([name, value]) => `${labels[name] ?? name}: ${value}`),
  ];
  return (
    <section>
      <h2>{t.settings.changes}</h2>
      {accounts.settingChanges.map((change) => (
        <p key={change.from}>
          <b>{t.settings.from(dayText(change.from))}</b> {textsOf(change).join("; ")}
        </p>
      ))}
      <p class="quiet">{t.settings.currencyText}</p>
      <div class="fields">
        <Field {...entry("formerCurrency")} />
        <Field {...entry("exchangeRate")} inputmode="decimal" />
        <Field {...entry("currencyFrom")} type="date" />
      </div>
    </section>
  );
}

function BankFields({ entry }: Entry): VNode {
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
