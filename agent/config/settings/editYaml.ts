/** Changes values in YAML text. Only the text of those values changes, so comments and layout are preserved. */

import { isCollection, isMap, isNode, isPair, isSeq, parseDocument, stringify, type YAMLMap } from "yaml";
import { readSource } from "../../input/yamlSource.ts";

/** The keys and list indexes that lead to a value, such as `["lines", 0, "meters"]`. */
export type SettingPath = readonly (string | number)[];

/** One change. Missing parents are created, and a map that a removal leaves empty is removed as well. */
export type YamlEdit =
  | { readonly kind: "set" | "append"; readonly path: SettingPath; readonly value: unknown }
  | { readonly kind: "remove"; readonly path: SettingPath };

type Fields = Readonly<Record<string | number, unknown>>;

/** How edso writes YAML. Text is always quoted, so that a serial number stays text. */
export const STYLE = { lineWidth: 0, defaultStringType: "QUOTE_DOUBLE", defaultKeyType: "PLAIN" } as const;

/**
 * Applies one edit to valid YAML.
 *
 * @returns null if the path does not fit the file's maps and lists, or if an alias would change a second value
 */
export function editYaml(text: string, edit: YamlEdit): string | null {
  const before = plain(readSource(text).value);
  const old = valueAt(before, edit.path);
  if (edit.kind === "remove") {
    if (old === undefined) return text;
    const parentPath = edit.path.slice(0, -1);
    const parent = valueAt(before, parentPath) as Fields;
    if (Object.keys(parent).length > 1 || parentPath.length === 0) return written(text, edit.path, undefined);
    return Array.isArray(parent)
      ? written(text, parentPath, [])
      : editYaml(text, { ...edit, path: parentPath });
  }
  if (edit.kind === "set") return merged(text, edit.path, old, plain(edit.value));
  if (old === undefined) return written(text, edit.path, [plain(edit.value)]);
  return Array.isArray(old) ? written(text, [...edit.path, old.length], plain(edit.value)) : null;
}

/** Returns the value at `path`, or undefined if there is none. */
export function valueAt(root: unknown, path: SettingPath): unknown {
  return path.reduce(
    (value, step) => (isFields(value) && Object.hasOwn(value, step) ? value[step] : undefined),
    root,
  );
}

/** Changes a map key by key, so that the comments between its keys remain. */
function merged(text: string, path: SettingPath, old: unknown, value: unknown): string | null {
  if (isSame(old, value)) return text;
  const isKeyed = (one: unknown): one is Fields =>
    isFields(one) && !Array.isArray(one) && Object.keys(one).length > 0;
  if (!isKeyed(old) || !isKeyed(value)) return written(text, path, value);
  return Object.keys({ ...value, ...old }).reduce<string | null>(
    (changed, key) => changed && merged(changed, [...path, key], valueAt(old, [key]), valueAt(value, [key])),
    text,
  );
}

/** Writes or removes one value, and checks the result by parsing it. An unusual layout is formatted anew. */
function written(text: string, path: SettingPath, value: unknown): string | null {
  const wanted = withValue(plain(readSource(text).value), path, value);
  if (wanted === undefined) return null;
  for (const write of [spliced, reformatted]) {
    const lines = write(text.replaceAll("\r\n", "\n").replace(/[^\n]$/, "$&\n"), path, wanted);
    const changed = text.includes("\r\n") ? lines?.replaceAll("\n", "\r\n") : lines;
    if (changed !== undefined && isSame(plain(readSource(changed).value), wanted)) return changed;
  }
  return null;
}

