/** How long a test file may take: what its first lines declare (`// time limit: 300 s`), or the default. */

/** The limit of a file that declares none. It is meant to catch a hang, not a slow run on a busy machine. */
export const DEFAULT_TIME_LIMIT_SECONDS = 300;
/** The highest limit that a file may declare. */
export const MAX_TIME_LIMIT_SECONDS = 600;

const LINES_READ = 10;
const DECLARATION = /^\/\/ time limit: (\d+) s$/;

/**
 * Returns the time limit of a test file from its text.
 * @throws RangeError if the limit is outside 1 to 600.
 */
export function timeLimitSeconds(source: string): number {
  const declared = declaration(source);
  if (declared === undefined) return DEFAULT_TIME_LIMIT_SECONDS;
  const seconds = Number(declared);
  if (seconds < 1 || seconds > MAX_TIME_LIMIT_SECONDS)
    throw new RangeError(`declares a time limit of ${seconds} s, outside 1 to ${MAX_TIME_LIMIT_SECONDS} s`);
  return seconds;
}

/** Returns true when the text of a test file declares its own limit. */
export function declaresTimeLimit(source: string): boolean {
  return declaration(source) !== undefined;
}

/** Returns the lines of a test file in which it may declare what it needs from the runner. */
export function firstLines(source: string): readonly string[] {
  return source.split("\n", LINES_READ).map((line) => line.trim());
}

function declaration(source: string): string | undefined {
  return firstLines(source)
    .map((line) => DECLARATION.exec(line)?.[1])
    .find((seconds) => seconds !== undefined);
}
