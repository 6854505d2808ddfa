/** The screen for a new street's currency and prices. The gateway checks them before any key is made. */

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { t } from "../messages.ts";
import {
  answerFault,
  BROWSER,
  PlaceFields,
  PriceFields,
  priceFault,
  SharingField,
  useFaultFocus,
} from "../prices/priceFields.tsx";
import { initialTexts, type PriceTexts, requestOf } from "../prices/priceInput.ts";
import { useAction } from "../shared/action.ts";
import { Button, Form, FormEnd } from "../shared/form.tsx";
import { locale } from "../shared/locale.ts";
import { draft, updateDraft } from "./draft.ts";
import { perform } from "./setupState.ts";
import { BackButton, Heading } from "./stepParts.tsx";
import { chosenKeepDays, RetentionChoice } from "./whoReads.tsx";

export function FirstPrices({
  terms: { tariff, keepDays: _, ...terms },
}: {
  readonly terms: TermsRequest;
}): VNode {
  const action = useAction();
  const initial = useMemo(() => initialTexts(null, BROWSER), []);
  // Prices that were entered on another device are on the gateway, but not in this device's draft.
  const typed = draft.value.prices ?? tariff ?? {};
  const onChange = (prices: PriceTexts) => updateDraft({ prices });
  const form = { mode: terms.mode, isSite: false, before: null, initial, typed, onChange, locale };
  const save = (chosen: TermsRequest) =>
    perform("street/terms", chosen, () => updateDraft({ arePricesChosen: true })).then(priceFault);
  const lead = terms.mode === "islanded" ? t.prices.leadIslanded : t.prices.lead;
  useFaultFocus(action);
  return (
    <Form
      action={action}
      onSubmit={async () =>
        answerFault(form) ?? save({ ...terms, tariff: requestOf(form), keepDays: chosenKeepDays() })
      }
    >
      <Heading step={2} title={t.prices.title} lead={lead} />
      <PlaceFields form={form} />
      <PriceFields form={form} />
      <SharingField form={form} hasCommunities />
      <RetentionChoice />
      <FormEnd submitText={t.next}>
        <BackButton onClick={() => updateDraft({ isEverybodyIn: false })} />
        <Button kind="link" onClick={() => action.run(() => save(terms))}>
          {t.prices.later}
        </Button>
      </FormEnd>
    </Form>
  );
}
