/** A file with a time series, its limits, and the errors that refuse it. */

import { msg } from "../message.ts";
import type { Refusal } from "../zipArchive.ts";

/** Longer cells are cut off in messages. */
const MAX_QUOTED = 60;

/** Advice that names an option of a command. Only commands show it, so it is not translated. */
export const OPTION_ADVICE = {
  dateOrder: "add --dates dmy or --dates mdy",
  fixedOffset: "if the file ignores daylight saving time, give its offset, such as --file-time-zone +01:00",
  otherZone:
    "remove one of the rows; if the clocks went back then, name the file's zone with --file-time-zone",
} as const;

/** Why a file is refused. */
export type Fault = {
  /** `archive` is a ZIP archive or a workbook that cannot be unpacked. */
  readonly cause: "invalid" | "format" | "size" | "archive";
  /** With a line, `why` is a clause about that line. Without one, it continues a sentence after the file's name. */
  readonly line?: number;
  readonly why: string;
  readonly fix?: string | undefined;
  /** One of {@link OPTION_ADVICE}. It replaces `fix` where the user can give that option. */
  readonly optionFix?: string | undefined;
};

/** What differs between meter data, operators' files and price files before their layout is known. */
export type FileKind = {
  readonly maxLines: number;
  readonly maxLineCharacters: number;
  /** True if a last line with too few cells and without a line break shows that the download broke off. */
  readonly refusesCutRow: boolean;
  /** Changes the text of a CSV file, and the first rows of a workbook, before they are read. */
  readonly cleaned?: (text: string) => string;
  /** Gives a fault the error code that the manual shows for this kind of file. */
  readonly errorOf: (name: string, fault: Fault) => Error;
};

/** Creates the errors about one file. */
export class SeriesFile {
  readonly name: string;
  readonly kind: FileKind;
  /** Receives how much of the file has been read. */
  readonly onProgress: ((done: number, total: number) => void) | undefined;

  constructor(name: string, kind: FileKind, onProgress?: SeriesFile["onProgress"]) {
    this.name = name;
    this.kind = kind;
    this.onProgress = onProgress;
  }

  invalid(line: number, why: string, fix?: string, optionFix?: string): Error {
    return this.kind.errorOf(this.name, { cause: "invalid", line, why, fix, optionFix });
  }

  /** Refuses the whole file. `why` continues a sentence that begins with its name. */
  refused(cause: Fault["cause"], why: string, fix?: string): Error {
    return this.kind.errorOf(this.name, { cause, why, fix });
  }

  /** Refuses the file for the readers of ZIP archives, workbooks and XML. */
  readonly refuseArchive: Refusal = (why, cause) => this.refused(cause ?? "archive", why);
}

/** Returns the detail of an error, whose text names the file and the line. */
export function faultDetail(path: string, { line, why, fix }: Fault) {
  return {
    path,
    ...(line === undefined ? { why: `${path} ${why}` } : { line, why: msg`${path}, line ${line}: ${why}` }),
    ...(fix !== undefined && { fix }),
  };
}

/** Quotes text from a file for a message. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text);
}
