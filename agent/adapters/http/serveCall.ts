/** Serves one call of the local API as it is declared: reads what was asked, bounds it, writes the answer. */
import type { Context, Hono, MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import type { ApiRefusal, AskedForm, Call } from "../../api/call.ts";
import { isAgentError } from "../../core/errors.ts";
import { AddressError } from "../../core/membership/address.ts";
import { reject, type Verdict } from "../../core/verdict.ts";

/** Why an answer is none, and with which status. */
export type Refused = ApiRefusal & { readonly status: 400 | 404 | 409 | 500 | 503 };

/** A refusal as it is thrown by whoever answers a call. */
export class RefusedCall extends Error {
  readonly refused: Refused;

  constructor(refused: Refused) {
    super(refused.message);
    this.refused = refused;
  }
}

/** Failures that a later attempt may not have. */
const NOT_NOW: readonly string[] = ["TRANSACTIONS_WAITING", "TRANSACTION_NOT_DURABLE", "DIRECTORY_CLOSED"];
/** A question is answered at once; what is sent waits for a block. */
const SUCCESS = { GET: 200, POST: 202 } as const;

/**
 * @param api to add the route to
 * @param call as declared
 * @param answer of the agent; null where the call says what that means
 * @throws nothing: a {@link RefusedCall} becomes its status, anything else the API's own 500
 */
export function serveCall<Asked, Answer>(
  api: Hono,
  call: Call<Asked, Answer>,
  answer: (asked: Asked) => Answer | Promise<Answer>,
): void {
  api.on([call.method], [call.path], ...limits(call.asked), async (context: Context) => {
    const asked = await readAsked(context, call.asked);
    if (asked.kind !== "accept") return refuse(context, { status: 400, ...refusalOf(asked) });
    try {
      const told = await answer(asked.value);
      if (told !== null && told !== undefined)
        return context.json(call.answer.write(told, asked.value) as object, SUCCESS[call.method]);
      return refuse(context, { status: 404, ...absence(call, asked.value) });
    } catch (error) {
      if (error instanceof RefusedCall) return refuse(context, error.refused);
      if (error instanceof AddressError)
        return refuse(context, { status: 400, code: error.code, message: `${error.detail.why}` });
      if (!isAgentError(error) || !NOT_NOW.includes(error.code)) throw error;
      return refuse(context, { status: 503, code: error.code, message: error.message });
    }
  });
}

/** @param verdict on what was sent @param otherwise words for a refusal without any @returns what was accepted @throws RefusedCall */
export function accepted<T>(verdict: Verdict<T>, otherwise: string): T {
  if (verdict.kind === "accept") return verdict.value;
  throw new RefusedCall({ status: 409, code: verdict.code, message: verdict.detail ?? otherwise });
}

/** @param context of the request @param refused why @returns the answer: JSON with a stable code */
export function refuse(context: Context, { status, code, message }: Refused): Response {
  return context.json({ code, message }, status);
}

function absence<Asked, Answer>({ absent, path }: Call<Asked, Answer>, asked: Asked): ApiRefusal {
  return absent?.(asked) ?? { code: "API_INTERNAL", message: `${path} has no answer` };
}

function refusalOf({ code, detail }: { readonly code: string; readonly detail?: string }): ApiRefusal {
  return { code, message: detail ?? code };
}

function limits<Asked>(form: AskedForm<Asked>): readonly MiddlewareHandler[] {
  if (form.in !== "json" && form.in !== "cbor") return [];
  const { maxBytes } = form;
  const onError = (context: Context) =>
    context.json({ code: "API_TOO_LONG", message: `${maxBytes} bytes at most` }, 413);
  return [bodyLimit({ maxSize: maxBytes, onError })];
}

async function readAsked<Asked>(context: Context, form: AskedForm<Asked>): Promise<Verdict<Asked>> {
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
  { schema, refusal }: Extract<AskedForm<Asked>, { readonly refusal: ApiRefusal }>,
  value: unknown,
): Verdict<Asked> {
  const read = schema.safeParse(value);
  return read.success ? { kind: "accept", value: read.data } : reject(refusal.code, refusal.message);
}
