/**
 * Converts a module's exports to plain properties. esbuild's CommonJS output puts every export behind two
 * getters, which slows down each call between parts. Here, only a variable that can be reassigned keeps a
 * getter.
 */
import { transform } from "esbuild";

/**
 * Rewrites a module so that it assigns its exports to `__part.exports`.
 *
 * @param text an ES module as esbuild writes it with `minifyWhitespace`, with a single `export`
 *   clause at the end
 */
export async function withPlainExports(text: string): Promise<string> {
  const [clause, list = ""] = /export\{([^{}]*)\};\s*$/.exec(text) ?? [];
  if (clause === undefined) return text;
  const body = text.slice(0, -clause.length);
  const exported = list.split(",").flatMap((one) => (one === "" ? [] : [one.split(" as ")]));
  const constants = await constantsAmong(new Set(exported.map(([local = ""]) => local)), body);
  const members = exported.map(([local = "", name = local]) =>
    constants.has(local) ? `${name}:${local}` : `get ${name}(){return ${local}}`,
  );
  return `${body};__part.exports={__esModule:true,${members}};`;
}

/**
 * Returns the names that are never reassigned. It replaces each name's only declaration with a constant, so
 * that esbuild warns about every assignment to it.
 *
 * @param names the names of top-level bindings
 * @param body the code of the module
 */
async function constantsAmong(names: ReadonlySet<string>, body: string): Promise<ReadonlySet<string>> {
  const declaration = /\b(?:var |function[ *]+)([\w$]+)(?=[=(])/g;
  const counts = new Map<string, number>();
  for (const [, name = ""] of body.matchAll(declaration)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const constants = new Set([...names].filter((name) => counts.get(name) === 1));
  const renamed = body.replace(declaration, (found, name) =>
    constants.has(name) ? `${found}$replaced` : found,
  );
  const { warnings } = await transform([...constants].map((name) => `const ${name}=0;`).join("") + renamed);
  for (const { id, text } of warnings)
    if (id === "assign-to-constant") constants.delete(/"(.+?)"/.exec(text)?.[1] ?? "");
  return constants;
}
