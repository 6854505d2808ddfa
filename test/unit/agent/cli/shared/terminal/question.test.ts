/** Questions on the terminal: echo of typed text, answers from a script, and the end of the input. */
import { PassThrough } from "node:stream";
import { text as textOf } from "node:stream/consumers";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { askOn, type Echo } from "../../../../../../agent/cli/shared/terminal/question.ts";

const test = suite("a question on the terminal");

/** Types a text after the question was put. */
async function ask(typed: string, echo: Echo, isTTY: boolean) {
  const input = Object.assign(new PassThrough(), { isTTY });
  const output = new PassThrough();
  const answered = askOn({ input, output }, "name: ", echo);
  input.end(typed);
  const answer = await answered;
  return { ...answer, seen: await textOf(output.end()) };
}

test("a passphrase is not shown, a name is", async () => {
  const hidden = await ask("staple 7\r", "hidden", true);
  assert.equal([hidden.text, hidden.isTyped, hidden.seen], ["staple 7", true, "name: \n"]);
  const shown = await ask("dep1\r", "shown", true);
  assert.is(shown.text, "dep1");
  assert.match(shown.seen, /name: .*dep1/s);
});

test("a script's first line is the answer, without its line ending", async () => {
  for (const [given, text] of [
    ["grün\r\nmore\n", "grün"],
    ["one", "one"],
    ["", ""],
  ] as const) {
    const answer = await ask(given, "hidden", false);
    assert.equal([answer.text, answer.isTyped], [text, false]);
  }
});

test("a script answers several questions line by line, and then with nothing", async () => {
  const streams = { input: new PassThrough().end("staple 7\ny\n"), output: new PassThrough() };
  const answer = async () => (await askOn(streams, "? ", "shown")).text;
  assert.equal([await answer(), await answer(), await answer()], ["staple 7", "y", ""]);
});

test("the end of the input is an empty answer", async () => {
  assert.is((await ask("", "shown", true)).text, "");
});

test.run();
