/** Parses a YAML file into its value, its syntax faults and the position of each setting. */

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  visit,
  type YAMLMap,
} from "yaml";
import type { ConfigFault } from "./configError.ts";
import { nestingFault, syntaxTypo } from "./syntaxFault.ts";
import { keepNumbersAsWritten } from "./writtenNumbers.ts";

/** Maximum number of alias expansions. The limit protects against files that expand exponentially. */
const MAX_ALIASES = 100;
/**
 * Caches each map's pairs by key. An unrelated file can have thousands of keys, and each one is looked up.
 */
const pairsOf = new WeakMap<YAMLMap, ReadonlyMap<string, Pair>>();

/** A position in the file. Line and column are counted from 1. */
export type Position = { readonly line: number; readonly column: number };

/** A parsed YAML file with source positions. */
export type ConfigSource = {
  /**
   * The file's content as a plain value. An empty file gives an empty map, and invalid YAML gives undefined.
   */
  readonly value: unknown;
  /** Faults in the YAML itself, in file order. */
  readonly faults: readonly ConfigFault[];
  /** Returns the position of a value, or of its nearest parent if the value is absent. */
  positionOf(path: readonly PropertyKey[]): Position;
  /** Returns the position of a key in the map at `path`. */
  keyPositionOf(path: readonly PropertyKey[], key: string): Position;
  /** Returns whether the file itself sets the value. */
  has(path: readonly PropertyKey[]): boolean;
  /** Returns a scalar's text as written, or undefined. */
  textAt(path: readonly PropertyKey[]): string | undefined;
  /** Returns the start offset and the exclusive end offset of a scalar, or undefined. */
  rangeOf(path: readonly PropertyKey[]): readonly [from: number, to: number] | undefined;
};

/** Parses YAML text. It never throws; errors are returned in `faults`. */
export function readSource(text: string): ConfigSource {
  const lines = new LineCounter();
  const tooDeep = nestingFault(text);
  // The parser's own duplicate key check takes quadratic time, so `duplicateKeys` replaces it.
  const options = { lineCounter: lines, prettyErrors: false, uniqueKeys: false, logLevel: "error" } as const;
  const document = parseDocument(tooDeep === undefined ? text : "", options);
  const [error] = [...document.errors, ...document.warnings];
  const advice = tooDeep ?? (error === undefined ? undefined : syntaxTypo(text, error));
  if (advice === undefined) keepNumbersAsWritten(document);
  const at = (offset: number | undefined): Position => {
    const { line, col } = lines.linePos(offset ?? 0);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  const faults: ConfigFault[] =
    advice === undefined
      ? duplicateKeys(document, at)
      : [{ ...at(advice.offset), key: "", code: "CONFIG_SYNTAX", message: advice.message, fix: advice.fix }];
  return {
    value: plainValue(document, faults),
    faults,
    positionOf: (path) => at(nearestOffset(document, path)),
    keyPositionOf: (path, key) => {
      const pair = pairOf(nodeAt(document, path), key);
      return at(isNode(pair?.key) ? pair.key.range?.[0] : nearestOffset(document, path));
    },
    has: (path) => nodeAt(document, path) !== undefined,
    textAt: (path) => {
      const node = nodeAt(document, path);
      return isScalar(node) ? node.source : undefined;
    },
    rangeOf: (path) => {
      const node = nodeAt(document, path);
      return isScalar(node) && node.range ? [node.range[0], node.range[1]] : undefined;
    },
  };
}

function duplicateKeys(
  document: Document.Parsed,
  at: (offset: number | undefined) => Position,
): ConfigFault[] {
  const faults: ConfigFault[] = [];
  const advice = { message: "appears twice in the same map", fix: "remove one of them" };
  visit(document, {
    Map: (_, { items }) => {
      const seen = new Set<string>();
      for (const { key: node } of items) {
        if (!isScalar(node)) continue;
        const key = String(node.value);
        if (seen.has(key))
          faults.push({ ...at(node.range?.[0]), key, code: "CONFIG_DUPLICATE_KEY", ...advice });
        seen.add(key);
      }
    },
  });
  return faults;
}

/**
 * Converts the document to a plain value. If its aliases cannot be expanded, a fault is added to `faults`.
 */
function plainValue(document: Document.Parsed, faults: ConfigFault[]): unknown {
  if (faults.some((fault) => fault.code === "CONFIG_SYNTAX")) return undefined;
  try {
    return document.toJS({ maxAliasCount: MAX_ALIASES }) ?? {};
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const fix = "write the value in full instead of using an alias";
    faults.push({ line: 1, column: 1, key: "", code: "CONFIG_SYNTAX", message, fix });
    return undefined;
  }
}

function nodeAt(document: Document.Parsed, path: readonly PropertyKey[]): Node | undefined {
  return path.reduce<Node | undefined>(
    (node, step) => child(document, node, step),
    resolved(document, document.contents),
  );
}

function nearestOffset(document: Document.Parsed, path: readonly PropertyKey[]): number | undefined {
  for (let depth = path.length; depth > 0; depth--) {
    const node = nodeAt(document, path.slice(0, depth));
    if (node?.range) return node.range[0];
  }
  return document.contents?.range?.[0];
}

function child(document: Document.Parsed, node: Node | undefined, step: PropertyKey): Node | undefined {
  if (isSeq(node)) return resolved(document, node.items[Number(step)]);
  return resolved(document, pairOf(node, String(step))?.value);
}

function pairOf(node: Node | undefined, key: string): Pair | undefined {
  if (!isMap(node)) return undefined;
  const pairs = pairsOf.get(node) ?? new Map(node.items.map((pair) => [String(pair.key), pair]));
  pairsOf.set(node, pairs);
  return pairs.get(key);
}

function resolved(document: Document.Parsed, node: unknown): Node | undefined {
  if (isAlias(node)) return node.resolve(document);
  return isNode(node) ? node : undefined;
}
