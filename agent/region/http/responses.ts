/** Turns results and failures into HTTP responses. */
import type { Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { CODES, type CodeText, codeText } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";

/** The HTTP status for each exit code of sysexits(3). A row of the codes may state another one as `status`. */
// biome-ignore format: one table
const STATUS_BY_EXIT: Readonly<Record<number, ContentfulStatusCode>> = {
  64: 400, 65: 422, 66: 404, 69: 503, 70: 500, 73: 409, 74: 503, 75: 429, 77: 403, 78: 503,
};

/** Returns the HTTP status for a thrown value. Anything without an error code is a bug. */
export function statusOf(error: unknown): ContentfulStatusCode {
  if (!isAgentError(error)) return 500;
  const text: (CodeText & { readonly status?: ContentfulStatusCode }) | null = codeText(error.code);
  return text?.status ?? STATUS_BY_EXIT[text?.exit ?? 65] ?? 500;
}

/** Sends a value as JSON. A `bigint` becomes a decimal string. */
export function jsonResponse(context: Context, value: object, status?: ContentfulStatusCode): Response {
  const text = JSON.stringify(value, (_, part) => (typeof part === "bigint" ? part.toString() : part));
  context.header("content-type", "application/json");
  return context.body(text, status);
}

/** Sends a CSV file. The byte order mark tells a spreadsheet that the names are in UTF-8. */
export function csvResponse(name: string, text: string): Response {
  return new Response(`\ufeff${text}`, {
    headers: {
      "content-type": "text/csv; charset=utf-8",
      "content-disposition": `attachment; filename="${name}.csv"`,
    },
  });
}

/**
 * Sends the `ErrorBody` of a failure.
 *
 * @param isTrusted whether the client may read the details of the server's own failures, such as its database's address
 */
export function errorResponse(context: Context, error: unknown, isTrusted: boolean): Response {
  const status = statusOf(error);
  const code = isAgentError(error) ? error.code : "UNEXPECTED";
  const detail = isAgentError(error) && (status < 500 || isTrusted) ? error.detail : {};
  const { what, next } = codeText(code) ?? CODES.UNEXPECTED;
  if (typeof detail.retryAfterSeconds === "number")
    context.header("retry-after", `${detail.retryAfterSeconds}`);
  if (status === 401) context.header("www-authenticate", "Bearer");
  return jsonResponse(context, { code, message: `${what}: ${detail.fix ?? next}`, detail }, status);
}
