/** Works out config.txt and cmdline.txt after a board has been enabled or disabled. It writes nothing. */

import { BOARDS } from "../boards.ts";
import { isMetersConsole } from "../lint/cmdline.ts";
import type { Fault } from "../lint/fault.ts";
import { type BootFiles, lintBoot } from "../lint/lint.ts";
import { readSettings } from "../lint/settings.ts";
import { type Conflict, joinConfig, type SplitConfig, splitConfig } from "./block.ts";
import { HEADER_BOARDS, type HeaderBoard } from "./headerBoards.ts";
import { withoutParameters, withParameters } from "./kernelParameters.ts";

/** The two files, with one character for each byte, so that any encoding survives a change. */
export type BootTexts = { readonly config: string; readonly cmdline: string };

/** The new contents of both files. */
export type Changed = { readonly kind: "changed" } & BootTexts;

/** Returns the files with the board enabled. They are unchanged if it was enabled already. */
export function enableBoard(texts: BootTexts, board: HeaderBoard): Changed | Conflict {
  const split = splitConfig(texts.config);
  if (split.kind === "conflict") return split;
  const boards = HEADER_BOARDS.filter((other) => other === board || split.boards.includes(other));
  const changed = withBoards(texts, split, boards);
  return (
    otherBoard(split.boards, board) ??
    otherSetting(texts.config, split, board) ??
    lastConsole(changed.cmdline, board) ??
    changed
  );
}

/** Returns the files with the board disabled. After the last board, they are as they were before the first. */
export function disableBoard(texts: BootTexts, board: HeaderBoard): Changed | Conflict {
  const split = splitConfig(texts.config);
  if (split.kind === "conflict") return split;
  if (!split.boards.includes(board)) return { kind: "changed", ...texts };
  return withBoards(
    texts,
    split,
    split.boards.filter((other) => other !== board),
  );
}

/** Runs the linter for the enabled boards. Without an RS-485 HAT, the meters are on a USB adapter. */
export function lintForBoards(files: BootFiles, boards: readonly HeaderBoard[]): readonly Fault[] {
  const hats = boards.flatMap(({ serial }) => serial ?? []);
  const serials = hats.length > 0 ? hats : BOARDS.filter(({ tty }) => tty === "ttyUSB");
  const faults = serials.flatMap((serial) => lintBoot(files, serial));
  return [...new Map(faults.map((fault) => [JSON.stringify(fault), fault])).values()];
}

/** Returns the overlays that a board loads and that have no file on the boot partition. */
export function missingOverlays({ overlayNames }: BootFiles, { lines }: HeaderBoard): readonly string[] {
  const names = new Set(lines.flatMap((line) => /^dtoverlay=([^,]+)/.exec(line)?.[1] ?? []));
  return [...names].filter((name) => !overlayNames.includes(name));
}

function withBoards(texts: BootTexts, split: SplitConfig, boards: readonly HeaderBoard[]): Changed {
  const { cmdline, removed } = withoutParameters(withParameters(texts.cmdline, split.removed), (parameter) =>
    boards.some(({ serial }) => serial !== null && isMetersConsole(parameter, serial)),
  );
  return { kind: "changed", config: joinConfig({ ...split, boards, removed }), cmdline };
}

function otherBoard(enabled: readonly HeaderBoard[], board: HeaderBoard): Conflict | null {
  const other = enabled.find((one) => one !== board && one.resource === board.resource);
  if (other === undefined) return null;
  const why = `${other.id} is enabled, and also uses ${board.resource.name}`;
  return { kind: "conflict", why, next: `run \`sudo edso board disable ${other.id}\` first` };
}

function otherSetting(config: string, split: SplitConfig, { resource }: HeaderBoard): Conflict | null {
  const lines = config.split(/\r?\n/).map((text, index) => ({ number: index + 1, text }));
  const lastBefore = lineCount(split.before);
  const firstAfter = lineCount(config) - lineCount(split.after) + 1;
  const found = readSettings(lines).settings.find(
    ({ line, key, value, filters }) =>
      (line <= lastBefore || line >= firstAfter) &&
      !filters.has("none") &&
      resource.takenBy.test(`${key}=${value}`),
  );
  if (found === undefined) return null;
  return {
    kind: "conflict",
    why: `line ${found.line} of config.txt, \`${found.key}=${found.value}\`, also configures ${resource.name}`,
    next: "put a # at the start of that line, then try again",
  };
}

/**
 * Without any console on its command line, the kernel uses the one in the device tree, which is the serial
 * port.
 *
 * @source linux, Documentation/devicetree/bindings/chosen.txt, stdout-path
 */
function lastConsole(cmdline: string, { serial }: HeaderBoard): Conflict | null {
  if (serial?.tty !== "ttyAMA" || /(^|\s)console=/.test(cmdline)) return null;
  const why = "cmdline.txt would name no console, so the kernel would choose the meters' serial port";
  return { kind: "conflict", why, next: "add console=tty1 to the line in cmdline.txt, then try again" };
}

function lineCount(text: string): number {
  return text === "" ? 0 : text.split(/(?<=\n)/).length;
}
