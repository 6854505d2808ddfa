/** Gives a command the whole terminal screen, and restores the screen afterwards. */

/**
 * These switch to the alternate screen with the cursor hidden, and back.
 *
 * @source XTerm Control Sequences, DECSET 1049 and 25
 */
const ENTER = "\u001b[?1049h\u001b[?25l";
const LEAVE = "\u001b[?25h\u001b[?1049l";
/**
 * These move the cursor home, erase the rest of the line and erase the rest of the screen.
 *
 * @source ECMA-48, CUP, EL and ED
 */
const HOME = "\u001b[H";
const CLEAR_LINE = "\u001b[K";
const CLEAR_BELOW = "\u001b[J";
/** The size assumed for a serial console, which reports none. */
const USUAL = { columns: 80, rows: 24 };

export type Screen = {
  /** Draws the lines, truncated to the screen. The footer is always visible. */
  readonly draw: (lines: readonly string[], foot: string) => void;
  readonly onKey: (listener: (key: string) => void) => void;
  readonly close: () => void;
};

/** Switches to the alternate screen. Both streams must be the same terminal. */
export function openScreen(input: NodeJS.ReadStream, output: NodeJS.WriteStream): Screen {
  input.setRawMode(true).setEncoding("utf8");
  output.write(ENTER);
  return {
    draw: (lines, foot) => {
      const available = Math.max(1, (output.rows || USUAL.rows) - 2);
      const more = lines.length > available ? `… ${lines.length - available} more lines` : "";
      const cut = (line: string) => `${line.slice(0, (output.columns || USUAL.columns) - 1)}${CLEAR_LINE}`;
      output.write(
        `${HOME}${[...lines.slice(0, available), more, foot].map(cut).join("\r\n")}${CLEAR_BELOW}`,
      );
    },
    onKey: (listener) =>
      void input.on("data", (keys: string) => {
        for (const key of keys) listener(key);
      }),
    close: () => {
      output.write(LEAVE);
      input.setRawMode(false).pause();
    },
  };
}
