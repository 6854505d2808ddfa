/** The declaration of the local API is complete, has schemas, and matches what an agent returns. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import * as z from "zod";
import { ENDPOINTS, STREAMS } from "../../../../agent/api/endpoints.ts";
import { responseSchemaOf } from "../../../../agent/api/responseSchemas.ts";
import {
  ACCOUNTS,
  BIDS,
  DSO,
  EVIDENCE,
  intervalAtHeight,
  POLICIES,
  statusAt,
} from "../../../support/fakes/fakeAgentView.ts";

const test = suite("calls of the local API");
const calls = Object.entries(ENDPOINTS);

test("no two calls share method and path, and each says what it is for", () => {
  const routes = [...calls.map(([, call]) => call), ...Object.values(STREAMS)];
  assert.is(new Set(routes.map(({ method, path }) => `${method} ${path}`)).size, routes.length);
  for (const { says } of routes) assert.match(says, /^[A-Z].*\.$/);
});

test("every answer and every JSON request has a JSON Schema", () => {
  for (const [name, { asked, answer }] of calls) {
    assert.type(z.toJSONSchema(responseSchemaOf(answer), { io: "input" }), "object", name);
    if (asked.in === "json" || asked.in === "url")
      assert.is(z.toJSONSchema(asked.schema, { io: "input" }).type, "object", name);
  }
});

test("an agent's answer has the declared form", () => {
  const told = {
    status: statusAt(3),
    dso: DSO,
    evidence: EVIDENCE,
    policies: POLICIES,
    accounts: ACCOUNTS,
    bids: BIDS,
  };
  for (const [name, body] of Object.entries({ ...told, intervals: [intervalAtHeight(3)] })) {
    const schema = responseSchemaOf(ENDPOINTS[name as keyof typeof told].answer);
    assert.equal(schema.parse(body), body, name);
  }
});

test("a body that lacks a field does not have the declared form", () => {
  const { meters, ...rest } = statusAt(3);
  assert.not.ok(responseSchemaOf(ENDPOINTS.status.answer).safeParse(rest).success);
  assert.ok(meters.length > 0);
});
test.run();
