/** Requests every route of a web UI as one visitor, and searches each answer for a neighbour's data. */

import * as assert from "uvu/assert";
import { allRoutes } from "../../../support/web/allRoutes.ts";

/** The forms in which a fact can appear. A pattern is matched against text, and bytes against any binary data. */
export type Planted = Readonly<Record<string, readonly (RegExp | Uint8Array)[]>>;

/** What turns a route into a request that has an answer. */
export type Examples = {
  /** The values of the parameters in paths. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The query that every request gets. */
  readonly query: string;
  /** Other queries and the bodies, by route. Any other POST gets `{}`, so that it changes nothing. */
  readonly queries: Readonly<Record<string, string>>;
  readonly bodies: Readonly<Record<string, object>>;
};

export type Tour = {
  /** The routes whose guards let the visitor pass. */
  readonly admitted: readonly string[];
  /** The routes whose answers have each planted fact. A fact that no answer has is left out. */
  readonly found: Partial<Record<keyof Planted, string[]>>;
};

type Headers = Record<string, string>;

const ACCOUNTS = "/page/v1/accounts";

/** Requests every route. The sign-outs end the role, so they are sent only if `signsOut` is set, and last. */
export async function tour(
  url: string,
  headers: Headers,
  { examples, planted, signsOut }: { examples: Examples; planted: Planted; signsOut: boolean },
): Promise<Tour> {
  const routes = await allRoutes(url);
  const isSignOut = (route: string) => route.endsWith("/sign-out");
  const ordered = [...routes.filter((one) => !isSignOut(one)), ...(signsOut ? routes.filter(isSignOut) : [])];

  const admitted: string[] = [];
  const found: Tour["found"] = {};
  for (const route of ordered) {
    const response = await request(url, headers, route, examples);
    assert.ok(response.status !== 429 && response.status !== 500, `${route} answers ${response.status}`);
    if (![401, 403].includes(response.status)) admitted.push(route);

    const answer = await wholeAnswer(url, headers, response);
    for (const fact of factsIn(answer, planted)) found[fact] = [...(found[fact] ?? []), route];
  }
  return { admitted, found };
}

function request(url: string, headers: Headers, route: string, examples: Examples): Promise<Response> {
  const filled = route.replace(
    /:(\w+)|\{(\w+)\}/g,
    (_, one, other) => examples.parameters[one ?? other] ?? "1",
  );
  const [method = "", path = ""] = filled.split(" ");
  const body = method === "GET" ? null : JSON.stringify(examples.bodies[route] ?? {});
  const query = examples.queries[route] ?? examples.query;
  return fetch(`${url}${path}?${query}`, { method, headers, body, redirect: "manual" });
}

/** Returns a body together with what it leads to: the result of a job of the accounts, and that job's file. */
async function wholeAnswer(url: string, headers: Headers, response: Response): Promise<Buffer> {
  if (response.headers.get("content-type") === "text/event-stream") return firstEvent(response);

  const bytes = Buffer.from(await response.arrayBuffer());
  let job = response.url.includes(ACCOUNTS) && response.ok ? JSON.parse(`${bytes}`) : {};
  if (job.kind === undefined) return bytes;

  const get = (path: string) => fetch(`${url}${ACCOUNTS}/${path}/${job.id}`, { headers });
  while (job.kind === "running") job = await (await get("jobs")).json();
  const file = await (await get("files")).arrayBuffer();
  return Buffer.concat([Buffer.from(JSON.stringify(job)), Buffer.from(file)]);
}

async function firstEvent(response: Response): Promise<Buffer> {
  let received = Buffer.alloc(0);
  for await (const chunk of response.body!) {
    received = Buffer.concat([received, chunk]);
    if (received.includes("\n\n")) break;
  }
  return received;
}

/** Returns the planted facts in an answer or a file. It also searches the bytes in its hexadecimal or base64. */
export function factsIn(answer: Buffer, planted: Planted): readonly string[] {
  const text = answer.toString("latin1");
  const decoded = [
    answer,
    ...(text.match(/[0-9a-f]{32,}/g) ?? []).map((part) => Buffer.from(part, "hex")),
    ...(text.match(/[\w+/-]{32,}/g) ?? []).map((part) => Buffer.from(part, "base64")),
  ];
  const contains = (form: RegExp | Uint8Array) =>
    decoded.some((bytes) =>
      form instanceof RegExp ? form.test(bytes.toString("latin1")) : bytes.includes(form),
    );
  return Object.keys(planted).filter((fact) => planted[fact].some(contains));
}
