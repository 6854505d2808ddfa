/**
 * The state of the form for changing prices, and its requests to the gateway. The list of changes shares its
 * sign-in and its key fields. Nothing in it is stored.
 */

import { boundPassphrase } from "../../api/boundPassphrase.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import type { ChangePreview, PricesState } from "../../web/prices/priceViews.ts";
import type { TypedTariff } from "../../web/requestSchemas.ts";
import { type Answer, act, askOwnerState, askPrices, encryptForGateway } from "../gateway.ts";
import { keyFileText } from "../keyFile.ts";
import { t } from "../messages.ts";
import { type Fault, faultFor } from "../refusals.ts";
import { BROWSER } from "./priceFields.tsx";
import { initialTexts, type PriceTexts } from "./priceInput.ts";

/** A change that the gateway has planned, with the request that it was planned from. */
export type Review = ChangePreview & { readonly tariff: TypedTariff };

export type ChangeState = {
  readonly rights: OwnerState | null;
  readonly prices: PricesState | null;
  /** Why the prices could not be read, or null if they could. */
  readonly problem: string | null;
  readonly initial: PriceTexts;
  readonly typed: PriceTexts;
  readonly review: Review | null;
  readonly isSigned: boolean;
  readonly keyFile: File | null;
  readonly secrets: { readonly [Name in "password" | "code" | "passphrase"]?: string };
  readonly isBusy: boolean;
  readonly fault: Fault | null;
};

const POLL_MS = 3_000;
const FIELD_OF_REFUSAL: Readonly<Record<string, string>> = { ADMIN_KEY_PASSPHRASE: "passphrase" };

export let state: ChangeState = {
  ...{ rights: null, prices: null, problem: null, initial: {}, typed: {}, review: null, isSigned: false },
  ...{ keyFile: null, secrets: {}, isBusy: false, fault: null },
};
let onChange = () => {};
let refresh = refreshPrices;
/** Counts requests for the data, so that an answer that a later one has overtaken is discarded. */
let asked = 0;

/** Loads the page's data, and keeps it current. `show` is called after every change of the state. */
export function start(rights: OwnerState, show: () => void, reload = refreshPrices): void {
  [onChange, refresh] = [show, reload];
  change({ rights });
  const poll = async () => {
    if (!document.hidden && !state.isBusy) await refresh();
    setTimeout(poll, POLL_MS);
  };
  void poll();
}

export function change(part: Partial<ChangeState>): void {
  state = { ...state, ...part };
  onChange();
}

/** Returns true if this browser has the owner's session or a setup session. */
export function isSignedIn({ rights }: ChangeState): boolean {
  return rights !== null && (rights.isInstaller || rights.right === "change");
}

/** Signs in with the dashboard's password or with the setup code. */
export function signIn(by: "password" | "code"): Promise<void> {
  const secret = state.secrets[by] ?? "";
  return whileBusy(async () => {
    if (secret === "") return;
    const answer = await (by === "code"
      ? act("session", { code: secret })
      : act("owner/sign-in", { password: await encrypted(secret) }));
    if (answer.kind !== "done") return change({ fault: { ...faultOf(answer), field: by } });
    await refreshRights();
    change({ secrets: {} });
    await refresh();
  });
}

/** Asks the gateway to plan a change, and opens the review. */
export function preview(tariff: TypedTariff): Promise<void> {
  return whileBusy(() => plan(tariff));
}

/** Sends the key file and its passphrase, with which the gateway signs the change that is under review. */
export function sign({ tariff, start, hash }: Review): Promise<void> {
  return whileBusy(async () => {
    const key = await keyFor(hash);
    if (key === null) return;
    const answer = await act("prices/sign", { tariff, start, hash, ...key });
    await refresh();
    // The gateway may have signed even though its answer was lost.
    const known = [...(state.prices?.waiting ?? []), ...(state.prices?.deployed ?? [])];
    if (answer.kind === "done" || known.includes(hash))
      return change({ isSigned: true, keyFile: null, secrets: {}, typed: {} });
    if (answer.kind === "refused" && answer.refusal.code === "PAGE_PRICES_OUTDATED") await plan(tariff);
    change({ fault: state.fault ?? faultOf(answer) });
  });
}

/** Returns the key file with a passphrase that is bound to `hash`. If one is missing, it shows that and returns null. */
export async function keyFor(hash: string): Promise<object | null> {
  const { keyFile, secrets } = state;
  const sealedKey = keyFile && (await keyFileText(keyFile));
  if (sealedKey !== null && secrets.passphrase)
    return { sealedKey, passphrase: await encrypted(boundPassphrase(hash, secrets.passphrase)) };
  const isMissing = keyFile === null || !secrets.passphrase;
  change({
    fault: isMissing ? { text: t.change.keyMissing } : faultFor({ code: "ADMIN_KEY_FOREIGN", detail: {} }),
  });
  return null;
}

/** Requests the page's data, and passes it to `keep` or shows why it is not available. */
export async function load<Value>(
  ask: () => Promise<Answer<Value>>,
  keep: (value: Value) => void,
): Promise<void> {
  if (!isSignedIn(state)) return;
  asked += 1;
  const own = asked;
  const answer = await ask();
  if (own !== asked) return;
  if (answer.kind === "refused" && answer.refusal.code === "PAGE_NO_SESSION") return refreshRights();
  if (answer.kind === "done") keep(answer.value);
  change({ problem: answer.kind === "done" ? null : faultOf(answer).text });
}

export async function whileBusy(run: () => Promise<void>): Promise<void> {
  if (state.isBusy) return;
  change({ isBusy: true, fault: null });
  // The code that encrypts is loaded on demand, which fails while the gateway is unreachable.
  await run().catch(() => change({ fault: { text: t.lost } }));
  change({ isBusy: false });
}

export function faultOf(answer: Exclude<Answer<unknown>, { kind: "done" }>): Fault {
  if (answer.kind === "lost") return { text: t.lost };
  const field = FIELD_OF_REFUSAL[answer.refusal.code];
  return { ...faultFor(answer.refusal), ...(field !== undefined && { field }) };
}

async function plan(tariff: TypedTariff): Promise<void> {
  const answer = await act<ChangePreview>("prices/preview", tariff);
  if (answer.kind === "done") change({ review: { ...answer.value, tariff } });
  else change({ review: null, keyFile: null, fault: faultOf(answer) });
}

function refreshPrices(): Promise<void> {
  return load(
    () => askPrices(BROWSER.timeZone),
    (prices) => {
      const isSame = state.prices !== null && state.prices.replaced?.version === prices.replaced?.version;
      change({ prices, initial: isSame ? state.initial : initialTexts(prices.replaced, BROWSER) });
    },
  );
}

async function refreshRights(): Promise<void> {
  const answer = await askOwnerState();
  if (answer.kind === "done") change({ rights: answer.value });
}

/** Encrypts a secret for the web server's current key, which changes at every restart. */
async function encrypted(secret: string): Promise<string> {
  await refreshRights();
  return encryptForGateway(secret, state.rights?.wordKey ?? "");
}
