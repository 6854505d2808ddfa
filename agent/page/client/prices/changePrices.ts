/** The page at `#/prices`, on which the holder of the admin key reviews and signs new prices. */
import type { OwnerState } from "../../owner/ownerState.ts";
import type { PricesState } from "../../prices/priceViews.ts";
import { type Child, h } from "../dom.ts";
import { button, faultText, field, fileField, form, notice, quiet } from "../formControls.ts";
import { t } from "../messages.ts";
import { drawScreen } from "../stepParts.ts";
import { change, isSignedIn, preview, type Review, sign, signIn, start, state } from "./changeState.ts";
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

/** Starts the page. */
export function openPrices(rights: OwnerState): void {
  document.title = `${t.change.title} · edso`;
  start(rights, () =>
    drawScreen(
      h("a", { class: "button link", href: "/" }, t.change.leave),
      h(
        "div",
        { role: "status" },
        state.problem !== null && notice(t.change.unavailable, h("p", {}, state.problem)),
      ),
      screen(),
    ),
  );
}

function screen(): Child {
  const { prices, review } = state;
  if (!isSignedIn(state)) return signInScreen();
  if (prices === null) return [title(t.change.title), state.problem === null && quiet(t.busy)];
  if (review !== null) return state.isSigned ? signedScreen(prices, review) : reviewScreen(prices, review);
  if (prices.obstacle === null) return editScreen(prices);
  const obstacle = notice(t.change.impossible, h("p", {}, t.change.obstacles[prices.obstacle]));
  return [title(t.change.title), obstacle, knownPrices(prices)];
}

function signInScreen(): Child {
  const withSecret = (by: "password" | "code", label: string) =>
    form(() => void signIn(by), secretField(by, label), submit(t.change.signIn));
  const byCode = withSecret("code", t.code.label);
  return [
    title(t.change.title),
    h("p", { class: "lead" }, t.change.signInLead),
    state.rights?.hasPassword === true
      ? [
          withSecret("password", t.change.password),
          h("details", {}, h("summary", {}, t.change.byCode), byCode),
        ]
      : byCode,
  ];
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
    h("div", {}, knownPrices(prices)),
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
    h(
      "section",
      {},
      h("h2", {}, t.change.signTitle),
      quiet(street.isSite ? t.change.siteKey : t.change.keyText),
    ),
    fileField("key-file", t.settled.keyFile, (keyFile) => change({ keyFile, fault: null })),
    secretField("passphrase", t.key.first),
    generalFault(),
    h(
      "p",
      { class: "buttons" },
      submit(t.change.sign),
      button(t.back, () => change({ review: null, keyFile: null, secrets: {}, fault: null })),
    ),
  );
}

function signedScreen(street: PricesState, { prices, hash }: Review): Child {
  const isDeployed = street.deployed.includes(hash);
  const again = button(t.change.again, () => change({ review: null, isSigned: false }));
  if (!isDeployed && !street.waiting.includes(hash) && state.problem === null)
    return [
      title(t.change.failed),
      h("p", { class: "lead" }, t.change.failedText),
      h("p", { class: "buttons" }, again),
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
    h("p", { class: "buttons" }, again),
  ];
}

function title(text: string): Child {
  return h("h1", { tabindex: "-1", key: text }, text);
}

function secretField(id: "password" | "code" | "passphrase", label: string): Child {
  const { secrets, fault } = state;
  return field({
    ...{ id, label, value: secrets[id] ?? "", fault: fault?.field === id ? fault.text : null },
    ...(id === "code" ? { class: "code", maxlength: 32 } : { type: "password", maxlength: 256 }),
    autocomplete: id === "password" ? "current-password" : "off",
    onInput: (text) => change({ secrets: { ...secrets, [id]: text }, fault: null }),
  });
}

function generalFault(): Child {
  const { fault } = state;
  return h("div", {}, fault !== null && fault.field === undefined && faultText(fault.text));
}

function submit(text: string): Child {
  const { isBusy } = state;
  return h(
    "button",
    { type: "submit", class: "main", "aria-disabled": isBusy && "true" },
    isBusy ? t.busy : text,
  );
}
