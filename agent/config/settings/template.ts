/** Generates the configuration file of a new gateway. */

import { Document, isScalar, visit } from "yaml";
import { STYLE } from "./editYaml.ts";
import type { ConfigInput } from "./schema.ts";

/** The JSON Schema file that is written next to a generated configuration, for editors. */
export const SCHEMA_FILE_NAME = "edso.schema.json";

const HEADER = `# yaml-language-server: $schema=./${SCHEMA_FILE_NAME}
# Configuration of an edso gateway. Run \`edso config check\` to validate it.
# Every setting is described in docs/reference/configuration.md, in the manual that the gateway serves at /manual.
`;

/** Returns the YAML text for `values`. A list of plain values takes one line. */
export function renderConfig(values: ConfigInput): string {
  const document = new Document(values, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = list.items.every(isScalar);
    },
  });
  return `${HEADER}\n${document.toString({ ...STYLE, flowCollectionPadding: false })}`;
}
