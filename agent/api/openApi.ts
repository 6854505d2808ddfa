/**
 * Generates the OpenAPI document for the API on the web UI's port from the endpoints' schemas.
 *
 * @source OpenAPI Specification 3.1.0
 */

import * as z from "zod";
import { isDeviceKeyCall } from "./deviceKeyCalls.ts";
import type { Endpoint, RequestFormat } from "./endpoint.ts";
import { ENDPOINTS } from "./endpoints.ts";
import { HOUSEHOLD_ENDPOINTS, HOUSEHOLD_EVENTS } from "./household/endpoints.ts";
import { responseSchemaOf } from "./responseSchemas.ts";

const JSON_TYPE = "application/json";
const REFUSED = { $ref: "#/components/responses/refused" };
const refusal = z.object({
  code: z.string().describe("A stable error code."),
  message: z.string(),
  detail: z.record(z.string(), z.unknown()).optional(),
});
const probe = z.object({ status: z.string() });

/**
 * Returns the OpenAPI document.
 *
 * @param version the version of this release
 */
export function openApi(version: string) {
  const endpoints = Object.entries({ ...ENDPOINTS, ...HOUSEHOLD_ENDPOINTS }) as unknown as [
    string,
    Endpoint<unknown, unknown>,
  ][];
  const paths: Record<string, object> = {
    "/healthz": {
      get: { ...answered("Checks that the web server is running.", JSON_TYPE, probe), security: [] },
    },
    "/readyz": {
      get: { ...answered("Checks that the agent is responding.", JSON_TYPE, probe), security: [] },
    },
    "/metrics": { get: answered("Returns metrics in Prometheus format.", "text/plain", z.string()) },
    [HOUSEHOLD_EVENTS.path]: { get: answered(HOUSEHOLD_EVENTS.says, "text/event-stream", z.string()) },
  };
  for (const [operationId, { path, method, says, asked, answer }] of endpoints) {
    const documented = answered(says, JSON_TYPE, responseSchemaOf(answer), method === "GET" ? 200 : 202);
    const rights = [
      method === "GET" ? "look" : "change",
      ...(isDeviceKeyCall(method, path) ? ["device"] : []),
    ];
    const security = rights.map((right) => ({ key: [right] }));
    const template = path.replace(/:(\w+)/g, "{$1}");
    const operation = { operationId, ...documented, ...requestOf(asked, path), security };
    paths[template] = { ...paths[template], [method.toLowerCase()]: operation };
  }
  return {
    openapi: "3.1.0",
    info: { title: "edso gateway", version },
    servers: [{ url: "/", description: "The gateway that serves this document." }],
    security: [{ key: ["look"] }],
    paths,
    components: {
      securitySchemes: {
        key: {
          type: "http",
          scheme: "bearer",
          description:
            "An API key from `edso owner key`. It has the right `look`, `change` with `--change`, or `device` with `--device NAME`. Only a key from `--street` or `--change` reads the energy and money of other homes.",
        },
      },
      responses: {
        refused: {
          description: "The request was refused or failed.",
          content: contentOf(JSON_TYPE, refusal),
        },
      },
    },
  };
}

function answered(summary: string, type: string, schema: z.ZodType, status = 200) {
  const description =
    status === 200
      ? "The request succeeded."
      : "The request was accepted. A transaction takes effect with a later block.";
  return {
    summary,
    responses: { [status]: { description, content: contentOf(type, schema) }, default: REFUSED },
  };
}

function requestOf(asked: RequestFormat<unknown>, path: string): object {
  switch (asked.in) {
    case "nothing":
      return {};
    case "cbor":
      return { requestBody: { required: true, content: { "application/cbor": {} } } };
    case "json":
      return { requestBody: { required: true, content: contentOf(JSON_TYPE, asked.schema) } };
    case "url": {
      const { properties = {}, required = [] } = jsonSchemaOf(asked.schema);
      const parameters = Object.entries(properties).map(([name, schema]) => ({
        name,
        in: path.includes(`:${name}`) ? "path" : "query",
        required: required.includes(name),
        description: asked.refusal.message,
        schema,
      }));
      return { parameters };
    }
    default:
      return asked satisfies never;
  }
}

function contentOf(type: string, schema: z.ZodType) {
  return { [type]: { schema: jsonSchemaOf(schema) } };
}

/**
 * Converts to JSON Schema in input mode, which allows unknown fields, so that a newer gateway can add fields.
 */
function jsonSchemaOf(schema: z.ZodType) {
  const { $schema: _, ...described } = z.toJSONSchema(schema, { io: "input" });
  return described;
}
