/** Asks a question on the terminal, or reads the answer from the next line of piped input. */
import { createInterface } from "node:readline";
import { Writable } from "node:stream";

/** The size limit of an answer, and of a file that is given in place of one. */
export const MAX_ANSWER_BYTES = 4_096;

export type Answer = {
  readonly text: string;
  /** False if standard input is not a terminal. */
  readonly isTyped: boolean;
};

/** Whether the terminal shows what is typed. */
export type Echo = "shown" | "hidden";

/** The streams that a question is written to and its answer is read from. */
export type AskedStreams = {
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly output: NodeJS.WritableStream;
};

/**
 * Asks a question and returns the answer, which is empty if the input ends first.
 *
 * @param question must end with a space
 */
export async function askOn(streams: AskedStreams, question: string, echo: Echo): Promise<Answer> {
  const { input, output } = streams;
  if (input.isTTY !== true) {
    output.write(question);
    return { text: await nextLine(input), isTyped: false };
  }
  const unseen = new Writable({ write: (_chunk, _encoding, done) => done() });
  const shown = echo === "shown" ? output : unseen;
  const reader = createInterface({ input, output: shown, terminal: true, historySize: 0, prompt: question });
  if (echo === "hidden") output.write(question);
  reader.prompt();
  const text = await new Promise<string>((resolve) => {
    reader.once("line", resolve);
    reader.once("close", () => resolve(""));
    // In raw mode, Ctrl-C arrives as a key and not as a signal.
    reader.once("SIGINT", () => {
      reader.close();
      process.kill(process.pid, "SIGINT");
    });
  });
  reader.close();
  if (echo === "hidden") output.write("\n");
  return { text, isTyped: true };
}

/** Holds the piped lines that are not used yet, because reading the first answer closes the input. */
const unanswered = new WeakMap<NodeJS.ReadableStream, string>();

async function nextLine(input: NodeJS.ReadableStream): Promise<string> {
  const [line = "", ...rest] = (unanswered.get(input) ?? (await readFirstLine(input))).split(/\r?\n/);
  unanswered.set(input, rest.join("\n"));
  return line;
}

/** Returns at least the first line, and whatever arrived with it. */
async function readFirstLine(input: NodeJS.ReadableStream): Promise<string> {
  let read = Buffer.alloc(0);
  for await (const chunk of input) {
    read = Buffer.concat([read, Buffer.from(chunk)]);
    if (read.includes("\n") || read.length > MAX_ANSWER_BYTES) break;
  }
  return read.subarray(0, MAX_ANSWER_BYTES).toString("utf8");
}
