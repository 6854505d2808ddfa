/**
 * Types for declaring an endpoint of the local API. The server and the client are both built from the same
 * declaration.
 */
import type { z } from "zod";

/** The reason why a request is refused, as a stable error code and a message for the sender. */
export type ApiRefusal = { readonly code: string; readonly message: string };

/** A request whose parameters are in the path and the query string. */
export type UrlRequestFormat<Asked> = {
  readonly in: "url";
  /** Parses the parameters by name. Those that do not appear in the path come from the query string. */
  readonly schema: z.ZodType<Asked, Readonly<Record<string, string | undefined>>>;
  readonly write: (asked: Asked) => Readonly<Record<string, string>>;
  readonly refusal: ApiRefusal;
};

/** A request with a JSON body. */
export type JsonRequestFormat<Asked> = {
  readonly in: "json";
  readonly schema: z.ZodType<Asked>;
  readonly maxBytes: number;
  readonly refusal: ApiRefusal;
};

/** A request with a body in canonical CBOR, which is passed to the handler undecoded and validated there. */
export type CborRequestFormat = { readonly in: "cbor"; readonly maxBytes: number };

/** How a request carries its parameters. */
export type RequestFormat<Asked> =
  UrlRequestFormat<Asked> | JsonRequestFormat<Asked> | CborRequestFormat | { readonly in: "nothing" };

/** How a response is converted to JSON and parsed again. */
export type ResponseFormat<Answer, Asked> = {
  /** The schema of the JSON, or the name of a view in `responseSchemas.ts`. */
  readonly schema: z.ZodType | { readonly view: string; readonly isList: boolean };
  readonly write: (answer: Answer, asked: Asked) => unknown;
  /** Parses a response. Returns undefined if it has a different format. */
  readonly read: (json: unknown) => Answer | undefined;
};

/** The declaration of one endpoint. `Answer` includes null if the requested item may not exist. */
export type Endpoint<Asked, Answer> = {
  readonly method: "GET" | "POST";
  /** The URL path, with `:name` for each path parameter. */
  readonly path: string;
  /** A one-sentence summary for the OpenAPI document. */
  readonly says: string;
  readonly asked: RequestFormat<Asked>;
  readonly answer: ResponseFormat<NonNullable<Answer>, Asked>;
  /** How long a client waits at least, if the usual time limit is too short. */
  readonly patienceMs?: number;
  /** The refusal that the server sends for a null result. The client converts it back to null. */
  readonly absent?: (asked: Asked) => ApiRefusal;
};

/** The request type of an endpoint. */
export type RequestOf<One> = One extends Endpoint<infer Asked, infer _> ? Asked : never;
/** The response type of an endpoint. */
export type ResponseOf<One> = One extends Endpoint<infer _, infer Answer> ? Answer : never;

/** A body whose `schema` field gives its format and version. */
type View = { readonly schema: string };

/**
 * Returns the format for a response that is sent as JSON without conversion. The client checks only the
 * `schema` field, so that a newer agent can add fields.
 */
export function jsonResponse<Answer extends View>(
  view: NoInfer<Answer>["schema"],
): ResponseFormat<Answer, unknown> {
  return {
    schema: { view, isList: false },
    write: (answer) => answer,
    read: (json) => (isNamedAs(view, json) ? (json as Answer) : undefined),
  };
}

/** Like {@link jsonResponse}, for a response that is an array of such bodies. */
export function jsonListResponse<Answer extends readonly View[]>(
  view: NoInfer<Answer>[number]["schema"],
): ResponseFormat<Answer, unknown> {
  const isList = (json: unknown) => Array.isArray(json) && json.every((one) => isNamedAs(view, one));
  return {
    schema: { view, isList: true },
    write: (answer) => answer,
    read: (json) => (isList(json) ? (json as unknown as Answer) : undefined),
  };
}

function isNamedAs(view: string, json: unknown): boolean {
  return typeof json === "object" && json !== null && "schema" in json && json.schema === view;
}
