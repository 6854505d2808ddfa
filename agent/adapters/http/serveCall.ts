/**
 * Serves one call of the local API according to its declaration: limits and parses the request, and writes
 * the response.
 */
import type { Context, Hono, MiddlewareHandler, Next } from "hono";
import { bodyLimit } from "hono/body-limit";
import type { ApiRefusal, Endpoint, RequestFormat } from "../../api/endpoint.ts";
import { isAgentError } from "../../core/errors.ts";
import { AddressError } from "../../core/membership/address.ts";
import { reject, type Verdict } from "../../core/verdict.ts";

/** The reason for refusing a request, with its HTTP status. */
export type Refused = ApiRefusal & { readonly status: 400 | 404 | 409 | 500 | 503 };

/** Thrown by a handler to refuse a request. */
export class RefusedCall extends Error {
  readonly refused: Refused;

  constructor(refused: Refused) {
    super(refused.message);
    this.refused = refused;
  }
}

/** Temporary failures, for which a retry may succeed. */
const TEMPORARY_FAILURES: readonly string[] = [
  "TRANSACTIONS_WAITING",
  "TRANSACTION_NOT_DURABLE",
  "PRICES_NOT_DURABLE",
  "DIRECTORY_CLOSED",
];
/**
 * A parsed value can take many times the memory of its text, so a limit in bytes is not enough. The longest valid
 * request, a list of prices, has about 127,000 values.
 */
const MAX_JSON_VALUES = 131_072;
/** A GET is answered immediately. A POST is only accepted, because it takes effect with a later block. */
const SUCCESS = { GET: 200, POST: 202 } as const;

/**
 * Adds the route of `call` to `api`. A {@link RefusedCall} from the handler is answered with its status.
 * Unexpected errors go to the API's error handler, which answers with 500.
 *
 * @param answer the handler; it may return null if the call declares what null means
 */
export function serveCall<Asked, Answer>(
  api: Hono,
  call: Endpoint<Asked, Answer>,
  answer: (asked: Asked) => Answer | Promise<Answer>,
): void {
  api.on([call.method], [call.path], ...limits(call.asked), async (context: Context) => {
    const asked = await readAsked(context, call.asked);
    if (asked.kind !== "accept") return refuse(context, { status: 400, ...refusalOf(asked) });
    try {
      const result = await answer(asked.value);
      if (result !== null && result !== undefined)
        return context.json(call.answer.write(result, asked.value) as object, SUCCESS[call.method]);
      return refuse(context, { status: 404, ...absence(call, asked.value) });
    } catch (error) {
      if (error instanceof RefusedCall) return refuse(context, error.refused);
      if (error instanceof AddressError)
        return refuse(context, { status: 400, code: error.code, message: `${error.detail.why}` });
      if (!isAgentError(error) || !TEMPORARY_FAILURES.includes(error.code)) throw error;
      return refuse(context, { status: 503, code: error.code, message: error.message });
    }
  });
}

/**
 * Returns the accepted value of `verdict`.
 *
 * @param otherwise the message to use if the verdict has no detail
 * @throws RefusedCall with status 409 if the verdict is not `accept`
 */
export function accepted<T>(verdict: Verdict<T>, otherwise: string): T {
  if (verdict.kind === "accept") return verdict.value;
  throw new RefusedCall({ status: 409, code: verdict.code, message: verdict.detail ?? otherwise });
}

/** Returns an error response, as JSON with a stable error code. */
export function refuse(context: Context, { status, code, message }: Refused): Response {
  return context.json({ code, message }, status);
}

function absence<Asked, Answer>({ absent, path }: Endpoint<Asked, Answer>, asked: Asked): ApiRefusal {
  return absent?.(asked) ?? { code: "API_INTERNAL", message: `${path} returned no result` };
}

function refusalOf({ code, detail }: { readonly code: string; readonly detail?: string }): ApiRefusal {
  return { code, message: detail ?? code };
}

function limits<Asked>(form: RequestFormat<Asked>): readonly MiddlewareHandler[] {
  if (form.in !== "json" && form.in !== "cbor") return [];
  const { maxBytes } = form;
  const onError = (context: Context) => tooLong(context, `${maxBytes} bytes`);
  const mayHaveTooManyValues = form.in === "json" && maxBytes > MAX_JSON_VALUES;
  return [
    asCopyable,
    bodyLimit({ maxSize: maxBytes, onError }),
    ...(mayHaveTooManyValues ? [limitValues] : []),
  ];
}

/** Counts the brackets and commas that begin a value. No long request has these characters in its strings. */
async function limitValues(context: Context, next: Next): Promise<Response | undefined> {
  const values = (await context.req.text()).split(/[[{,]/, MAX_JSON_VALUES + 2).length - 1;
  if (values > MAX_JSON_VALUES) return tooLong(context, `${MAX_JSON_VALUES} JSON values`);
  await next();
}

function tooLong(context: Context, limit: string): Response {
  return context.json({ code: "API_TOO_LONG", message: `the request body must not exceed ${limit}` }, 413);
}

/** The limit copies a request that states no length, and cannot copy the server's own kind of request. */
function asCopyable({ req }: Context, next: Next): Promise<void> {
  const { url, method, headers, body, signal } = req.raw;
  if (body !== null && !headers.has("content-length"))
    req.raw = new Request(url, { method, headers, body, signal, duplex: "half" } as RequestInit);
  return next();
}

async function readAsked<Asked>(context: Context, form: RequestFormat<Asked>): Promise<Verdict<Asked>> {
  const ready = (value: unknown): Verdict<Asked> => ({ kind: "accept", value: value as Asked });
  switch (form.in) {
    case "nothing":
      return ready(undefined);
    case "cbor":
      return ready(new Uint8Array(await context.req.arrayBuffer()));
    case "url":
      return parsed(form, { ...context.req.query(), ...context.req.param() });
    case "json":
      return parsed(form, await context.req.json().catch(() => null));
    default:
      return form satisfies never;
  }
}

function parsed<Asked>(
  { schema, refusal }: Extract<RequestFormat<Asked>, { readonly refusal: ApiRefusal }>,
  value: unknown,
): Verdict<Asked> {
  const read = schema.safeParse(value);
  return read.success ? { kind: "accept", value: read.data } : reject(refusal.code, refusal.message);
}
