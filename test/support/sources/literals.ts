/** Finds the strings and templates of a formatted TypeScript source. */
import { tokens } from "./tokens.ts";

export type Literal = {
  /** In a template, `{0}` stands for the first value. */
  text: string;
  /** The code of each value. */
  readonly values: string[];
  /** The preceding token, such as a template's tag. */
  readonly before: string;
  /** The name of the enclosing top-level declaration. */
  readonly owner: string;
  /** True if no function begins between the start of that declaration and the literal. */
  readonly isConstant: boolean;
};

const DECLARATION = /^(?:export )?(?:async )?(const|let|type|class|function)\*? (\w+)/;

export function literals(source: string): readonly Literal[] {
  const lines = source.split("\n");
  const found: Literal[] = [];
  const open: Literal[] = [];
  const place = { before: "", owner: "", isConstant: true };
  for (const { kind, text, line } of tokens(source)) {
    const [, keyword, owner] = DECLARATION.exec(lines[line - 1] ?? "") ?? [];
    if (text === keyword) Object.assign(place, { owner, isConstant: true });
    if (["=>", "function", "class"].includes(text)) place.isConstant = false;
    if (kind === "string") found.push({ ...place, text, values: [] });
    if (kind === "template" && text.startsWith("`")) open.push({ ...place, text: "", values: [] });
    const template = open.at(-1);
    if (template && kind === "template") {
      const isEnd = text.endsWith("`");
      template.text += text.slice(1, isEnd ? -1 : -2).replaceAll("\\`", "`");
      if (isEnd) found.push(...open.splice(-1));
      else template.text += `{${template.values.push("") - 1}}`;
    } else template?.values.push(`${template.values.pop()} ${text}`);
    place.before = text;
  }
  return found;
}
