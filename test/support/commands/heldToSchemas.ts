/** Validates a command's output against the schemas that `edso schema` offers, and allows no further field. */
import { deepStrictEqual, ok } from "node:assert";
import { OUTPUTS } from "../../../agent/api/printed/outputs.ts";

/**
 * Returns the `schema` of each output in the text, including the outputs in a list.
 * @param printed One JSON text, or lines of which some are JSON.
 * @throws If an output has no schema, violates it, or has an unknown field.
 */
export function heldToSchemas(printed: string): readonly string[] {
  const whole = outputsIn(printed);
  return (whole.length > 0 ? whole : printed.split("\n").flatMap(outputsIn)).map((output) => {
    const parsed = OUTPUTS[output.schema]?.safeParse(output);
    ok(parsed, `${output.schema} is not in OUTPUTS`);
    ok(parsed.success, `${output.schema} breaks its schema: ${parsed.error?.message}`);
    // Parsing drops what the schema does not know.
    deepStrictEqual(output, parsed.data);
    return output.schema;
  });
}

function outputsIn(text: string): readonly { readonly schema: string }[] {
  if (!text.includes('"schema"')) return [];
  try {
    return [JSON.parse(text)].flat().filter((value) => typeof value?.schema === "string");
  } catch {
    return [];
  }
}
