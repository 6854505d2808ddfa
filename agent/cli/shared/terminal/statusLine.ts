/** One line on stderr that a command overwrites while it works, and that never stays on the screen. */

/** Moves to the first column, and erases to the end of the line. @source ECMA-48, CR and EL */
const RETURN = "\r";
const ERASE = "\u001b[K";
/** The width of a serial console, which reports no size. */
const DEFAULT_COLUMNS = 80;
/** A terminal echoes Ctrl-C as `^C`. If that wrapped, the line above could not be erased. */
const SPARE_COLUMNS = 3;

/** The line at the cursor. */
export type StatusLine = {
  /** How many characters fit at this moment. */
  width(): number;
  /** Replaces the line. Text that does not fit is cut. */
  show(text: string): void;
  clear(): void;
};

/** A status line that shares the screen with ordinary output. */
export type SharedStatusLine = StatusLine & {
  /** Must be called with all other output to the same terminal, before it is written. */
  makeWayFor(output: string | Uint8Array): void;
};

/**
 * Creates a status line on a terminal that understands escape codes.
 *
 * @param signals the signals that end the process; the line is erased first
 */
export function statusLineOn(
  stream: NodeJS.WriteStream,
  signals: readonly NodeJS.Signals[],
): SharedStatusLine {
  let isShown = false;
  let isAfterUnfinishedLine = false;
  const width = () => Math.max(0, (stream.columns || DEFAULT_COLUMNS) - SPARE_COLUMNS);
  const clear = () => {
    if (!isShown) return;
    isShown = false;
    stream.write(`${RETURN}${ERASE}`);
  };
  // The listeners stay: removing one would drop a signal that has arrived but was not yet delivered.
  const onSignal = (signal: NodeJS.Signals) => {
    clear();
    if (process.listenerCount(signal) > 1) return;
    process.off(signal, onSignal).kill(process.pid, signal);
  };
  let isListening = false;
  const listen = () => {
    isListening = true;
    // After a hang-up every write fails, and nobody is left to read the line.
    stream.on("error", () => {});
    process.on("exit", clear);
    for (const signal of signals) process.prependListener(signal, onSignal);
  };
  const show = (text: string) => {
    if (isAfterUnfinishedLine) return;
    if (!isListening) listen();
    isShown = true;
    stream.write(`${RETURN}${text.slice(0, width())}${ERASE}`);
  };
  const makeWayFor = (output: string | Uint8Array) => {
    clear();
    if (output.length > 0) isAfterUnfinishedLine = output.at(-1) !== "\n";
  };
  return { width, show, clear, makeWayFor };
}
