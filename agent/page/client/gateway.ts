/** Asks the gateway that this page came from, and nobody else. */
import type { OwnerState } from "../owner/ownerState.ts";
import type { PageState } from "../pageState.ts";

/** Why the gateway did not do what it was asked. */
export type Refusal = { readonly code: string; readonly detail: Readonly<Record<string, unknown>> };

export type Answer<Value> =
  | { readonly kind: "done"; readonly value: Value }
  | { readonly kind: "refused"; readonly refusal: Refusal }
  /** No answer came. */
  | { readonly kind: "lost" };

const API = "/page/v1";
export const HOUSEHOLD_API = "/api/v1/household";
export const SITE_API = `${API}/site`;
export const SEALED_KEY_URL = `${API}/street/key`;
const SILENCE_MS = 10_000;
/** Sealing a key takes a gateway a second or two, and neighbours have to answer. */
const ACTION_MS = 60_000;

/** @returns null for whoever has not typed the code yet */
export function askState(): Promise<Answer<PageState | null>> {
  return ask(`${API}/state`, {}, SILENCE_MS);
}

export function askOwnerState(): Promise<Answer<OwnerState>> {
  return ask(`${API}/owner`, {}, SILENCE_MS);
}

/** @param call of the household's, with its query; or the whole path of one of the agent's */
export function askHousehold<Value>(call: string): Promise<Answer<Value>> {
  return ask(call.startsWith("/") ? call : `${HOUSEHOLD_API}/${call}`, {}, ACTION_MS);
}

/** @param call of the site's page, with its query */
export function askSite<Value>(call: string): Promise<Answer<Value>> {
  return ask(`${SITE_API}/${call}`, {}, ACTION_MS);
}

/** @param action as the gateway calls it @param asked its facts @returns what the page is to show then */
export function act<State = PageState>(action: string, asked: unknown = {}): Promise<Answer<State>> {
  return post(`${API}/${action}`, asked);
}

export function post<Value>(path: string, asked: unknown): Promise<Answer<Value>> {
  const headers = { "content-type": "application/json" };
  return ask(path, { method: "POST", headers, body: JSON.stringify(asked) }, ACTION_MS);
}

/** @param wordKey of the state @returns the passphrase as only the gateway can read it */
export async function sealed(passphrase: string, wordKey: string): Promise<string> {
  const { sealPassphrase } = await import("./sealPassphrase.ts");
  return sealPassphrase(passphrase, wordKey);
}

async function ask<Value>(path: string, init: RequestInit, limitMs: number): Promise<Answer<Value>> {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), limitMs);
  try {
    const response = await fetch(path, { ...init, signal: limit.signal });
    const body = await response.json();
    return response.ok ? { kind: "done", value: body } : { kind: "refused", refusal: body };
  } catch {
    return { kind: "lost" };
  } finally {
    clearTimeout(timer);
  }
}
