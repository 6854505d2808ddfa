/**
 * Explains YAML syntax errors in terms of what the user typed. One typo causes many parser errors, so only
 * the first is reported.
 */
import { Lexer, type YAMLError } from "yaml";
import type { FaultAdvice } from "./configError.ts";
import { oddCharacter } from "./oddCharacter.ts";

/** Maximum nesting depth. edso's files have five levels, and the parser uses memory for each level. */
const MAX_DEPTH = 64;
/** The cause of a parser error is searched for within this many lines. */
const MAX_LINES_LOOKED_AT = 3;
const MAX_LINE_CHARACTERS = 1_000;
const QUOTED_OR_COMMENT = /"[^"]*"|'[^']*'|(?<!\S)#.*/g;
const DEPTH_CHANGE = new Map([
  ["[", 1],
  ["{", 1],
  ["]", -1],
  ["}", -1],
]);

/** Common typos in a single line. Each pattern's match ends at the position of the typo. */
const OF_A_LINE: readonly (readonly [RegExp, FaultAdvice])[] = [
  [/^ *(?=\t)/, { message: "is indented with a tab", fix: "indent with spaces" }],
  [/^[ -]*[A-Za-z]\w*(?=:(?!\/\/)\S)/, { message: "is missing a space after the colon", fix: "add a space" }],
  [/^ *(?=-[A-Za-z{])/, { message: "is missing a space after the hyphen", fix: "add a space" }],
  [/^[ -]*[A-Za-z]\w* *(?==)/, { message: "has = after a key", fix: "use a colon followed by a space" }],
  [/^ *(?=\/\/|;)/, { message: "has a comment that is not in YAML syntax", fix: "start comments with #" }],
  [/^(?=```)/, { message: "contains a Markdown code fence", fix: "remove the lines with ```" }],
];

const INDENT: FaultAdvice = {
  message: "has inconsistent indentation or a missing colon",
  fix: "align all keys of a map in one column, write each as key: value, and quote any string that contains a colon",
};
const UNCLOSED: FaultAdvice = {
  message: "has an unclosed bracket or quote before this position",
  fix: "add the closing bracket or quote",
};
const OF_THE_PARSER: Readonly<Partial<Record<YAMLError["code"], FaultAdvice>>> = {
  MULTIPLE_DOCS: {
    message: "contains more than one YAML document",
    fix: "remove the --- line and any duplicated settings",
  },
  BAD_DQ_ESCAPE: {
    message: "has a backslash inside double quotes",
    fix: "use / in paths, or use single quotes",
  },
  BLOCK_IN_FLOW: { message: "is missing a comma between two entries", fix: "add a comma" },
  BAD_INDENT: INDENT,
  BLOCK_AS_IMPLICIT_KEY: INDENT,
  MULTILINE_IMPLICIT_KEY: INDENT,
};

/** A typo and its character offset in the file. */
export type PlacedTypo = FaultAdvice & { readonly offset: number };

/** Checks the nesting depth of unparsed text, and returns a fault if it is too deep to parse. */
export function nestingFault(text: string): PlacedTypo | undefined {
  let brackets = 0;
  let entries = 0;
  for (const token of new Lexer().lex(text)) {
    brackets = Math.max(0, brackets + (DEPTH_CHANGE.get(token) ?? 0));
    entries = token.endsWith("\n") ? 0 : entries + Number(token === "-" || token === "?");
    if (brackets + entries > MAX_DEPTH)
      return {
        offset: 0,
        message: `is nested more than ${MAX_DEPTH} levels deep`,
        fix: "check that it is the correct file",
      };
  }
  return undefined;
}

/** Explains the parser's first error, using the nearby lines of `text` to find its cause where possible. */
export function syntaxTypo(text: string, { code, message, pos: [from, to] }: YAMLError): PlacedTypo {
  let offset = from === 0 ? 0 : text.lastIndexOf("\n", from - 1) + 1;
  for (const line of text.slice(offset).split("\n", MAX_LINES_LOOKED_AT)) {
    const typo = offset > to ? undefined : lineTypo(line.slice(0, MAX_LINE_CHARACTERS));
    if (typo !== undefined) return { ...typo, offset: offset + typo.offset };
    offset += line.length + 1;
  }
  const isUnclosed = /end with a [\]}]|closing .quote/.test(message);
  const isMisplaced = /Implicit map keys|without - indicator|seq-item-ind/.test(message);
  const known = isUnclosed ? UNCLOSED : isMisplaced ? INDENT : OF_THE_PARSER[code];
  const fix = "fix the YAML syntax: indent with spaces, and quote strings that contain : or #";
  return { offset: from, ...(known ?? { message: `is not valid YAML at this position: ${message}`, fix }) };
}

function lineTypo(line: string): PlacedTypo | undefined {
  const bare = line.replace(QUOTED_OR_COMMENT, (found) => "_".repeat(found.length));
  const odd = oddCharacter(bare);
  if (odd !== undefined) return { offset: odd.index, message: odd.message, fix: odd.fix };
  for (const [pattern, typo] of OF_A_LINE) {
    const before = pattern.exec(bare)?.[0];
    if (before !== undefined) return { ...typo, offset: before.length };
  }
  return undefined;
}
