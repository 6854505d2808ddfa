/** Draws text and shapes on A4 pages. All lengths are in millimetres from the top left corner. */

import type { Font } from "fontkit";
import { pause } from "../../../../base/pausable.ts";

export const COLOURS = {
  ink: "#14201b",
  quiet: "#53625b",
  line: "#d3dbd7",
  tint: "#f0f5f2",
  accent: "#17664a",
};

/** The area for the content. The left margin leaves room for punched holes. @source DIN 5008 */
export const AREA = { left: 25, right: 190, top: 20, bottom: 274 } as const;

export type TextStyle = {
  /** In points. */
  readonly size: number;
  readonly isBold?: boolean;
  readonly colour?: string;
  readonly align?: "right" | "centre";
};
type About = { title: string; author: string; language: string; createdMs: number };
export type Column = { readonly x: number; readonly width: number };
export type Box = Column & { readonly y: number; readonly height: number };

const POINTS_PER_MM = 72 / 25.4;
const LINE_SPACING = 1.28;
/** Printed in place of a character that the font lacks. */
const MISSING = "□";

/** The shaped words of a font are forgotten above this number. The bills of 60 flats have about 2,000. */
const MAX_SHAPED_WORDS = 4_000;

type FontName = "regular" | "bold";
type Libraries = { readonly PDFDocument: PDFKit.PDFDocument; readonly fonts: Record<FontName, Font> };
type ShapedWords = Record<FontName, object>;

let libraries: Promise<Libraries> | undefined;
/**
 * PDFKit shapes each word once for a document, but all bills use the same words. The writers share them, and the
 * garbage collector frees them after the last one.
 */
let sharedWords: WeakRef<ShapedWords> | undefined;

/** Returns the height of one line of text. */
export function lineHeight({ size }: TextStyle): number {
  return (size * LINE_SPACING) / POINTS_PER_MM;
}

/** Owns one PDF while it is being written. The PDF embeds only the glyphs that it uses. */
export class PdfWriter {
  /** The position of the next content on the current page. */
  y: number = AREA.top;
  /** The characters that were replaced because the font lacks them. */
  readonly unprintable = new Set<string>();
  readonly #pdf: PDFKit.PDFDocument;
  readonly #fonts: Libraries["fonts"];
  readonly #words = shapedWords();

  /** Begins a PDF. The first call loads the libraries and the fonts. */
  static async open(about: About): Promise<PdfWriter> {
    libraries ??= loadLibraries();
    return new PdfWriter(await libraries, about);
  }

