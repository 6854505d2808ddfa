/** Calls every route in a running gateway's OpenAPI document, and validates each response against that document. */
import { Validator } from "@seriousme/openapi-schema-validator";
import { Ajv2020 } from "ajv/dist/2020.js";
import * as assert from "uvu/assert";

type Parameter = { readonly name: string; readonly in: string; readonly required: boolean };
type Described = { readonly content: Readonly<Record<string, { readonly schema: object }>> };
type Operation = {
  readonly parameters?: readonly Parameter[];
  readonly responses: Readonly<Record<string, Described>>;
};

/** Example values by parameter name, and example bodies by path. */
export type Examples = Readonly<Record<string, string>>;

/** Calls all routes with a key that may make changes, and returns the HTTP status of each path. */
export async function askAllDescribed(
  url: string,
  key: string,
  examples: Examples,
): Promise<Readonly<Record<string, number>>> {
  const text = await (await fetch(`${url}/api/v1/openapi.json`)).text();
  assert.equal(await new Validator().validate(JSON.parse(text)), { valid: true });
  // The schemas are closed, so that a field that the document lacks is found too.
  const { paths, components } = JSON.parse(text, (_, value) =>
    value?.properties ? { additionalProperties: false, ...value } : value,
  );
  const ajv = new Ajv2020({ strict: false });
  const statuses = {} as Record<string, number>;
  for (const [path, methods] of Object.entries<Record<string, Operation>>(paths))
    for (const [method, { parameters = [], responses }] of Object.entries(methods)) {
      const query = parameters
        .filter((one) => one.in === "query" && one.required)
        .map(({ name }) => `${name}=${examples[name]}`);
      const asked = `${path.replace(/\{(\w+)\}/, (_, name) => examples[name] ?? "")}?${query.join("&")}`;
      const body = method === "get" ? null : (examples[path] ?? "");
      const answer = await fetch(`${url}${asked}`, {
        method,
        body,
        headers: { authorization: `Bearer ${key}` },
      });
      const type = answer.headers.get("content-type")?.split(";")[0] ?? "";
      const { content }: Described = answer.ok ? responses[answer.status] : components.responses.refused;
      const schema = content[type]?.schema;
      assert.ok(schema, `${asked} is ${type}`);
      statuses[path] = answer.status;
      if (type === "application/json") {
        assert.ok(ajv.validate(schema, await answer.json()), `${asked}: ${JSON.stringify(ajv.errors)}`);
        assert.not(ajv.validate(schema, { planted: true }), asked);
      } else await answer.body?.cancel();
    }
  return statuses;
}
