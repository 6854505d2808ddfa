/** What the web UI computes in the browser: names, advice on a meter's direction, and readable colours. */
import { readFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MEMBER_NAME } from "../../../../agent/core/membership/enrolment.ts";
import { labelOf, suggestedHome } from "../../../../agent/core/membership/label.ts";
import { en } from "../../../../agent/ui/texts/en.ts";
import { checkDirection, watched } from "../../../../agent/ui/wizard/directionCheck.ts";

const test = suite("the page in the browser");

test("a home's everyday name becomes a name that the street accepts", () => {
  const cases = [
    ["Haus 5 (Müller)", "haus-5-mueller"],
    ["Lindenstraße", "lindenstrasse"],
    ["  Café №7 ", "cafe-7"],
    ["-a--b-", "a-b"],
    ["The two of us behind the old fire station", "the-two-of-us-behind-the-old-fir"],
    ["Дом", ""],
    ["<b>5</b>", "b-5-b"],
  ] as const;
  for (const [typed, label] of cases) {
    assert.is(labelOf(typed), label);
    if (label !== "") assert.match(label, MEMBER_NAME);
  }
});

test("a consumption meter is right once a kettle raised it, and wrong as soon as it shows generation", () => {
  const quiet = watched(null, 430);
  assert.equal(checkDirection("consumption", quiet), { kind: "kettle" });
  assert.equal(checkDirection("consumption", watched(quiet, 600)), { kind: "kettle" });
  const boiling = watched(quiet, 2_430);
  assert.equal(checkDirection("consumption", boiling), { kind: "rose", byW: 2_000 });
  // The kettle has switched itself off, and the meter is right all the same.
  assert.equal(checkDirection("consumption", watched(boiling, 430)), { kind: "rose", byW: 2_000 });
  assert.equal(checkDirection("consumption", watched(null, -430)), { kind: "reversed" });
});

test("a generation meter is right while it exports, and cannot be checked at night", () => {
  assert.equal(checkDirection("generation", watched(null, -1_300)), { kind: "generates" });
  assert.equal(checkDirection("generation", watched(null, 1_300)), { kind: "reversed" });
  assert.equal(checkDirection("generation", watched(null, 4)), { kind: "dark" });
});

test("a connection may feed in, and a kettle raises it there, too", () => {
  const feeding = watched(null, -2_500);
  assert.equal(checkDirection("grid", feeding), { kind: "kettle" });
  assert.equal(checkDirection("grid", watched(feeding, -500)), { kind: "rose", byW: 2_000 });
});

test("every code that a step may fail with has a message", async () => {
  const told = new Set([...Object.keys(en.refusals), "PAGE_CODE_WRONG", "PAGE_DOOR_CLOSED"]);
  const untold = await Promise.all(
    ["app/founding/foundingError.ts", "app/founding/invitations/invitationError.ts", "web/pageError.ts"].map(
      async (file) => {
        const text = await readFile(new URL(`../../../../agent/${file}`, import.meta.url), "utf8");
        const codes = [...text.matchAll(/^ +(?:\| "|(?=INVITATION_))(\w+)/gm)].map(([, code = ""]) => code);
        assert.ok(codes.length > 5, file);
        return codes.filter((code) => !told.has(code));
      },
    ),
  );
  // The command that serves the web UI reports these before there is a page.
  assert.equal(untold.flat(), ["PAGE_PORT_TAKEN", "PAGE_PORT_FORBIDDEN"]);
});

/** @source WCAG 2.2, 1.4.3: 4.5 to 1 for text */
test("text has enough contrast in the light and the dark theme", async () => {
  const css = await readFile(
    new URL("../../../../agent/ui/shared/styles/colours.css", import.meta.url),
    "utf8",
  );
  const palettes = [...css.matchAll(/:root \{([^}]*)\}/g)].map(([, body = ""]) =>
    Object.fromEntries(
      [...body.matchAll(/--([\w-]+): (#[0-9a-f]{3,6});/g)].map(([, name, colour]) => [name, colour]),
    ),
  );
  assert.is(palettes.length, 2);
  for (const palette of palettes)
    for (const [text, behind] of [
      ...["paper", "raised"].flatMap((under) =>
        ["ink", "quiet", "bad"].map((over) => [over, under] as const),
      ),
      ["paper", "ink"],
      ["bad", "bad-tint"],
    ] as const) {
      const ratio = contrast(palette[text] ?? "", palette[behind] ?? "");
      assert.ok(ratio >= 4.5, `${text} on ${behind}: ${ratio.toFixed(2)}`);
    }
  assert.ok(contrast("#999", "#fff") < 4.5);
});

test("a gateway that somebody has named suggests that name for its home", () => {
  const hosts = ["haus-5", "Dep1.fritz.box", "edso", "edso-3fa2", "raspberrypi"];
  assert.equal(hosts.map(suggestedHome), ["haus-5", "dep1", "", "", ""]);
});

test.run();

/** @source WCAG 2.2, "contrast ratio" and "relative luminance" */
function contrast(one: string, other: string): number {
  const [dark = 0, light = 0] = [luminance(one), luminance(other)].sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

function luminance(colour: string): number {
  const digits =
    colour.length === 4 ? [...colour.slice(1)].map((digit) => digit + digit).join("") : colour.slice(1);
  const [red = 0, green = 0, blue = 0] = [0, 2, 4].map((at) => {
    const part = Number.parseInt(digits.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