/** Follows `path` through block collections, and replaces the text at the point where they end. */
function spliced(text: string, path: SettingPath, wanted: unknown): string | undefined {
  const splice = (from: number, to: number, part: string) => `${text.slice(0, from)}${part}${text.slice(to)}`;
  const lineEnd = (node: unknown) => text.indexOf("\n", endOf(node) - 1) + 1;
  let node: unknown = parseDocument(text).contents;
  for (const [depth, step] of path.entries()) {
    if (!isCollection(node) || node.flow === true) break;
    const start = node.range?.[0] ?? 0;
    const indent = start - text.lastIndexOf("\n", start - 1) - 1;
    const item = isSeq(node) ? node.items[Number(step)] : pairOf(node, step);
    const value = valueAt(wanted, path.slice(0, depth + 1));
    const entry = () => block(isSeq(node) ? [value] : { [step]: value }, start === 0 ? 0 : indent);
    if (item === undefined) return splice(lineEnd(node), lineEnd(node), entry());
    const child = isPair(item) ? item.value : item;
    const siblings = valueAt(wanted, path.slice(0, depth)) as Fields;
    const isRemoved = Object.keys(siblings).length < node.items.length;
    const isBlock = isCollection(child) && child.flow !== true;
    const from = entryStart(text, item);
    if (isRemoved) return splice(from, lineEnd(item), "");
    if (isBlock && depth === path.length - 1) return splice(from, lineEnd(item), entry());
    if (!isBlock && isNode(child) && child.range) {
      const isEmptyList = isSeq(child) && child.items.length === 0 && isFields(valueAt(value, [0]));
      if (isEmptyList) return splice(from, lineEnd(item), entry());
      const hasComments = /\s#/.test(text.slice(child.range[0], child.range[1])) && isCollection(child);
      const flow = stringify(value, { ...STYLE, collectionStyle: "flow" }).trimEnd();
      return hasComments ? undefined : splice(child.range[0], child.range[1], flow);
    }
    node = child;
  }
  return undefined;
}

function reformatted(text: string, path: SettingPath, wanted: unknown): string | undefined {
  const document = parseDocument(text);
  const parentPath = path.slice(0, -1);
  const parent = document.getIn(parentPath);
  const isRemoved =
    isCollection(parent) && Object.keys(valueAt(wanted, parentPath) ?? {}).length < parent.items.length;
  try {
    if (isRemoved) document.deleteIn(path);
    else document.setIn(path, valueAt(wanted, path));
    return document.toString({ lineWidth: 0 });
  } catch {
    // The path leads through an alias, or the value had an anchor that is still in use.
    return undefined;
  }
}

/** Returns the start of the line on which a key or a list's dash stands. */
function entryStart(text: string, item: unknown): number {
  const first = isPair(item) ? item.key : item;
  const start = (isNode(first) && first.range?.[0]) || 0;
  const dash = [...text.slice(0, start).matchAll(/^ *-(?=\s)/gm)].at(-1)?.index ?? 0;
  return isPair(item) ? text.lastIndexOf("\n", start) + 1 : dash;
}

/** Returns the end of the last value within a node. The range of a block collection includes later comments. */
function endOf(node: unknown): number {
  if (isPair(node)) return endOf(node.value ?? node.key);
  if (isCollection(node) && node.flow !== true) return endOf(node.items.at(-1));
  return (isNode(node) && node.range?.[1]) || 0;
}

function pairOf(node: unknown, key: string | number): YAMLMap["items"][number] | undefined {
  return isMap(node) ? node.items.find((pair) => String(pair.key) === key) : undefined;
}

function block(value: unknown, indent: number): string {
  return stringify(value, STYLE).replace(/^(?=.)/gm, " ".repeat(indent));
}

/** Returns a copy of `root` with the value set or removed, or undefined if the path does not fit. */
function withValue(root: unknown, [step, ...rest]: SettingPath, value: unknown): unknown {
  if (step === undefined) return value;
  const parent = root ?? (typeof step === "number" ? [] : {});
  const inner = withValue(valueAt(parent, [step]), rest, value);
  if (!isFields(parent) || (inner === undefined && rest.length > 0)) return undefined;
  if (!Array.isArray(parent))
    return typeof step === "string" ? plain({ ...parent, [step]: inner }) : undefined;
  if (typeof step !== "number" || step > parent.length) return undefined;
  return inner === undefined ? parent.toSpliced(step, 1) : parent.toSpliced(step, 1, inner);
}

function isSame(left: unknown, right: unknown): boolean {
  if (!isFields(left) || !isFields(right) || Array.isArray(left) !== Array.isArray(right))
    return left === right;
  return Object.keys({ ...left, ...right }).every((key) =>
    isSame(valueAt(left, [key]), valueAt(right, [key])),
  );
}

/** Drops the keys whose value is undefined. */
function plain(value: unknown): unknown {
  return value === undefined ? undefined : JSON.parse(JSON.stringify(value));
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}
