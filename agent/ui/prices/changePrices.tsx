/** The page at `#/prices`, on which the holder of the admin key reviews and signs new prices. */

import type { ComponentChildren } from "preact";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import type { PricesState } from "../../web/prices/priceViews.ts";
import { t } from "../messages.ts";
import { button, field, form, notice, quiet } from "../shared/formControls.tsx";
import { change, isSignedIn, preview, type Review, sign, start, state } from "./changeState.ts";
import {
  amountField,
  BROWSER,
  faultAt,
  focusFault,
  type PriceForm,
  payerField,
  placeFields,
  priceFields,
} from "./priceFields.tsx";
import { fieldText, requestOf } from "./priceInput.ts";
import { priceRows, startText, summaryList, termRows, warningList } from "./priceSummary.tsx";
import { drawPage, generalFault, keyFields, signInScreen, submit, title } from "./signingParts.tsx";

/** Starts the page. */
export function openPrices(rights: OwnerState): void {
  document.title = `${t.change.title} · edso`;
  start(rights, () => drawPage(t.change.unavailable, screen()));
}

function screen(): ComponentChildren {
  const { prices, review } = state;
  if (!isSignedIn(state)) return signInScreen(t.change.title, t.change.signInLead);
  if (prices === null) return [title(t.change.title), state.problem === null && quiet(t.busy)];
  if (review !== null) return state.isSigned ? signedScreen(prices, review) : reviewScreen(prices, review);
  if (prices.obstacle === null) return editScreen(prices);
  const obstacle = notice(t.change.impossible, <p>{t.change.obstacles[prices.obstacle]}</p>);
  return [title(t.change.title), obstacle, pricesAndChanges(prices)];
}

function editScreen(prices: PricesState): ComponentChildren {
  const { initial, typed, fault } = state;
  const { mode, isSite, replaced: before } = prices;
  const input: PriceForm = {
    ...{ mode, isSite, before, initial, typed, fault, locale: BROWSER.locale },
    onInput: (name, text) => change({ typed: { ...typed, [name]: text }, fault: null }),
  };
  const hasCurrency = typeof before?.currency === "string";
  const { hints, labels } = t.prices;
  const from = field({
    ...{ id: "from", type: "date", label: labels.from, hint: hints.from },
    ...{ value: fieldText(input, "from"), fault: faultAt(input, "from") },
    onInput: (text) => input.onInput("from", text),
  });
  return form(
    () => void preview(requestOf(input)).then(() => focusFault(state.fault)),
    title(t.change.title),
    <div>{pricesAndChanges(prices)}</div>,
    <section>
      <h2>{t.change.fresh}</h2>
      {!hasCurrency && before !== null && quiet(t.change.noCurrency)}
    </section>,
    <div>
      {!hasCurrency && placeFields(input)}
      {priceFields(input)}
      {!hasCurrency && payerField(input)}
    </div>,
    <details>
      <summary>{t.change.more}</summary>
      {from}
      {amountField(input, "fee", hints.fee)}
      {amountField(input, "creditLimit", hints.creditLimit)}
      {hasCurrency && [payerField(input), placeFields(input)]}
    </details>,
    generalFault(),
    submit(t.change.review),
  );
}

function knownPrices(prices: PricesState): ComponentChildren {
  const { current, scheduled } = prices;
  if (current === null && scheduled.length === 0) return notice(t.prices.none, <p>{t.prices.noneText}</p>);
  return [
    current !== null && (
      <section>
        <h2>{t.change.current}</h2>
        {summaryList(priceRows(current, prices))}
      </section>
    ),
    scheduled.map((later) => (
      <section>
        <h2>{t.change.scheduled(startText(later))}</h2>
        {later.isWaiting && quiet(t.change.unconfirmed)}
        {summaryList(priceRows(later, prices))}
      </section>
    )),
  ];
}

function reviewScreen(street: PricesState, review: Review): ComponentChildren {
  const { prices, before, warnings } = review;
  return form(
    () => void sign(review).then(() => focusFault(state.fault)),
    title(t.change.reviewTitle),
    <p class="lead">{t.change.starts(startText(prices))}</p>,
    <div>{warningList(warnings)}</div>,
    summaryList(termRows(prices, street), before === null ? [] : termRows(before, street)),
    quiet(before === null ? "" : t.change.kept),
    keyFields(street.isSite, () => change({ review: null, keyFile: null, secrets: {}, fault: null })),
  );
}

function signedScreen(street: PricesState, { prices, hash }: Review): ComponentChildren {
  const isDeployed = street.deployed.includes(hash);
  const again = button(t.change.again, () => change({ review: null, isSigned: false }));
  if (!isDeployed && !street.waiting.includes(hash) && state.problem === null)
    return [
      title(t.change.failed),
      <p class="lead">{t.change.failedText}</p>,
      <p class="buttons">
        {again}
        {listLink()}
      </p>,
    ];
  return [
    title(t.change.signed),
    <p class="lead">{t.change.starts(startText(prices))}</p>,
    <p class={isDeployed ? "right" : "warning"} role="status">
      {isDeployed ? t.change.confirmed : t.change.waiting}
    </p>,
    summaryList(priceRows(prices, street)),
    <p class="buttons">
      {again}
      {listLink()}
    </p>,
  ];
}

function listLink(): ComponentChildren {
  return (
    <a class="button link" href="#/changes">
      {t.change.list}
    </a>
  );
}

function pricesAndChanges(prices: PricesState): ComponentChildren {
  return prices.hasRefusedChange
    ? [notice(t.change.refused, <p>{listLink()}</p>), knownPrices(prices)]
    : [knownPrices(prices), listLink()];
}
