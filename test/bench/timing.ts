/** Times several things alternately on a shared machine, and computes medians, ratios and growth from the times. */

/** One thing that is timed. Each call of `run` does it once. */
export type Subject = { readonly name: string; readonly run: () => void };

/** The milliseconds per call of each subject, with one entry for each round. All subjects have the same rounds. */
export type Samples = ReadonlyMap<string, readonly number[]>;

/** How long and how often things are timed. */
export type TimingOptions = {
  /** At least 1. */
  readonly rounds: number;
  /** A sample repeats its call until it takes about this long, so that the clock's resolution does not matter. */
  readonly leastMs: number;
  /** How long each subject runs beforehand, so that JIT compilation is not timed. */
  readonly warmUpMs: number;
  /** A monotonic clock. */
  readonly nowMs: () => number;
};

/** The most calls in one sample, so that a sample ends even if the clock stands still. */
const MOST_CALLS = 100_000;

/**
 * Times each subject once in every round, so that other load on the machine affects all of them alike. The subjects
 * must have different names.
 */
export function timed(subjects: readonly Subject[], options: TimingOptions): Samples {
  for (const subject of subjects) warmUp(subject, options);
  const calls = subjects.map((subject) => callsFor(subject, options));
  const samples = subjects.map((): number[] => []);
  for (let round = 0; round < options.rounds; round++)
    for (const [index, subject] of subjects.entries())
      samples[index]?.push(timeOf(subject, calls[index] ?? 1, options));
  return new Map(subjects.map(({ name }, index) => [name, samples[index] ?? []]));
}

/** Returns the median of at least one value. For an even count, that is the mean of the middle two. */
export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError("no median of nothing");
  const ascending = values.toSorted((left, right) => left - right);
  const middle = ascending.length >> 1;
  const upper = ascending[middle] ?? Number.NaN;
  return ascending.length % 2 === 1 ? upper : ((ascending[middle - 1] ?? Number.NaN) + upper) / 2;
}

/**
 * Fits cost = factor · size ^ exponent by least squares of the logarithms, and returns the exponent. It is 1 if twice
 * the size costs twice as much.
 * @param points At least two sizes. All numbers must be positive.
 */
export function growthExponent(points: readonly { readonly size: number; readonly cost: number }[]): number {
  const logs = points.map(({ size, cost }) => [Math.log(size), Math.log(cost)] as const);
  const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
  const middleX = mean(logs.map(([x]) => x));
  const middleY = mean(logs.map(([, y]) => y));
  const spread = logs.reduce((sum, [x]) => sum + (x - middleX) ** 2, 0);
  if (!(spread > 0)) throw new RangeError("growth needs two sizes");
  return logs.reduce((sum, [x, y]) => sum + (x - middleX) * (y - middleY), 0) / spread;
}

function warmUp({ run }: Subject, { warmUpMs, nowMs }: TimingOptions): void {
  const startMs = nowMs();
  for (let call = 0; call < MOST_CALLS && nowMs() - startMs < warmUpMs; call++) run();
}

function callsFor(subject: Subject, options: TimingOptions): number {
  let calls = 1;
  while (calls < MOST_CALLS && timeOf(subject, calls, options) * calls < options.leastMs) calls *= 2;
  return calls;
}

function timeOf({ run }: Subject, calls: number, { nowMs }: TimingOptions): number {
  const startMs = nowMs();
  for (let call = 0; call < calls; call++) run();
  return (nowMs() - startMs) / calls;
}
