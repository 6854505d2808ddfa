import { suite } from "uvu";
import * as assert from "uvu/assert";
import { print } from "../../../../../../agent/cli/shared/terminal/print.ts";
import type { Terminal } from "../../../../../../agent/cli/shared/terminal/terminal.ts";
import { wrapped } from "../../../../../../agent/cli/shared/terminal/text.ts";
import { coinsText } from "../../../../../../agent/core/market/coins.ts";

const coins = suite("coins");

coins("have six digits behind the point, of either sign and beyond 2^53", () => {
  for (const [microCoins, text] of [
    ["0", "0.000000"],
    ["1", "0.000001"],
    ["-1", "-0.000001"],
    ["999999", "0.999999"],
    ["1000000", "1.000000"],
    ["-12345678", "-12.345678"],
    ["9223372036854775807", "9223372036854.775807"],
  ] as const)
    assert.is(coinsText(microCoins), text);
});

coins.run();

const wrapping = suite("wrapping");

wrapping("breaks between words, and keeps a command in backticks on one line where it fits", () => {
  const text = "  next: stop the agent and run `edso ledger verify`";
  assert.is(wrapped(text, 40), "  next: stop the agent and run\n        `edso ledger verify`");
  assert.is(wrapped("run `edso ledger verify`", 12), "run `edso\nledger\nverify`");
});

wrapping("applies to a command's text, but not to its JSON", () => {
  const printed = (json: boolean) => {
    const lines: string[] = [];
    const terminal = { columns: 10, out: (text: string) => void lines.push(text) } as Terminal;
    print({ json }, { terminal }, "one two three", (view) => view);
    return lines.join("");
  };
  assert.equal([printed(false), printed(true)], ["one two\nthree", '"one two three"\n']);
});

wrapping.run();