  private constructor({ PDFDocument, fonts }: Libraries, about: About) {
    this.#fonts = fonts;
    this.#pdf = new PDFDocument({
      autoFirstPage: false,
      bufferPages: true,
      displayTitle: true,
      font: "",
      lang: about.language,
      info: {
        Title: about.title,
        Author: about.author,
        Creator: "edso",
        CreationDate: new Date(about.createdMs),
      },
    });
    for (const [name, font] of Object.entries(fonts)) this.#pdf.registerFont(name, font as never);
  }

  get pageCount(): number {
    return this.#pdf.bufferedPageRange().count;
  }

  addPage(): void {
    this.#pdf.addPage({ size: "A4", margin: 0 });
    this.y = AREA.top;
  }

  /** Continues on an earlier page, counted from 0. */
  turnTo(page: number): void {
    this.#pdf.switchToPage(page);
  }

  /** Starts a new page unless this one has room for `height`. Returns true if it did. */
  makeRoom(height: number): boolean {
    const isFull = this.y + height > AREA.bottom && this.y > AREA.top;
    if (isFull) this.addPage();
    return isFull;
  }

  /** Breaks text into lines that fit a width. A word that is too long for a line is broken too. */
  wrap(text: string, width: number, style: TextStyle): readonly string[] {
    const fits = (line: string) => this.widthOf(line, style) <= width;
    return (text === "" ? [] : text.split("\n")).flatMap((written) => {
      const paragraph = this.#printable(written);
      if (fits(paragraph)) return [paragraph];
      const pieces = paragraph.split(/(?<= )/).flatMap((word) => (fits(word.trimEnd()) ? [word] : [...word]));
      const lines = [""];
      for (const piece of pieces) {
        if (fits(`${lines.at(-1)}${piece}`.trimEnd())) lines[lines.length - 1] += piece;
        else lines.push(piece);
      }
      return lines.map((line) => line.trimEnd());
    });
  }

  widthOf(line: string, style: TextStyle): number {
    return this.#styled(style).widthOfString(line) / POINTS_PER_MM;
  }

  /** Draws the result of {@link wrap} from `top` down, and returns the position below it. */
  lines(lines: readonly string[], { x, width }: Column, top: number, style: TextStyle): number {
    for (const [index, line] of lines.entries()) {
      const spare = style.align ? (width - this.widthOf(line, style)) / (style.align === "right" ? 1 : 2) : 0;
      this.#styled(style)
        .fillColor(style.colour ?? COLOURS.ink)
        .text(line, (x + spare) * POINTS_PER_MM, (top + index * lineHeight(style)) * POINTS_PER_MM, {
          lineBreak: false,
        });
    }
    return top + lines.length * lineHeight(style);
  }

  /** Draws text at the current position, and continues it on the next page if necessary. */
  paragraph(text: string, column: Column, style: TextStyle): void {
    for (const line of this.wrap(text, column.width, style)) {
      this.makeRoom(lineHeight(style));
      this.y = this.lines([line], column, this.y, style);
    }
  }

  fill({ x, y, width, height }: Box, colour: string, radius = 0): void {
    const pdf = this.#pdf.save().scale(POINTS_PER_MM);
    (radius === 0 ? pdf.rect(x, y, width, height) : pdf.roundedRect(x, y, width, height, radius))
      .fill(colour)
      .restore();
  }

  /** Fills an SVG path in black. `size` is the width of the box in the path's units. */
  path(path: string, size: number, { x, y, width }: Box): void {
    const pdf = this.#pdf.save().scale(POINTS_PER_MM).translate(x, y);
    pdf
      .scale(width / size)
      .path(path)
      .fill("#000")
      .restore();
  }

  /** Lets a library draw on the current page, in black and from the top, as on a new one. */
  withDocument(draw: (document: PDFKit.PDFDocument) => void): void {
    this.#pdf.y = 0;
    draw(this.#pdf.save().fillColor("#000"));
    this.#pdf.restore();
  }

  async finish(): Promise<Uint8Array> {
    // PDFKit would compress all pages in one call. This takes the same steps as its `flushPages`.
    for (const page of Reflect.get(this.#pdf, "_pageBuffer").splice(0)) {
      await pause();
      Reflect.get(this.#pdf, "endPageMarkings").call(this.#pdf, page);
      page.end();
    }
    await pause();
    this.#pdf.end();
    const pieces: Uint8Array[] = [];
    for (let piece = this.#pdf.read(); piece !== null; piece = this.#pdf.read()) pieces.push(piece as Buffer);
    return Buffer.concat(pieces);
  }

  #styled({ size, isBold }: TextStyle): PDFKit.PDFDocument {
    const name = isBold ? "bold" : "regular";
    const pdf = this.#pdf.font(name).fontSize(size);
    Reflect.get(pdf, "_font").layoutCache = this.#words[name];
    return pdf;
  }

  /** Composes accented letters, and replaces and records the characters that the font lacks. */
  #printable(text: string): string {
    const has = (character: string) =>
      this.#fonts.regular.hasGlyphForCodePoint(character.codePointAt(0) ?? 0);
    return text.normalize("NFC").replace(/[^ -~]/gu, (character) => {
      if (/\s/.test(character)) return character === "\u00a0" ? character : " ";
      const printed = [character, character.normalize("NFD")].find((form) => [...form].every(has));
      if (printed === undefined) this.unprintable.add(character);
      return printed ?? MISSING;
    });
  }
}

/** Loading takes longer than writing several bills, so it pauses after each part. */
async function loadLibraries(): Promise<Libraries> {
  await pause();
  const { create } = await import("fontkit");
  await pause();
  const { default: PDFDocument } = await import("pdfkit");
  await pause();
  const { BOLD_FONT, REGULAR_FONT } = await import("./fontFiles.ts");
  const fonts = { regular: create(REGULAR_FONT) as Font, bold: create(BOLD_FONT) as Font };
  for (const font of Object.values(fonts)) {
    await pause();
    // The first text makes the font parse its tables for shaping.
    font.layout("edso");
  }
  await pause();
  return { PDFDocument, fonts };
}

function shapedWords(): ShapedWords {
  const kept = sharedWords?.deref();
  if (kept && Object.values(kept).every((words) => Object.keys(words).length <= MAX_SHAPED_WORDS))
    return kept;
  const words = { regular: Object.create(null), bold: Object.create(null) };
  sharedWords = new WeakRef(words);
  return words;
}
