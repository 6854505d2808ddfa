/** Lets a shared part load when its code is first used, and not when a part that imports it loads. */

import { isBuiltin } from "node:module";
import { basename } from "node:path";
import type { Metafile } from "esbuild";
import { DEFERRED } from "../launch/program.ts";

/**
 * The sources that only define things while they load: edso's own, and these libraries. Any other library may change
 * a global or another module, so its part loads in the order of the imports.
 */
const WITHOUT_SIDE_EFFECTS =
  /^(agent\/|drivers\/)|node_modules\/(@ipld|@leichtgewicht|@noble|@scure|adm-zip|bonjour-service|cborg|csv-parse|csv-stringify|dns-packet|eventsource-parser|fast-deep-equal|ibantools|jschardet|multicast-dns|multiformats|sax|smol-toml|temporal-polyfill|temporal-utils|thunky|uqr|yaml)\//;

/** Returns the names of the parts that may be deferred. A native module loads early, because an update replaces it. */
export function deferrableParts({ outputs }: Metafile): ReadonlySet<string> {
  const deferrable = Object.entries(outputs).filter(
    ([, { inputs, imports }]) =>
      Object.entries(inputs).every(
        ([path, { bytesInOutput }]) => bytesInOutput === 0 || WITHOUT_SIDE_EFFECTS.test(path),
      ) && imports.every(({ path, external }) => !external || isBuiltin(path) || path.startsWith("edso:")),
  );
  return new Set(deferrable.map(([path]) => `./${basename(path)}`));
}

/**
 * Marks the named imports of deferrable parts for the launcher, and removes the imports that would only run them.
 *
 * @param text an ES module as esbuild writes it with `minifyWhitespace`
 */
export function withDeferredImports(text: string, deferrable: ReadonlySet<string>): string {
  return text.replace(/(\bimport|\}from)"(\.\/chunk-\w+\.js)";/g, (whole, keyword, name) => {
    if (!deferrable.has(name)) return whole;
    return keyword === "import" ? "" : `}from"${DEFERRED}${name}";`;
  });
}
