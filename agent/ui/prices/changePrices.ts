/** The page at `#/prices`, on which the holder of the admin key reviews and signs new prices. */
import type { OwnerState } from "../../web/owner/ownerState.ts";
import type { PricesState } from "../../web/prices/priceViews.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, field, form, notice, quiet } from "../shared/formControls.ts";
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
} from "./priceFields.ts";
import { fieldText, requestOf } from "./priceInput.ts";
import { priceRows, startText, summaryList, termRows, warningList } from "./priceSummary.ts";
import { drawPage, generalFault, keyFields, signInScreen, submit, title } from "./signingParts.ts";

/** Starts the page. */
export function openPrices(rights: OwnerState): void {
  document.title = `${t.change.title} · edso`;
  start(rights, () => drawPage(t.change.unavailable, screen()));
}

function screen(): Child {
  const { prices, review } = state;
  if (!isSignedIn(state)) return signInScreen(t.change.title, t.change.signInLead);
  if (prices === null) return [title(t.change.title), state.problem === null && quiet(t.busy)];
  if (review !== null) return state.isSigned ? signedScreen(prices, review) : reviewScreen(prices, review);
  if (prices.obstacle === null) return editScreen(prices);
  const obstacle = notice(t.change.impossible, h("p", {}, t.change.obstacles[prices.obstacle]));
  return [title(t.change.title), obstacle, pricesAndChanges(prices)];
}

function editScreen(prices: PricesState): Child {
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
    h("div", {}, pricesAndChanges(prices)),
    h(
      "section",
      {},
      h("h2", {}, t.change.fresh),
      !hasCurrency && before !== null && quiet(t.change.noCurrency),
    ),
    h("div", {}, !hasCurrency && placeFields(input), priceFields(input), !hasCurrency && payerField(input)),
    h(
      "details",
      {},
      h("summary", {}, t.change.more),
      from,
      amountField(input, "fee", hints.fee),
      amountField(input, "creditLimit", hints.creditLimit),
      hasCurrency && [payerField(input), placeFields(input)],
    ),
    generalFault(),
    submit(t.change.review),
  );
}

function knownPrices(prices: PricesState): Child {
  const { current, scheduled } = prices;
  if (current === null && scheduled.length === 0) return notice(t.prices.none, h("p", {}, t.prices.noneText));
  return [
    current !== null &&
      h("section", {}, h("h2", {}, t.change.current), summaryList(priceRows(current, prices))),
    scheduled.map((later) =>
      h(
        "section",
        {},
        h("h2", {}, t.change.scheduled(startText(later))),
        later.isWaiting && quiet(t.change.unconfirmed),
        summaryList(priceRows(later, prices)),
      ),
    ),
  ];
}

function reviewScreen(street: PricesState, review: Review): Child {
  const { prices, before, warnings } = review;
  return form(
    () => void sign(review).then(() => focusFault(state.fault)),
    title(t.change.reviewTitle),
    h("p", { class: "lead" }, t.change.starts(startText(prices))),
    h("div", {}, warningList(warnings)),
    summaryList(termRows(prices, street), before === null ? [] : termRows(before, street)),
    quiet(before === null ? "" : t.change.kept),
    keyFields(street.isSite, () => change({ review: null, keyFile: null, secrets: {}, fault: null })),
  );
}

function signedScreen(street: PricesState, { prices, hash }: Review): Child {
  const isDeployed = street.deployed.includes(hash);
  const again = button(t.change.again, () => change({ review: null, isSigned: false }));
  if (!isDeployed && !street.waiting.includes(hash) && state.problem === null)
    return [
      title(t.change.failed),
      h("p", { class: "lead" }, t.change.failedText),
      h("p", { class: "buttons" }, again, listLink()),
    ];
  return [
    title(t.change.signed),
    h("p", { class: "lead" }, t.change.starts(startText(prices))),
    h(
      "p",
      { class: isDeployed ? "right" : "warning", role: "status" },
      isDeployed ? t.change.confirmed : t.change.waiting,
    ),
    summaryList(priceRows(prices, street)),
    h("p", { class: "buttons" }, again, listLink()),
  ];
}

function listLink(): Child {
  return h("a", { class: "button link", href: "#/changes" }, t.change.list);
}

function pricesAndChanges(prices: PricesState): Child {
  return prices.hasRefusedChange
    ? [notice(t.change.refused, h("p", {}, listLink())), knownPrices(prices)]
    : [knownPrices(prices), listLink()];
}
