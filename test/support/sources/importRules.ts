/**
 * Finds violations of the rules in docs/contributing/architecture.md: imports that the table forbids, impure core code,
 * operations that read the system time, ports with runtime code, libraries imported in the wrong place, cycles, and
 * files that are too long or belong to no layer.
 */
import { posix } from "node:path";
import { transformSync } from "esbuild";
import { findCycles } from "./findCycles.ts";
import {
  CONSENSUS_MAY,
  FORBIDDEN_IN_CORE,
  HOMES,
  LAYER_ORDERS,
  LAYERS,
  type LayerOrder,
  RANDOM_MEMBERS,
  ROWS,
  type Rule,
  WITHOUT_SYSTEM_TIME,
} from "./importTable.ts";
import { type Import, isMember, readImports } from "./readImports.ts";
import { type Token, tokens } from "./tokens.ts";

/** One broken rule. */
export type Violation = {
  readonly rule: Rule;
  /** The path in the repository. */
  readonly file: string;
  /** Counted from 1. The value 0 means the whole file. */
  readonly line: number;
  readonly message: string;
};

/** An import whose target is known: a path in the repository, `node:name`, or `npm:package/subpath`. */
type Edge = {
  readonly file: string;
  readonly target: string;
  readonly isTypeOnly: boolean;
  readonly line: number;
};

const MAIN = "agent/main.ts";
const COMPOSITION = "agent/composition/";
const CORE = "agent/core/";
/** Matches the sources that are shipped. */
const PRODUCT = /^(agent|drivers)\/.*\.tsx?$/;
const SOURCE = /^(agent|drivers|deploy|firmware-config|test)\/.*\.tsx?$/;
const MAX_LINES = 300;
/** Comments and blank lines do not count towards the length of a file, so that the limit never makes it denser. */
const UNCOUNTED_LINE = /^\s*(\/\/|\/?\*|$)/;

/** Returns every violation. `files` maps each path in the repository to its text, which is read only for TypeScript. */
export function violations(files: ReadonlyMap<string, string>): readonly Violation[] {
  const paths = [...files.keys()];
  const sources = [...files].filter(([path]) => SOURCE.test(path));
  const checked = sources.map(([path, source]) => {
    const all = tokens(source);
    return { edges: edgesOf(path, all), ofFile: fileViolations(path, source, all) };
  });
  const edges = checked.flatMap((file) => file.edges);
  return [
    ...paths.filter((path) => !LAYERS.some((layer) => layer.test(path))).map(misplaced),
    ...edges.flatMap((edge) => edgeViolations(edge)),
    ...checked.flatMap(({ ofFile }) => ofFile),
    ...cycleViolations(edges),
  ];
}

/** Formats a violation as one readable line. */
export function formatViolation({ rule, file, line, message }: Violation): string {
  return `${rule}: ${file}${line === 0 ? "" : `:${line}`} ${message}`;
}

function edgesOf(file: string, all: readonly Token[]): readonly Edge[] {
  return readImports(all).flatMap(({ specifier, isTypeOnly, line }) =>
    specifier === null ? [] : [{ file, target: targetOf(file, specifier), isTypeOnly, line }],
  );
}

function targetOf(file: string, specifier: string): string {
  if (specifier.startsWith("node:")) return specifier;
  return /^\.{1,2}\//.test(specifier) ? posix.join(posix.dirname(file), specifier) : `npm:${specifier}`;
}

function edgeViolations(edge: Edge): readonly Violation[] {
  return [tableBreach, homeBreach, adapterBreach, orderBreach, mainBreach]
    .map((check) => check(edge))
    .filter((found) => found !== undefined);
}

/** Checks an import against its layer's row of the table. */
function tableBreach(edge: Edge): Violation | undefined {
  if (edge.file.startsWith("test/")) return undefined;
  const row = ROWS.find(({ from }) => from.test(edge.file));
  if (row === undefined) return breach("unknown-layer", edge, "no row of the table is about this file");
  if (row.may.some((may) => may.test(edge.target))) return undefined;
  if (row.mayTypes?.some((may) => may.test(edge.target)) !== true)
    return breach(row.rule, edge, `may not import ${edge.target}`);
  return edge.isTypeOnly ? undefined : breach("types-only", edge, `needs \`import type\` for ${edge.target}`);
}

/** Checks that a library is imported only in its one permitted place. This also applies to main.ts. */
function homeBreach(edge: Edge): Violation | undefined {
  if (!PRODUCT.test(edge.file) || !edge.target.startsWith("npm:")) return undefined;
  const name = edge.target.slice("npm:".length);
  const homes = HOMES.filter(({ library }) => library.test(name));
  if (homes.length === 0) return breach("library-home", edge, `${name} has no home`);
  if (homes.some(({ home }) => home.test(edge.file))) return undefined;
  return breach("library-home", edge, `${name} is at home in ${homes.map(({ home }) => home.source).join()}`);
}

/** Checks that no adapter imports another. The exception is the ledger's tail, which is a journal file. */
function adapterBreach(edge: Edge): Violation | undefined {
  const own = adapterOf(edge.file);
  const other = adapterOf(edge.target);
  if (own === undefined || other === undefined || own === other) return undefined;
  if (edge.file.endsWith("store/ledgerTail.ts") && edge.target.endsWith("/journalFile.ts")) return undefined;
  return breach("adapters-apart", edge, `adapter ${own} may not import adapter ${other}`);
}

/** Checks that a layer of core, its ledger or the services imports only lower layers. Consensus has a stricter rule. */
function orderBreach(edge: Edge): Violation | undefined {
  return LAYER_ORDERS.map((order) => breachOf(order, edge)).find((found) => found !== undefined);
}

