/**
 * Reads selected elements of an XML document one at a time, so that a large document is never in memory as a
 * tree. A document type declaration is refused, so no entity is ever expanded or fetched.
 */

import sax from "sax";
import type { Pausable } from "../base/pausable.ts";
import { encodingOf } from "../files/textEncoding.ts";
import { decodeCodePage } from "./codePage.ts";
import { guessedEncoding } from "./tableFile.ts";
import type { Refusal } from "./zipArchive.ts";

/** ISO 20022 messages and workbooks are nested about a dozen levels deep. */
const MAX_DEPTH = 64;
/** Enough for a batch of 4,096 direct debits with every optional detail. */
const MAX_ELEMENTS_IN_ONE = 500_000;
const CHUNK_BYTES = 16_384;

/** An element. Names of elements and attributes have no namespace prefix. */
export type XmlElement = {
  readonly name: string;
  readonly line: number;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: XmlElement[];
  text: string;
};

/** Maps a name, or a parent's name and a name such as `Stmt/Ntry`, to the function that receives those elements. */
export type XmlHandlers = Readonly<Record<string, (element: XmlElement) => void>>;

/**
 * Passes each selected element to its handler when the element ends. An element arrives without those
 * descendants that have a handler of their own.
 */
export function* readXml(bytes: Uint8Array, handlers: XmlHandlers, refuse: Refusal): Pausable<void> {
  const parser = xmlParser(handlers, refuse);
  let at = 0;
  for (const chunk of decodedChunks(bytes)) {
    parser.write(chunk);
    at += CHUNK_BYTES;
    if (at < bytes.length) yield [at, bytes.length];
  }
  parser.close();
}

/** Like {@link readXml}, for a document whose text arrives in pieces. */
export function xmlParser(
  handlers: XmlHandlers,
  refuse: Refusal,
): { write(text: string): void; close(): void } {
  const parser = sax.parser(true, { strictEntities: true } as sax.SAXOptions);
  const handlerOf = new Map(Object.entries(handlers));
  const open: XmlElement[] = [];
  /** The number of elements in memory when each open element began. */
  const heldBefore: number[] = [];
  let held = 0;
  parser.onerror = ({ message }) => {
    throw refuse(`is not well-formed XML in line ${parser.line + 1} (${message.split("\n", 1)[0]})`);
  };
  parser.ondoctype = () => {
    throw refuse("has a document type declaration (DOCTYPE), which could define entities");
  };
  parser.onopentag = ({ name, attributes }) => {
    heldBefore.push(held++);
    if (open.length >= MAX_DEPTH || held > MAX_ELEMENTS_IN_ONE) throw refuse("has too many nested elements");
    const plain = Object.fromEntries(
      Object.entries(attributes).map(([key, text]) => [local(key), `${text}`]),
    );
    open.push({ name: local(name), line: parser.line + 1, attributes: plain, children: [], text: "" });
  };
  parser.ontext = parser.oncdata = (text) => {
    const element = open.at(-1);
    if (element?.children.length === 0) element.text += text;
  };
  parser.onclosetag = () => {
    const element = open.pop();
    const before = heldBefore.pop() ?? 0;
    const parent = open.at(-1);
    if (element === undefined) return;
    const handle = handlerOf.get(`${parent?.name}/${element.name}`) ?? handlerOf.get(element.name);
    if (handle === undefined) parent?.children.push(element);
    else held = before;
    handle?.(element);
  };
  return parser;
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

function local(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}

/** Decodes by the bytes and not by the declaration, which is often wrong after an editor has saved the file. */
function* decodedChunks(bytes: Uint8Array): Generator<string, void> {
  const codePage = guessedEncoding(bytes);
  const decoder = new TextDecoder(codePage === null ? encodingOf(bytes).encoding : "utf-8");
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    const chunk = bytes.subarray(at, at + CHUNK_BYTES);
    yield codePage === null ? decoder.decode(chunk, { stream: true }) : decodeCodePage(chunk, codePage);
  }
}
