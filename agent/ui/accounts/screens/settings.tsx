/** The billing details. The fields that a first bill does not need are folded away. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import { compactIdentifier, sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { Field, type FieldProps, Select, TextArea } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { number } from "../../shared/format.ts";
import { Actions } from "../actions.ts";
import { Head, type ScreenProps } from "../components.tsx";
import { changedOf, DetailsForm, useChangeFields } from "../forms.tsx";
import { dayText, t } from "../messages.ts";
import { MailServer } from "./mailServer.tsx";

type Entry = { entry(id: keyof BillingDetails): FieldProps };

const LANGUAGES = [
  ["en", "English"],
  ["de", "Deutsch"],
] as const;

const ADDRESS = ["street", "postcode", "town", "country"] as const;
const DECIMALS = ["taxPercent", "memberFee", "buyerPrice", "sellerPrice"] as const;

export function Settings({ accounts, item }: ScreenProps): VNode {
  return item === "mail" ? <MailServer accounts={accounts} /> : <BillSettings accounts={accounts} />;
}

function BillSettings({ accounts }: Pick<ScreenProps, "accounts">): VNode {
  const { labels, hints } = t.settings;
  const shown = { ...accounts.details };
  for (const id of DECIMALS) shown[id] = decimalText(shown[id]);
  const { values, bind, reset } = useChangeFields(shown);
  // The server compares texts, so it would take a decimal comma for a changed value.
  const details = { ...values };
  for (const id of DECIMALS) if (values[id] === shown[id]) details[id] = accounts.details[id];
  const entry = (id: keyof BillingDetails) => ({ ...bind(id), label: labels[id], hint: hints[id] });
  const asksFirstDay =
    values.changeFrom !== "" || (accounts.canIssue && DECIMALS.some((id) => values[id] !== shown[id]));
  const refusal = useContext(Actions).refusal.value;
  useLayoutEffect(() => {
    document.getElementById(`${refusal?.detail.field}`)?.closest("details")?.setAttribute("open", "");
  }, [refusal]);
  return (
    <>
      <Head title={t.settings.bills}>
        <LinkButton href="#/accounts/settings/mail" text={t.mail.server.title} />
      </Head>
      <p class="quiet">{t.settings.billsText}</p>
      <DetailsForm asked={{ kind: "details", details: changedOf(details, accounts.details) }} onDone={reset}>
        <IssuerFields entry={entry} accounts={accounts} />
        {accounts.kind === "community" && <PriceFields entry={entry} />}
        <RateFields entry={entry} />
        {asksFirstDay && <Field {...entry("changeFrom")} type="date" />}
        <BankFields entry={entry} />
        <TextFields entry={entry} />
        <DatedChanges entry={entry} accounts={accounts} />
      </DetailsForm>
    </>
  );
}

/** Only Swiss QR-bills and payouts outside the European Economic Area need the address in separate fields. */
function IssuerFields({ entry, accounts }: Entry & Pick<ScreenProps, "accounts">): VNode {
  const iban = compactIdentifier(entry("iban").value);
  const hasAddressFields =
    ADDRESS.some((id) => accounts.details[id] + entry(id).value !== "") ||
    accounts.currency === "CHF" ||
    iban.startsWith("LI") ||
    [iban, ...accounts.accounts.map(({ recipient }) => recipient.iban)].some(
      (one) => sepaAreaOf(one) === "sepa",
    );
  return (
    <>
      <div class="fields">
        <TextArea {...entry("issuer")} {...(hasAddressFields && { hint: t.settings.nameOnly })} />
        {hasAddressFields && ADDRESS.map((id) => <Field {...entry(id)} />)}
      </div>
      <div class="fields">
        <Field {...entry("iban")} />
        <Select {...entry("language")} options={LANGUAGES} />
        {!accounts.hasPricedCurrency && <Field {...entry("currency")} />}
      </div>
    </>
  );
}

function TextFields({ entry }: Entry): VNode {
  return (
    <details>
      <summary>{t.settings.texts}</summary>
      <div class="fields">
        <Field {...entry("dueDays")} inputmode="decimal" />
        <TextArea {...entry("notes")} />
        <TextArea {...entry("footer")} />
      </div>
    </details>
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
    <details>
      <summary>{t.settings.rates}</summary>
      <div class="fields">
        <Field {...entry("taxPercent")} inputmode="decimal" />
        <Field {...entry("memberFee")} inputmode="decimal" />
      </div>
      <div class="fields">
        <Field {...entry("taxNumber")} />
        <Field {...entry("taxExemption")} />
      </div>
    </details>
  );
}

function DatedChanges({ entry, accounts }: Entry & Pick<ScreenProps, "accounts">): VNode {
  const labels: Readonly<Partial<Record<string, string>>> = {
    ...t.settings.labels,
    ...t.settings.otherLabels,
  };
  const textsOf = ({ from: _, taxPercent = {}, ...others }: (typeof accounts.settingChanges)[number]) => [
    ...Object.entries(taxPercent).map(
      ([kind, rate]) =>
        `${labels.taxPercent}${kind === "usual" ? "" : `, ${kind}`}: ${decimalText(`${rate}`)}`,
    ),
    ...Object.entries(others).map(([name, value]) => `${labels[name] ?? name}: ${decimalText(`${value}`)}`),
  ];
  return (
    <details>
      <summary>{t.settings.changes}</summary>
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
    </details>
  );
}

function BankFields({ entry }: Entry): VNode {
  return (
    <details>
      <summary>{t.settings.bank}</summary>
      <div class="fields">
        <Field {...entry("bic")} />
        <Field {...entry("accountHolder")} />
        <Field {...entry("creditorId")} />
      </div>
    </details>
  );
}

/** Writes a stored decimal with the user's separator, and keeps all of its digits. */
function decimalText(stored: string): string {
  return stored.replace(".", number(0, 1).charAt(1));
}