function breachOf(order: LayerOrder, edge: Edge): Violation | undefined {
  const from = layerBelow(order.below, edge.file);
  const to = layerBelow(order.below, edge.target);
  if (from === undefined || to === undefined || from === to) return undefined;
  if (from === "consensus" && order.below === CORE)
    return CONSENSUS_MAY.has(to)
      ? undefined
      : breach("consensus-opaque", edge, `consensus may not import ${to}`);
  return rank(order, to) > rank(order, from)
    ? breach(order.rule, edge, `${from} may not import ${to}`)
    : undefined;
}

function mainBreach(edge: Edge): Violation | undefined {
  if (edge.target === MAIN) return breach("main-imported", edge, "nobody imports main.ts");
  const isComposition = edge.file === MAIN || edge.file.startsWith(COMPOSITION);
  // The test server of the web UI uses the real wiring of the owner's pages, so that its tests see every route.
  const isTestServer = edge.file === "test/support/web/pageWorld.ts";
  if (!edge.target.startsWith(COMPOSITION) || isComposition || isTestServer) return undefined;
  return breach("main-imported", edge, "only main.ts imports the composition");
}

function fileViolations(file: string, source: string, all: readonly Token[]): readonly Violation[] {
  if (!PRODUCT.test(file)) return [];
  const lines = source.split("\n").filter((line) => !UNCOUNTED_LINE.test(line)).length;
  const imports = readImports(all);
  return [
    ...(lines > MAX_LINES ? [at("file-length", file, 0, `${lines} lines, more than ${MAX_LINES}`)] : []),
    ...imports.filter(({ specifier }) => specifier === null).map((found) => computed(file, found)),
    ...(file.startsWith("agent/core/") ? impureNames(file, all) : []),
    ...(WITHOUT_SYSTEM_TIME.test(file) ? systemTimeReads(file, all) : []),
    ...(file.startsWith("agent/ports/") ? runningPort(file, source) : []),
  ];
}

function impureNames(file: string, all: readonly Token[]): readonly Violation[] {
  return all.flatMap((token, place) => {
    if (token.kind !== "word" || !isImpure(all, place)) return [];
    return [at("core-pure", file, token.line, `core may not use ${token.text}`)];
  });
}

function isImpure(all: readonly Token[], place: number): boolean {
  const { text } = all[place] ?? { text: "" };
  const next = all[place + 1]?.text ?? "";
  if (RANDOM_MEMBERS.has(text)) return !isKey(all, place);
  if (text === "Math") return next !== ".";
  if (text === "import") return next === ".";
  return FORBIDDEN_IN_CORE.has(text) && !isMember(all, place) && !isKey(all, place);
}

function systemTimeReads(file: string, all: readonly Token[]): readonly Violation[] {
  return all.flatMap((token, place) => {
    if (token.kind !== "word" || token.text !== "Date" || isKey(all, place) || convertsTime(all, place))
      return [];
    return [
      at("system-time", file, token.line, "may not read the system time; take `nowMs` as a dependency"),
    ];
  });
}

/** Returns true for `Date.parse`, `Date.UTC`, and `new Date` with an argument. None of them reads the clock. */
function convertsTime(all: readonly Token[], place: number): boolean {
  const next = all[place + 1]?.text;
  const afterNext = all[place + 2]?.text;
  if (next === ".") return afterNext === "parse" || afterNext === "UTC";
  return all[place - 1]?.text === "new" && next === "(" && afterNext !== ")";
}

/** Returns true for the name of a property or parameter (`{ process: 1 }`), and false for a branch (`a ? Date : b`). */
function isKey(all: readonly Token[], place: number): boolean {
  const before = all[place - 1]?.text;
  const next = all[place + 1]?.text;
  const afterNext = all[place + 2]?.text;
  const opens = before !== undefined && ["{", ",", ";", "(", "readonly"].includes(before);
  return opens && (next === ":" || (next === "?" && afterNext === ":"));
}

/** A port must compile to nothing. */
function runningPort(file: string, source: string): readonly Violation[] {
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  const { code } = transformSync(source, { loader: "ts", legalComments: "none", tsconfigRaw });
  const left = code.replace(/^export \{\};?$/m, "").trim();
  return left === "" ? [] : [at("ports-runtime", file, 0, `has runtime code: ${left.slice(0, 60)}`)];
}

function computed(file: string, { line }: Import): Violation {
  return at("computed-import", file, line, "imports something that is not written down");
}

function cycleViolations(edges: readonly Edge[]): readonly Violation[] {
  const inProduct = edges.filter(({ file, target }) => PRODUCT.test(file) && PRODUCT.test(target));
  return findCycles(inProduct.map(({ file, target }) => [file, target])).map((cycle) =>
    at("no-cycles", cycle[0] ?? "", 0, `imports itself: ${cycle.join(" → ")}`),
  );
}

function misplaced(path: string): Violation {
  return at("unknown-layer", path, 0, "belongs to no layer");
}

function layerBelow(below: string, path: string): string | undefined {
  return path.startsWith(below) ? /^[^/.]+/.exec(path.slice(below.length))?.[0] : undefined;
}

function rank({ layers }: LayerOrder, layer: string): number {
  const found = layers.findIndex((line) => line.includes(layer));
  return found === -1 ? Number.POSITIVE_INFINITY : found;
}

function adapterOf(path: string): string | undefined {
  return /^agent\/adapters\/([^/]+)/.exec(path)?.[1];
}

function breach(rule: Rule, edge: Edge, message: string): Violation {
  return at(rule, edge.file, edge.line, message);
}

function at(rule: Rule, file: string, line: number, message: string): Violation {
  return { rule, file, line, message };
}
