/** Reads and checks the input of a request. Nothing is read without a bound, and nothing given is ignored. */
import type { Context } from "hono";
import type * as z from "zod";
import { RegionError } from "../regionError.ts";

/** PostgreSQL cannot store a NUL, and UTF-8 cannot encode half of a surrogate pair. */
const UNSTORABLE = /[\0\p{Surrogate}]/u;
/** The most faults that one message names. */
const MAX_ISSUES = 3;
const MAX_MESSAGE_CHARACTERS = 400;

/**
 * Reads a request's body, and stops as soon as it exceeds the bound.
 *
 * @param onChunk gets what has arrived so far, and may throw to stop the reading
 * @throws RegionError `REGION_REQUEST_TOO_LARGE`, `REGION_BAD_REQUEST` if the client disconnects
 */
export async function bodyBytes(
  context: Context,
  maxBytes: number,
  onChunk?: (chunks: readonly Uint8Array[], length: number) => void,
): Promise<Uint8Array> {
  const tooLarge = () =>
    new RegionError("REGION_REQUEST_TOO_LARGE", { maxBytes, fix: `send at most ${maxBytes} bytes at once` });
  if (Number(context.req.header("content-length")) > maxBytes) throw tooLarge();
  const reader = context.req.raw.body?.getReader();
  const chunks: Uint8Array[] = [];
  for (let length = 0; reader !== undefined;) {
    const { done, value } = await reader.read().catch(() => {
      throw badRequest("the body ended early");
    });
    if (done) break;
    length += value.length;
    if (length > maxBytes) throw tooLarge();
    chunks.push(value);
    onChunk?.(chunks, length);
  }
  return new Uint8Array(Buffer.concat(chunks));
}

/**
 * Reads a JSON body, and checks it against the schema.
 *
 * @throws RegionError `REGION_BAD_REQUEST`, `REGION_REQUEST_TOO_LARGE`
 */
export async function jsonBody<Body>(
  context: Context,
  schema: z.ZodType<Body>,
  maxBytes: number,
): Promise<Body> {
  if (context.req.header("content-type")?.split(";", 1)[0]?.trim().toLowerCase() !== "application/json")
    throw badRequest("the body must be application/json");
  const bytes = await bodyBytes(context, maxBytes);
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes), (_, part) => storable(part));
  } catch (cause) {
    throw cause instanceof RegionError ? cause : badRequest("the body is not valid JSON in UTF-8");
  }
  return checked(schema, value);
}

/**
 * Returns the checked parameters of the query. Each may occur only once.
 *
 * @throws RegionError `REGION_BAD_REQUEST`
 */
export function queryOf<Query>(context: Context, schema: z.ZodType<Query>): Query {
  const entries = Object.entries(context.req.queries()).map(([name, values = []]) => {
    if (values.length > 1) throw badRequest(`${name} is given more than once`);
    return [name, storable(values[0])];
  });
  return checked(schema, Object.fromEntries(entries));
}

/**
 * Returns the checked parameters of the path.
 *
 * @throws RegionError `REGION_BAD_REQUEST`
 */
export function paramsOf<Params>(context: Context, schema: z.ZodType<Params>): Params {
  const params: Record<string, string> = context.req.param();
  Object.values(params).forEach(storable);
  return checked(schema, params);
}

/**
 * Parses a value. The error names the invalid fields, but not their values, which may be secret.
 *
 * @throws RegionError `REGION_BAD_REQUEST`
 */
export function checked<Value>(schema: z.ZodType<Value>, value: unknown): Value {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues
    .slice(0, MAX_ISSUES)
    .map(({ path, message }) => (path.length === 0 ? message : `${path.join(".")}: ${message}`));
  throw badRequest(issues.join("; "));
}

function storable<Value>(value: Value): Value {
  if (typeof value === "string" && UNSTORABLE.test(value))
    throw badRequest("a text contains a NUL or invalid Unicode");
  return value;
}

function badRequest(why: string): RegionError {
  return new RegionError("REGION_BAD_REQUEST", { why: why.slice(0, MAX_MESSAGE_CHARACTERS) });
}
