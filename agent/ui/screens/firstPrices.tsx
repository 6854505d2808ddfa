/** The screen for a new street's currency and prices. The gateway checks them before any key is made. */

import type { ComponentChildren } from "preact";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { t } from "../messages.ts";
import {
  BROWSER,
  focusFault,
  type PriceForm,
  payerField,
  placeFields,
  priceFields,
} from "../prices/priceFields.tsx";
import { initialTexts, type PriceTexts, requestOf } from "../prices/priceInput.ts";
import { button, faultText, form } from "../shared/formControls.tsx";
import { backButton, heading, submit } from "../stepParts.tsx";
import { currentUi, perform, type Ui, updateDraft } from "../ui.ts";

const ACTION = "street/prices";
let suggested: PriceTexts | undefined;

export function firstPrices(ui: Ui, { tariff, ...terms }: TermsRequest): ComponentChildren {
  suggested ??= initialTexts(null, BROWSER);
  const fault = ui.fault?.action === ACTION ? ui.fault : null;
  // Prices that were entered on another device are on the gateway, but not in this device's draft.
  const typed = ui.draft.prices ?? tariff ?? {};
  const prices: PriceForm = {
    ...{ mode: terms.mode, isSite: false, before: null, initial: suggested, locale: BROWSER.locale },
    typed,
    fault,
    onInput: (field, text) => updateDraft({ prices: { ...typed, [field]: text } }),
  };
  const save = async (chosen: TermsRequest) => {
    if (await perform("street/terms", chosen, ACTION)) updateDraft({ arePricesChosen: true });
    else focusFault(currentUi().fault);
  };
  return form(
    () => void save({ ...terms, tariff: requestOf(prices) }),
    heading(2, t.prices.title),
    <p class="lead">{terms.mode === "islanded" ? t.prices.leadIslanded : t.prices.lead}</p>,
    placeFields(prices),
    priceFields(prices),
    payerField(prices),
    fault !== null && fault.field === undefined && faultText(fault.text),
    <p class="buttons">
      {submit(ui, t.next, ACTION)}
      {backButton(() => updateDraft({ isEverybodyIn: false }))}
      {button(t.prices.later, () => void save(terms), "link")}
    </p>,
  );
}
