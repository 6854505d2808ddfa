/**
 * Checks cmdline.txt, which is a single line of kernel parameters.
 *
 * @source raspberrypi/documentation, configuration/kernel-command-line-config.adoc
 */
import type { Board } from "../boards.ts";
import { type Fault, type FaultCode, faultOf } from "./fault.ts";
import { type Line, strangeCharacter } from "./lines.ts";

/**
 * Matches the parameters that make the kernel write to a device.
 *
 * @source linux, admin-guide/kernel-parameters.txt
 */
const CONSOLE_PARAMETER = /^(console|earlycon|kgdboc)(=|$)/;
/**
 * Matches the consoles that cannot be a meter bus: the screen, none, and the Pi 5's debug connector.
 *
 * @source configuration/uart.adoc
 */
const ELSEWHERE = /^(console|kgdboc)=(tty\d*|null|ttyAMA10)?(,.*)?$/;

/**
 * Returns the problems in cmdline.txt.
 *
 * @param board the board that the meters are connected to, or null for any board
 */
export function cmdlineFaults(lines: readonly Line[], board: Board | null): readonly Fault[] {
  const filled = lines.filter(({ text }) => text.trim() !== "");
  if (filled.length === 0) return [fault(1, "CMDLINE_EMPTY", "the file is empty")];
  const lost = filled.find(({ number }) => number > 1);
  return [
    ...(lost === undefined
      ? []
      : [fault(lost.number, "CMDLINE_LINES", "there are parameters after the first line")]),
    ...filled.flatMap((line) => lineFaults(line, board)),
  ];
}

const fault = (line: number, code: FaultCode, what: string) => faultOf("cmdline.txt", line, code, what);

function lineFaults(line: Line, board: Board | null): readonly Fault[] {
  const words = line.text.trim().split(/\s+/);
  return [
    ...strangeCharacter("cmdline.txt", line),
    ...words
      .filter((word) => word.startsWith("#"))
      .map((word) => fault(line.number, "CMDLINE_COMMENT", `\`${word}\` looks like a comment`)),
    ...words
      .filter((word) => isMetersConsole(word, board))
      .map((word) => fault(line.number, "CMDLINE_CONSOLE", `\`${word}\` puts a console on a serial port`)),
  ];
}

/**
 * Returns true if a kernel parameter may put a console on the meters' port. Any serial console counts for a
 * board on the GPIO header or an unknown board. For other boards, only a console on their own ports counts.
 */
export function isMetersConsole(word: string, board: Board | null): boolean {
  if (!CONSOLE_PARAMETER.test(word)) return false;
  if (board === null || board.tty === "ttyAMA") return !ELSEWHERE.test(word);
  return word.includes(`=${board.tty}`);
}
