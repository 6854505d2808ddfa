/** Which texts are display names, and how they are shown. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { displayNameOf, isDisplayName, shownName } from "../../../../../agent/core/membership/displayName.ts";

const test = suite("display names");

test("accepts any script, and tidies spaces and accents", () => {
  for (const name of [
    "No. 1 Oak Road",
    "Дом 1",
    "山田家",
    "خانه\u200cی ما",
    "<b>1</b>",
    "🏠".repeat(39).concat("1"),
  ])
    assert.is(displayNameOf(name), name);
  assert.is(displayNameOf("  Haus\t5 \n Mu\u0308ller "), "Haus 5 Müller");
  assert.is(displayNameOf(" "), "");
});

test("refuses controls, changes of direction, invisible text, stacked marks and long names", () => {
  const refused = [
    "a\u001b[2J",
    "a\nb",
    "a\u202eb",
    "a\u2066b",
    "a\u200bb",
    "a\u2028b",
    "a\u00a0b",
    "a\ud800",
  ];
  for (const name of [...refused, "a  b", " a", "...", `a${"\u0301".repeat(5)}`, "a".repeat(41)])
    assert.not.ok(isDisplayName(name), JSON.stringify(name));
});

test("adds the member name unless the display name spells it", () => {
  for (const [name, displayName, shown] of [
    ["no-1-oak-road", "No. 1 Oak Road", "No. 1 Oak Road"],
    ["muehlweg-5", "Mühlweg 5", "Mühlweg 5"],
    ["oak-2", "", "oak-2"],
    ["oak-2", "oak-1", "oak-1 (oak-2)"],
    ["oak-2", "No. 1 Oak Road", "No. 1 Oak Road (oak-2)"],
    ["k-1", "\u041e\u0430k 1", "\u041e\u0430k 1 (k-1)"],
    ["mill-oak-1", "Mill (oak-1)", "Mill (oak-1) (mill-oak-1)"],
    ["a".repeat(32), `${"a".repeat(32)} 1`, `${"a".repeat(32)} 1 (${"a".repeat(32)})`],
  ] as const)
    assert.is(shownName(name, { [name]: displayName }), shown);
  assert.is(shownName("constructor", {}), "constructor");
});

test.run();
