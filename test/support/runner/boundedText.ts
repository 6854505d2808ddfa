/** Keeps the beginning and the end of a long output, so that one test cannot flood the runner's output. */

/** Collects text up to a bound. */
export type BoundedText = {
  readonly append: (text: string) => void;
  /** Returns the kept text, with a line that says how much was left out. */
  readonly read: () => string;
};

/** Returns an empty text that keeps `maxCharacters` of the beginning and as many of the end. */
export function boundedText(maxCharacters: number): BoundedText {
  let head = "";
  let tail = "";
  let leftOut = 0;
  return {
    append: (text) => {
      const toHead = text.slice(0, maxCharacters - head.length);
      head += toHead;
      tail += text.slice(toHead.length);
      leftOut += Math.max(0, tail.length - maxCharacters);
      tail = tail.slice(-maxCharacters);
    },
    read: () => (leftOut === 0 ? head + tail : `${head}\n… ${leftOut} characters left out …\n${tail}`),
  };
}
