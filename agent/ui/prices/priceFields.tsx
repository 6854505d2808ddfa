/** The fields for a currency and prices, which the setup wizard and the form for changing prices share. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import { SHARING_CHOICES } from "../../core/membership/sharing.ts";
import { PRICE_NAMES, type PriceName } from "../../core/membership/tariff.ts";
import type { PricesState } from "../../web/prices/priceViews.ts";
import { t } from "../messages.ts";
import type { GatewayFault } from "../refusals.ts";
import type { Action, Fault } from "../shared/action.ts";
import { type Binding, type Option, RadioOption, Select } from "../shared/fields.tsx";
import { FaultText, FormAction } from "../shared/form.tsx";
import { language, locale } from "../shared/locale.ts";
import { CURRENCIES } from "./currencies.ts";
import {
  type BrowserSettings,
  fieldText,
  followsSupplier,
  halfwayText,
  hasPayerChoice,
  isCommunityForm,
  lacksAnswer,
  type PriceField,
  type PriceInput,
  type PriceTexts,
  priceNames,
  type SharingAnswer,
  windowsOf,
} from "./priceInput.ts";
import { AmountInput, Windows, windowId } from "./priceWindows.tsx";

/** A form for prices, with its handler for input. */
export type PriceForm = PriceInput & { onChange(typed: PriceTexts): void };

type Props = { readonly form: PriceForm };

export const BROWSER: BrowserSettings = {
  timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
  language: navigator.language,
  locale,
};
const CURRENCY_NAMES = new Intl.DisplayNames(language, { type: "currency" });
/** The fields of a tariff that a form can have. A refusal of any other field is shown above the button. */
const FIELDS = ["currency", "timeZone", ...PRICE_NAMES, "fee", "networkCharge", "creditLimit", "from"];

/** The lists for the currency and the time zone. */
export function PlaceFields({ form }: Props): VNode[] {
  const fault = useContext(FormAction)?.fault;
  const lists = [
    ["currency", CURRENCIES, (code: string) => `${code} – ${CURRENCY_NAMES.of(code)}`],
    ["timeZone", Intl.supportedValuesOf("timeZone"), (zone: string) => zone.replaceAll("_", " ")],
  ] as const;
  return lists.map(([id, all, textOf]) => {
    const chosen = fieldText(form, id);
    const values = new Set(all.includes(chosen) ? all : [chosen, ...all]);
    const options = [...values].map((one): Option => [one, one === "" ? t.prices.select : textOf(one)]);
    return (
      <div key={id}>
        <Select {...bindPrice(form, id)} label={t.prices.labels[id]} options={options} />
        {fault?.field === id && <FaultText>{fault.text}</FaultText>}
      </div>
    );
  });
}

/** Asks whether the homes share a contract or are registered, unless the street has no choice. */
export function SharingField({
  form,
  hasCommunities,
}: Props & Pick<PricesState, "hasCommunities">): VNode | null {
  const fault = useContext(FormAction)?.fault;
  if (!hasPayerChoice(form)) return null;
  const { id, value, onChange } = bindPrice(form, "sharing");
  const { question, answers, needsUpgrade } = t.prices.sharing;
  const offered: readonly SharingAnswer[] = hasCommunities ? SHARING_CHOICES : ["joint", "homes"];
  return (
    <>
      <fieldset class="question" id={id} tabIndex={-1}>
        <legend>{question}</legend>
        {offered.map((one) => (
          <RadioOption
            {...answers[one]}
            name={id}
            value={one}
            isChosen={value === one}
            onChoose={() => onChange(one)}
          />
        ))}
        {fault?.field === id && <FaultText>{fault.text}</FaultText>}
      </fieldset>
      {value === "homes" && (
        <p class="notice caution">
          {t.prices.warnings.unanswered} {!hasCommunities && needsUpgrade}
        </p>
      )}
      {isCommunityForm(form) && (
        <AmountField form={form} id="networkCharge" hint={t.prices.hints.networkCharge} />
      )}
    </>
  );
}

/** A field for each price that the street has, with its windows. */
export function PriceFields({ form }: Props): VNode[] {
  return priceNames(form).map((id) => (
    <div key={id}>
      <AmountField form={form} id={id} hint={hintOf(form, id)} />
      <Windows
        name={id}
        windows={windowsOf(form, id)}
        unit={t.prices.perKwh(fieldText(form, "currency")).trim()}
        onChange={(list) => form.onChange({ ...form.typed, windows: { ...form.typed.windows, [id]: list } })}
      />
    </div>
  ));
}

/** A field for a price per kWh, or for the credit limit. */
export function AmountField(
  props: Props & { readonly id: PriceName | "fee" | "networkCharge" | "creditLimit"; readonly hint: string },
): VNode {
  const { form, id, hint } = props;
  const currency = fieldText(form, "currency");
  const unit = id === "creditLimit" ? currency : t.prices.perKwh(currency);
  const label = unit === "" ? t.prices.labels[id] : `${t.prices.labels[id]} (${unit.trim()})`;
  return <AmountInput {...bindPrice(form, id)} label={label} hint={hint} />;
}

export function bindPrice(form: PriceForm, id: PriceField): Binding {
  return { id, value: fieldText(form, id), onChange: (text) => form.onChange({ ...form.typed, [id]: text }) };
}

/** Returns the fault of a form that must not be sent yet, because the gateway would choose the missing answer. */
export function answerFault(form: PriceForm): Fault | null {
  return lacksAnswer(form) ? { field: "sharing", text: t.prices.sharing.missing } : null;
}

/** Assigns a refusal of prices to the field that it is about. */
export function priceFault(fault: GatewayFault | null): Fault | null {
  if (fault?.refusal?.code !== "PAGE_PRICES_INVALID") return fault;
  const { detail } = fault.refusal;
  const { faults } = t.prices;
  const field = FIELDS.find((name) => name === detail.field);
  const own = faults[`${detail.field} ${detail.fault}`];
  if (field === undefined) return { text: own ?? fault.text };
  return {
    field: typeof detail.window === "number" ? windowId(field, detail.window) : field,
    text: own ?? faults[String(detail.fault)] ?? fault.text,
  };
}

/** Moves the focus to the field that was refused, which on a phone may be off the screen. */
export function useFaultFocus({ fault }: Action): void {
  useLayoutEffect(() => {
    if (fault?.field === undefined) return;
    const refused = document.getElementById(fault.field);
    refused?.closest("details")?.setAttribute("open", "");
    refused?.focus();
    refused?.scrollIntoView({ block: "center" });
  }, [fault]);
}

function hintOf(form: PriceForm, name: PriceName): string {
  const { hints } = t.prices;
  const { before, initial, typed } = form;
  if (before?.dated.includes(name)) return hints.dated;
  if (before !== null && initial[name] === undefined) return hints.timeOfUse;
  const isUntouched = typed.trade === undefined && typed.windows?.trade === undefined;
  if (name === "trade" && isUntouched && before !== null && followsSupplier(before)) return hints.follows;
  if (windowsOf(form, name).length > 0) return hints.otherTimes;
  if (name !== "trade") return hints[name];
  return form.mode === "islanded" ? hints.islanded : hints.trade(halfwayText(form));
}
