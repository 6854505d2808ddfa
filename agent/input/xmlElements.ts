/**
 * Reads selected elements of an XML document one at a time, so that a large document is never in memory as a
 * tree. A document type declaration is refused, so no entity is ever expanded or fetched.
 */

import sax from "sax";
import type { Pausable } from "../base/pausable.ts";
import type { Encoding } from "../files/textEncoding.ts";
import { detectEncoding } from "./detectEncoding.ts";
import { msg } from "./message.ts";
import type { Refusal } from "./zipArchive.ts";

/** ISO 20022 messages and workbooks are nested about a dozen levels deep. */
const MAX_DEPTH = 64;
/**
 * What may be in memory at once. It suffices for a batch of 4,096 direct debits with every optional detail, and takes
 * at most 90 MiB of the web UI's heap of 160 MiB. An attribute counts as an element.
 */
const MAX_HELD = { elements: 500_000, characters: 12_000_000 } as const;
/** A spreadsheet's cell holds 32,767 characters, and a bank's texts are shorter. */
const MAX_TEXT_CHARACTERS = 1_048_576;
const MAX_ATTRIBUTES = 256;
/** The different names in a document together. A real document has a few hundred short ones. */
const MAX_NAME_CHARACTERS = 65_536;
const CHUNK_BYTES = 16_384;
/** V8 stores a shorter string as one piece of its own. */
const MIN_LINKED_CHARACTERS = 13;
const NO_ATTRIBUTES = Object.freeze({});

/** An element. Names of elements and attributes have no namespace prefix. */
export type XmlElement = {
  readonly name: string;
  readonly line: number;
  readonly attributes: Readonly<Record<string, string>>;
  children: XmlElement[];
  text: string;
};

/** Maps a name, or a parent's name and a name such as `Stmt/Ntry`, to the function that receives those elements. */
export type XmlHandlers = Readonly<Record<string, (element: XmlElement) => void>>;

type Held = { readonly elements: number; readonly characters: number };
type TreeBuilder = {
  open(name: string, line: number, attributes: readonly (readonly [string, string])[]): void;
  addText(text: string): void;
  close(): void;
};

/**
 * Passes each selected element to its handler when the element ends. An element arrives without those
 * descendants that have a handler of their own.
 */
export function* readXml(
  bytes: Uint8Array,
  handlers: XmlHandlers,
  refuse: Refusal,
  encoding: Encoding = detectEncoding(bytes),
): Pausable<void> {
  const parser = xmlParser(handlers, refuse);
  const decoder = new TextDecoder(encoding);
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    if (at > 0) yield [at, bytes.length];
    parser.write(decoder.decode(bytes.subarray(at, at + CHUNK_BYTES), { stream: true }));
  }
  parser.close();
}

/** Like {@link readXml}, for a document whose text arrives in pieces. */
export function xmlParser(
  handlers: XmlHandlers,
  refuse: Refusal,
): { write(text: string): void; close(): void } {
  const parser = sax.parser(true, { strictEntities: true, multipleDocuments: true });
  const tree = treeBuilder(handlers, refuse);
  const localName = nameTable(refuse);
  let attributes: [string, string][] = [];
  parser.onerror = ({ message }) => {
    // Some programs write an empty line before the declaration, or an invalid one. Nothing here depends on it.
    if (message.includes("XML declaration")) return void parser.resume();
    throw refuse(msg`is not well-formed XML in line ${parser.line + 1} (${message.split("\n", 1)[0]})`);
  };
  parser.ondoctype = () => {
    throw refuse(msg`has a document type declaration (DOCTYPE), which could define entities`);
  };
  parser.onattribute = ({ name, value }) => {
    if (attributes.push([localName(name), compact(value)]) > MAX_ATTRIBUTES)
      throw refuse(msg`has an element with more than ${MAX_ATTRIBUTES} attributes`);
  };
  parser.onopentag = ({ name }) => {
    tree.open(localName(name), parser.line + 1, attributes);
    attributes = [];
  };
  parser.ontext = parser.oncdata = tree.addText;
  parser.onclosetag = tree.close;
  return {
    // The parser limits the length of names, values and comments only after each piece.
    write(text) {
      for (let at = 0; at < text.length; at += CHUNK_BYTES) parser.write(text.slice(at, at + CHUNK_BYTES));
    },
    close: () => void parser.close(),
  };
}

