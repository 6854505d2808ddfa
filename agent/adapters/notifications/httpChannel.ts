/**
 * Posts notifications to an ntfy topic or to a webhook.
 *
 * @source https://docs.ntfy.sh/publish/
 */

import { createHash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { failureText, sendRequest, withTimeLimit } from "../../base/httpRequest.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { ConnectionProbes } from "../../ports/connectionProbes.ts";
import type { Notification, NotificationChannel } from "../../ports/notifications.ts";

/** Where and how the messages are sent. */
export type HttpChannelOptions = {
  readonly url: string;
  readonly format: "ntfy" | "webhook";
  /** The file whose first line is sent as a bearer token. */
  readonly tokenFile?: string | undefined;
  /** Aborts a request in progress. */
  readonly stopped: AbortSignal;
  readonly timeoutMs?: number;
};

type Request = { readonly headers: Readonly<Record<string, string>>; readonly body: string };

const TIMEOUT_MS = 15_000;
const MAX_TOKEN_FILE_BYTES = 4_096;
/** A neighbour's name must not become a mention, a link or emphasis in a chat, so similar characters replace these. */
const MARKUP = /[<>@[\]*~]|:(?=\/\/)|(?<=www)\./gi;
// biome-ignore format: one row
const LOOKALIKES: Readonly<Record<string, string>> = { "<": "‹", ">": "›", "@": "＠", "[": "［", "]": "］", "*": "＊", "~": "～", ":": "：", ".": "．" };

/**
 * Returns a channel that contacts only the given URL, follows no redirect and reads no response body. Its reasons
 * never contain the URL, because the path of a topic or a webhook is a secret.
 */
export function httpChannel(options: HttpChannelOptions): NotificationChannel {
  const { url, format, tokenFile, stopped, timeoutMs = TIMEOUT_MS } = options;
  const send = async (notification: Notification): Promise<string | null> => {
    const token = tokenFile === undefined ? undefined : tokenIn(tokenFile);
    if (token === null) return "the file notify.tokenFile cannot be read, or its first line is not a token";
    const deliver = async (signal: AbortSignal) => {
      const { statusCode: status = 0 } = await post({ url, format, token }, notification, signal);
      return status >= 200 && status < 300 ? null : `the server answered with HTTP status ${status}`;
    };
    return withTimeLimit({ timeoutMs, stopped }, deliver, (failure) => `the server ${failureText(failure)}`);
  };
  return { id: createHash("sha256").update(`${format} ${url}`).digest("hex"), send };
}

export const probeChannel: ConnectionProbes["notify"] = async ({ gateway, ...target }, signal) => {
  const text = "This is a test. Messages from this gateway arrive here once you have saved its settings.";
  const message = { street: "", gateway, title: `${gateway}: test message`, text, events: [] };
  const { statusCode = 0, headers } = await post(target, message, signal);

  // ntfy confirms a message in JSON. A router or a proxy that answers with a page of its own has delivered nothing.
  if (target.format === "ntfy" && statusCode < 300 && headers["content-type"]?.startsWith("text/html"))
    throw new TypeError("the answer is a web page");
  return statusCode;
};

/** A title has only the names of the gateway and the street, which are ASCII, so it needs no encoding. */
function ntfyRequest({ title, text, events }: Notification): Request {
  const begun = events.filter(({ kind }) => kind === "begun");
  const priority = begun.some(({ severity }) => severity === "error") ? "high" : "default";
  const tags = begun.length > 0 ? { tags: "warning" } : {};
  return { headers: { "content-type": "text/plain; charset=utf-8", title, priority, ...tags }, body: text };
}

/** Chat services show only `text`, so it includes the title. */
function webhookRequest({ title, text, ...facts }: Notification): Request {
  const plain = `${title}\n${text}`.replace(MARKUP, (mark) => LOOKALIKES[mark] ?? mark);
  const body = JSON.stringify({ schema: "edso.notification/1", title, text: plain, ...facts });
  return { headers: { "content-type": "application/json" }, body };
}

async function post(
  { url, format, token }: Pick<HttpChannelOptions, "url" | "format"> & { readonly token: string | undefined },
  notification: Notification,
  signal: AbortSignal,
): Promise<Pick<IncomingMessage, "statusCode" | "headers">> {
  const { body, ...own } = format === "ntfy" ? ntfyRequest(notification) : webhookRequest(notification);
  const headers = { ...own.headers, ...(token && { authorization: `Bearer ${token}` }) };
  const response = await sendRequest(url, { headers, body, signal });
  response.destroy();
  return response;
}

function tokenIn(path: string): string | null {
  try {
    const text = new TextDecoder().decode(readSmallFile(path, MAX_TOKEN_FILE_BYTES) ?? undefined);
    return /^([!-~]+)[ \t]*(\r?\n|$)/.exec(text)?.[1] ?? null;
  } catch {
    return null;
  }
}
