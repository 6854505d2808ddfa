/** The fields for a currency and prices, which the setup wizard and the form for changing prices share. */

import type { ComponentChildren } from "preact";
import type { PriceName } from "../../core/membership/tariff.ts";
import { t } from "../messages.ts";
import type { Fault } from "../refusals.ts";
import { choice, faultText, field, radioOption } from "../shared/formControls.tsx";
import { language, locale } from "../shared/locale.ts";
import { CURRENCIES } from "./currencies.ts";
import {
  type BrowserSettings,
  fieldText,
  halfwayText,
  hasPayerChoice,
  isTimeOfUse,
  type PriceField,
  type PriceInput,
  priceNames,
} from "./priceInput.ts";

/** A form for prices, with its last error and its handler for input. */
export type PriceForm = PriceInput & {
  readonly fault: Fault | null;
  onInput(field: PriceField, text: string): void;
};

export const BROWSER: BrowserSettings = {
  timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
  language: navigator.language,
  locale,
};
const CURRENCY_NAMES = new Intl.DisplayNames(language, { type: "currency" });

/** Renders the lists for the currency and the time zone. */
export function placeFields(form: PriceForm): ComponentChildren {
  const list = (id: "currency" | "timeZone", all: readonly string[], textOf: (value: string) => string) => {
    const chosen = fieldText(form, id);
    const options = [...new Set([...(all.includes(chosen) ? [] : [chosen]), ...all])].map(
      (value) => [value, value === "" ? t.prices.select : textOf(value)] as const,
    );
    const fault = faultAt(form, id);
    return (
      <div key={id}>
        {choice(id, t.prices.labels[id], options, chosen, (value) => form.onInput(id, value))}
        {fault !== null && faultText(fault)}
      </div>
    );
  };
  return [
    list("currency", CURRENCIES, (code) => `${code} – ${CURRENCY_NAMES.of(code)}`),
    list("timeZone", Intl.supportedValuesOf("timeZone"), (zone) => zone.replaceAll("_", " ")),
  ];
}

/** Renders the question of who pays the supplier, unless the street has no choice. */
export function payerField(form: PriceForm): ComponentChildren {
  const option = (payer: "homes" | "street") =>
    radioOption({
      ...t.prices.payers[payer],
      name: "supplierPaidBy",
      value: payer,
      isChosen: fieldText(form, "supplierPaidBy") === payer,
      onChoose: () => form.onInput("supplierPaidBy", payer),
    });
  return (
    hasPayerChoice(form) && [
      <fieldset class="question">
        <legend>{t.prices.payer}</legend>
        {option("homes")}
        {option("street")}
      </fieldset>,
      fieldText(form, "supplierPaidBy") === "homes" && <p class="notice caution">{t.prices.allocation}</p>,
    ]
  );
}

/** Renders a field for each price that the street has. */
export function priceFields(form: PriceForm): ComponentChildren {
  return priceNames(form).map((name) => amountField(form, name, hintOf(form, name)));
}

/** Renders a field for a price per kWh, or for the credit limit. */
export function amountField(
  form: PriceForm,
  id: PriceName | "fee" | "creditLimit",
  hint: string,
): ComponentChildren {
  const currency = fieldText(form, "currency");
  const unit = id === "creditLimit" ? currency : t.prices.perKwh(currency);
  const [value, fault] = [fieldText(form, id), faultAt(form, id)];
  return field({
    ...{ id, value, hint, fault, maxlength: 40 },
    label: unit === "" ? t.prices.labels[id] : `${t.prices.labels[id]} (${unit.trim()})`,
    // A phone's number pad has no letters, and the message for a refused price may ask for a unit.
    inputmode: fault === null && /^[\d.,]*$/.test(value) ? "decimal" : "text",
    onInput: (text) => form.onInput(id, text),
  });
}

/** Returns the error message for a field, or null if the last error was not about it. */
export function faultAt({ fault }: PriceForm, id: PriceField): string | null {
  return fault?.field === id ? fault.text : null;
}

/** Moves the focus to the field that was refused, which on a phone may be off the screen. */
export function focusFault(fault: Fault | null): void {
  const refused = document.getElementById(fault?.field ?? "");
  refused?.closest("details")?.setAttribute("open", "");
  refused?.focus();
  refused?.scrollIntoView({ block: "center" });
}

function hintOf(form: PriceForm, name: PriceName): string {
  const { hints } = t.prices;
  if (form.before?.dated.includes(name)) return hints.dated;
  if (form.before !== null && isTimeOfUse(form.before, name)) return hints.timeOfUse;
  if (name !== "trade") return hints[name];
  return form.mode === "islanded" ? hints.islanded : hints.trade(halfwayText(form));
}
