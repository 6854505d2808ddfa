/** Tests how the accounts' screens show a warning that the server has worded. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { renderedText } from "../../../support/browser/renderedText.ts";

Object.defineProperty(globalThis, "navigator", { value: { language: "en-GB" }, configurable: true });
Object.assign(globalThis, { location: { hash: "" }, addEventListener: () => {} });
const { Notes } = await import("../../../../agent/ui/accounts/warnings.tsx");

const shown = (text: string) => renderedText(Notes({ texts: [text] }));

test("a warning names a setting without backticks, and keeps a single one in a name", () => {
  assert.is(shown("set `taxNumber` in bill.yaml"), "<p>Set <q>taxNumber</q> in bill.yaml</p>");
  assert.is(shown("D`Angelo has no address"), "<p>D`Angelo has no address</p>");
});

test.run();
