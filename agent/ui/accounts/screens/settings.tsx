/** The billing details. The fields that a first bill does not need are folded away. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import { compactIdentifier, sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { Field, Select, TextArea } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { Actions, hasBills } from "../actions.ts";
import { Head, type ScreenProps } from "../components.tsx";
import { changedOf, DetailsForm, useChangeFields } from "../forms.tsx";
import { dayText, t } from "../messages.ts";
import { MailServer } from "./mailServer.tsx";
import { decimalText, type Entry, PriceFields } from "./tariffs.tsx";

const LANGUAGES = [
  ["en", "English"],
  ["de", "Deutsch"],
] as const;

const ADDRESS = ["street", "postcode", "town", "country"] as const;
const DECIMALS = [
  "taxPercent",
  "soldTaxPercent",
  "flatRateTaxPercent",
  "memberFee",
  "buyerPrice",
  "sellerPrice",
] as const;
const DATED = [...DECIMALS, "netPrices", "tariffBuyerPrice", "tariffSellerPrice"] as const;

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
  // With issued bills, the day is always offered, because it can date back a value that was saved without one.
  const hasNewValue = DATED.some((id) => values[id] !== shown[id]);
  const asksFirstDay = values.changeFrom !== "" || hasBills(accounts) || (accounts.canIssue && hasNewValue);
  const notes = hasBills(accounts) && hasNewValue && values.changeFrom === "" ? [t.settings.dateBack] : [];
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
      <DetailsForm
        asked={{ kind: "details", details: changedOf(details, accounts.details) }}
        notes={notes}
        onDone={reset}
      >
        <IssuerFields entry={entry} accounts={accounts} />
        {accounts.kind === "community" && <PriceFields entry={entry} tariffs={accounts.tariffs} />}
        <RateFields entry={entry} />
        {asksFirstDay && <Field {...entry("changeFrom")} type="date" />}
        <BankFields entry={entry} />
        <TextFields entry={entry} />
        {accounts.kind === "community" && <StartFields entry={entry} accounts={accounts} />}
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
        <Field {...entry("yearlyNumbers")} />
        <TextArea {...entry("notes")} />
        <TextArea {...entry("footer")} />
      </div>
    </details>
  );
}

/** The first number cannot change once a bill has it. */
function StartFields({ entry, accounts }: Entry & Pick<ScreenProps, "accounts">): VNode {
  return (
    <details>
      <summary>{t.community.start}</summary>
      <div class="fields">
        <Field {...entry("firstDay")} type="date" />
        {!hasBills(accounts) && <Field {...entry("firstBill")} />}
      </div>
    </details>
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
        <Field {...entry("soldTaxPercent")} inputmode="decimal" />
        <Field {...entry("flatRateTaxPercent")} inputmode="decimal" />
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
  const textsOf = ({
    from: _,
    taxPercent = {},
    tariffs = {},
    netPrices,
    basis,
    ...others
  }: (typeof accounts.settingChanges)[number]) => [
    ...Object.entries(taxPercent).map(
      ([kind, rate]) =>
        `${labels.taxPercent}${kind === "usual" ? "" : `, ${labels[kind]}`}: ${decimalText(`${rate}`)}`,
    ),
    ...Object.entries(tariffs).flatMap(([tariff, prices]) =>
      Object.entries(prices).map(([name, value]) => `${labels[name]}, ${tariff}: ${decimalText(`${value}`)}`),
    ),
    ...(netPrices === undefined ? [] : [`${labels.netPrices}: ${t.community.tariffs.net[`${netPrices}`]}`]),
    ...(basis === undefined ? [] : [`${labels.basis}: ${labels[basis]}`]),
    ...Object.entries(others).map(([name, value]) => `${labels[name]}: ${decimalText(`${value}`)}`),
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
