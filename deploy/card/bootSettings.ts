/** Works out a card's config.txt and cmdline.txt for its boards. It writes nothing. */
import { BOARDS } from "../../firmware-config/boards.ts";
import { readBootPartition } from "../../firmware-config/bootPartition.ts";
import { type Conflict, splitConfig } from "../../firmware-config/edit/block.ts";
import {
  type BootTexts,
  disableBoard,
  enableBoard,
  lintForBoards,
  missingOverlays,
} from "../../firmware-config/edit/changeBoards.ts";
import { HEADER_BOARDS, type HeaderBoard } from "../../firmware-config/edit/headerBoards.ts";
import { enableMemoryLimits } from "../../firmware-config/edit/memoryLimits.ts";
import { faultText } from "../../firmware-config/lint/fault.ts";
import type { BootFiles } from "../../firmware-config/lint/lint.ts";
import { DeployError } from "../deployError.ts";
import type { ImagerCard } from "./imagerCard.ts";

/** The values of `--board`. A USB adapter needs no settings, so naming one removes those of a HAT. */
export const BOARD_NAMES: readonly string[] = [...new Set([...BOARDS, ...HEADER_BOARDS].map(({ id }) => id))];

/** The new texts of both files, the boards that they enable, and the linter's warnings about them. */
export type BootSettings = BootTexts & {
  readonly boards: readonly HeaderBoard[];
  readonly warnings: readonly string[];
};

/**
 * Returns the files with the memory limits and exactly the named boards. Without names, the card keeps its boards.
 *
 * @throws DeployError `CARD_BOARD`
 */
export function bootSettings(card: ImagerCard, names: readonly string[]): BootSettings {
  const files = bootFiles(card.path);
  const textOf = (bytes: Uint8Array | null) => Buffer.from(bytes ?? []).toString("latin1");
  let texts: BootTexts = { config: textOf(files.configTxt), cmdline: textOf(files.cmdlineTxt) };
  const enabled = accepted(splitConfig(texts.config)).boards;
  const boards = names.length === 0 ? enabled : HEADER_BOARDS.filter(({ id }) => names.includes(id));
  for (const board of enabled) if (!boards.includes(board)) texts = accepted(disableBoard(texts, board));
  for (const board of boards) {
    requireUsable(card, files, board, boards);
    texts = accepted(enableBoard(texts, board));
  }
  const { config, cmdline } = accepted(enableMemoryLimits(texts));
  const changed = { configTxt: Buffer.from(config, "latin1"), cmdlineTxt: Buffer.from(cmdline, "latin1") };
  const faults = lintForBoards({ ...files, ...changed }, boards);
  const error = faults.find(({ severity }) => severity === "error");
  if (error !== undefined) throw refused(`${error.file}: ${error.what}: ${error.why}`, error.next);
  return { config, cmdline, boards, warnings: faults.map(faultText) };
}

/** Returns the real-time clock among the boards, if there is one. */
export function rtcOf(boards: readonly HeaderBoard[]): HeaderBoard | undefined {
  return boards.find(({ serial }) => serial === null);
}

function bootFiles(path: string): BootFiles {
  try {
    return readBootPartition(path);
  } catch (error) {
    throw refused((error as Error).message, "write the card again with Imager");
  }
}

function requireUsable(
  card: ImagerCard,
  files: BootFiles,
  board: HeaderBoard,
  boards: readonly HeaderBoard[],
): void {
  const other = boards.find((one) => one !== board && one.resource === board.resource);
  if (other !== undefined)
    throw refused(`${board.id} and ${other.id} both use ${board.resource.name}`, "name only one of them");
  const [missing] = missingOverlays(files, board);
  if (missing !== undefined)
    throw refused(`the card has no overlays/${missing}.dtbo`, "write the card again with Imager");
  if (card.hasSerialConsole && board.serial?.tty === "ttyAMA")
    throw refused(
      `Imager's settings put a console on the serial port that ${board.id} uses`,
      "write the card again with Imager, and leave the serial interface disabled",
    );
}

function accepted<Result extends { readonly kind: "split" | "changed" }>(result: Result | Conflict): Result {
  if (result.kind === "conflict") throw refused(result.why, result.next);
  return result;
}

function refused(why: string, next: string): DeployError {
  return new DeployError("CARD_BOARD", { what: "the card's boot settings cannot be changed", why, next });
}