/** Returns the descendants at a path such as `RmtInf/Ustrd`. */
export function elementsAt(element: XmlElement | undefined, path: string): readonly XmlElement[] {
  let found = element === undefined ? [] : [element];
  for (const step of path.split("/"))
    found = found.flatMap(({ children }) => children.filter(({ name }) => name === step));
  return found;
}

/** Returns the trimmed text at the first of the paths that has any, or an empty string. */
export function textAt(element: XmlElement | undefined, ...paths: readonly string[]): string {
  for (const path of paths) {
    const text = elementsAt(element, path)[0]?.text.trim();
    if (text) return text;
  }
  return "";
}

/** Builds elements within the limits, and forgets each one that a handler has received. */
function treeBuilder(handlers: XmlHandlers, refuse: Refusal): TreeBuilder {
  const handlerOf = new Map(Object.entries(handlers));
  const open: { readonly element: XmlElement; readonly heldBefore: Held }[] = [];
  let held: Held = { elements: 0, characters: 0 };
  /** The open element, until its first child. Any later text is indentation. */
  let childless: XmlElement | null = null;
  const hold = (elements: number, characters: number) => {
    held = { elements: held.elements + elements, characters: held.characters + characters };
    if (open.length > MAX_DEPTH || held.elements > MAX_HELD.elements)
      throw refuse(msg`has too many nested elements`);
    if (held.characters > MAX_HELD.characters) throw refuse(msg`has too much text in one element`);
  };
  return {
    open(name, line, pairs) {
      const attributes = pairs.length === 0 ? NO_ATTRIBUTES : Object.fromEntries(pairs);
      childless = { name, line, attributes, children: [], text: "" };
      open.push({ element: childless, heldBefore: held });
      hold(1, name.length);
      for (const [key, value] of pairs) hold(1, key.length + value.length);
    },
    addText(text) {
      if (childless === null) return;
      // A further piece of a text takes about as much memory as an element.
      hold(childless.text === "" ? 0 : 1, text.length);
      childless.text += compact(text);
      if (childless.text.length > MAX_TEXT_CHARACTERS) throw refuse(msg`has too much text in one element`);
    },
    close() {
      childless = null;
      const closed = open.pop();
      if (closed === undefined) return;
      const { element, heldBefore } = closed;
      const parent = open.at(-1)?.element;
      // An array that has grown keeps spare room, and its copy does not.
      if (element.children.length > 0) element.children = element.children.slice();
      const handle = handlerOf.get(`${parent?.name}/${element.name}`) ?? handlerOf.get(element.name);
      if (handle === undefined) parent?.children.push(element);
      else held = heldBefore;
      handle?.(element);
    },
  };
}

/** Copies a string of the parser, which may have 32 bytes for each character, or keep a whole chunk in memory. */
function compact(text: string): string {
  return text.length < MIN_LINKED_CHARACTERS ? text : Buffer.from(text, "utf16le").toString("utf16le");
}

/** Returns a function that removes a name's prefix. All elements of one name share its string. */
function nameTable(refuse: Refusal): (name: string) => string {
  const localNames = new Map<string, string>();
  let characters = 0;
  return (name) => {
    const known = localNames.get(name);
    if (known !== undefined) return known;
    characters += name.length;
    if (characters > MAX_NAME_CHARACTERS) throw refuse(msg`has too many different names`);
    // For an attribute that is named by a number, V8 would allocate an array of that length.
    const local = compact(name.replace(/^[^:]*:(?!\d)/, ""));
    localNames.set(compact(name), local);
    return local;
  };
}
