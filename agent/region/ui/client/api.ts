/** Calls the service's API. The browser sends the session's cookie, which no script can read. */

import type { ErrorBody } from "../../http/errorBody.ts";
import { t } from "./messages.ts";

/** A request that takes longer counts as unanswered. The CSV file of a large region takes some seconds. */
const TIMEOUT_MS = 60_000;

/** A request that failed, with its message for the user. */
export type Failure = { readonly kind: "failed"; readonly text: string };

export type Answer<Value> = { readonly kind: "done"; readonly value: Value } | Failure;

let onSessionEnded = () => {};

/** Sets the function that is called when the service asks for a login. */
export function whenSessionEnds(listener: () => void): void {
  onSessionEnded = listener;
}

/** Sends a request to a path below `/api/v1`, and reads its JSON. */
export function ask<Value>(path: string, method = "GET", body?: object): Promise<Answer<Value>> {
  const content = body && { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
  return send(path, { method, ...content }, (response) => response.json());
}

/** Fetches a file with the name that the service gives it. */
export function askFile(path: string): Promise<Answer<File>> {
  return send(path, {}, async (response) => {
    const name = /filename="([^"]+)"/.exec(response.headers.get("content-disposition") ?? "")?.[1];
    const blob = await response.blob();
    return new File([blob], name ?? "edso.csv", { type: blob.type });
  });
}

/** Returns an answer's value, or throws its message. */
export function valueOrThrow<Value>(answer: Answer<Value>): Value {
  if (answer.kind === "failed") throw new Error(answer.text);
  return answer.value;
}

/** Runs several requests that use `valueOrThrow`, and returns their result or the first failure. */
export async function answerOf<Value>(run: () => Promise<Value>): Promise<Answer<Value>> {
  try {
    return { kind: "done", value: await run() };
  } catch (error) {
    return { kind: "failed", text: (error as Error).message };
  }
}

async function send<Value>(
  path: string,
  options: RequestInit,
  read: (response: Response) => Promise<Value>,
): Promise<Answer<Value>> {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), TIMEOUT_MS);
  try {
    const response = await fetch(`/api/v1/${path}`, { ...options, signal: abort.signal });
    if (response.ok) return { kind: "done", value: await read(response) };
    if (response.status === 401) onSessionEnded();
    return failureOf(await response.json());
  } catch {
    return { kind: "failed", text: t.failures.lost };
  } finally {
    clearTimeout(timer);
  }
}

function failureOf({ code, message, detail }: ErrorBody): Failure {
  const reason = t.failures.codes[code] ?? t.failures.other(String(detail.why ?? message));
  return { kind: "failed", text: `${reason} (${code})` };
}
