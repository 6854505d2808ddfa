/** The progress bar of a long command. It appears only where the terminal has a status line. */
import type { Terminal } from "./terminal.ts";

/** Work that ends sooner shows no bar, and a first estimate needs this long. */
const FIRST_DRAW_MS = 500;
/** Frequent enough to show activity, and cheap on a serial console. */
const REDRAW_MS = 200;
const BAR_CELLS = { least: 10, most: 30 } as const;

/** Work of a known size. */
export type Task = {
  /** What the command is doing, such as "Verifying". */
  readonly label: string;
  readonly total: number;
  /** What is counted, in the plural, such as "blocks". */
  readonly unit: string;
};

/** Reports how many units are done so far. It is cheap enough to call for each one. */
export type ReportProgress = (done: number) => void;

/** The part of a terminal that a progress bar needs. `{}` shows nothing. */
export type Display = Pick<Terminal, "statusLine">;
type Clock = () => number;

/** Runs `work` with a progress bar, and erases the bar however the work ends. */
export async function withProgress<Result>(
  terminal: Display,
  task: Task,
  work: (report: ReportProgress) => Promise<Result>,
  nowMs: Clock = uptimeMs,
): Promise<Result> {
  try {
    return await work(reporter(terminal, task, nowMs));
  } finally {
    terminal.statusLine?.clear();
  }
}

/** Passes `items` through with a progress bar. Each item counts as one unit, unless the task has `sizeOf`. */
export async function* withProgressOver<Item>(
  terminal: Display,
  task: Task & { readonly sizeOf?: (item: Item) => number },
  items: AsyncIterable<Item> | Iterable<Item>,
  nowMs: Clock = uptimeMs,
): AsyncGenerator<Item, void> {
  const report = reporter(terminal, task, nowMs);
  let done = 0;
  try {
    for await (const item of items) {
      yield item;
      done += task.sizeOf?.(item) ?? 1;
      report(done);
    }
  } finally {
    terminal.statusLine?.clear();
  }
}

/** Returns the line for `width` characters. A narrow terminal loses the bar first, then the label and the unit. */
export function progressText(
  { label, total, unit }: Task,
  done: number,
  elapsedMs: number,
  width: number,
): string {
  const count = `${Math.floor(Math.min(done, total))}/${total}`;
  const left = done > 0 ? `, ${timeLeftText(done, total, elapsedMs)} left` : "";
  const figures = `${count} ${unit}${left}`;
  // The bar is sized for the longest figures, so that it keeps its length while they change.
  const available = width - `${label} [] ${total}/${total} ${unit}, 000 min left`.length;
  if (available < BAR_CELLS.least)
    return [`${label} ${figures}`, figures].find((text) => text.length <= width) ?? `${count}${left}`;
  const cells = Math.min(available, BAR_CELLS.most);
  const filled = Math.floor(cells * (done < total ? done / total : 1));
  return `${label} [${"#".repeat(filled).padEnd(cells, "-")}] ${figures}`;
}

/** Estimates the remaining time from the average speed so far. */
export function timeLeftText(done: number, total: number, elapsedMs: number): string {
  const seconds = Math.ceil((Math.max(0, total - done) * elapsedMs) / (done || 1) / 1000);
  return seconds < 120 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}

function reporter({ statusLine }: Display, task: Task, nowMs: Clock): ReportProgress {
  if (statusLine === undefined) return () => {};
  const startMs = nowMs();
  let nextDrawMs = FIRST_DRAW_MS;
  return (done) => {
    const elapsedMs = nowMs() - startMs;
    if (elapsedMs < nextDrawMs) return;
    nextDrawMs = elapsedMs + REDRAW_MS;
    statusLine.show(progressText(task, done, elapsedMs, statusLine.width()));
  };
}

function uptimeMs(): number {
  return process.uptime() * 1000;
}
