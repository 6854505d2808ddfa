/** status.txt serves a user who has only a PC. It has plain characters and puts the most important facts first. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { admittedAddresses } from "../../../../deploy/bootPartition/admittedAddresses.ts";
import type { Report } from "../../../../deploy/bootPartition/cardReport.ts";
import { type GatewayFacts, statusPage, statusText } from "../../../../deploy/bootPartition/statusText.ts";

const FACTS: GatewayFacts = {
  hostName: "dep1",
  localName: "dep1",
  pageHost: "192.0.2.7",
  addresses: ["192.0.2.7"],
  problems: [],
  household: { kind: "none" },
  code: "K7QM-2X9F",
  agent: null,
  update: null,
};
const WELL: Report = { applied: [{ line: 3, what: 'Wi-Fi "Café ☕"' }], refusals: [] };
const COUNTRY = {
  line: 7,
  code: "CARD_VALUE",
  what: 'country = "UK"',
  why: "no country has this code",
  next: 'write country = "GB"',
} as const;

const test = suite("status.txt");

test("says first that all is well, then where the page is", () => {
  const lines = statusText(WELL, FACTS).split("\r\n");
  assert.is(lines[0], "Everything is OK.");
  assert.ok(lines.includes("Web UI       http://192.0.2.7/#code=K7QM-2X9F"));
  assert.ok(lines.includes('line 3       Wi-Fi "Cafe ?"'));
});

test("names what is not applied with line, reason and remedy", () => {
  const text = statusText({ ...WELL, refusals: [COUNTRY] }, FACTS);
  assert.match(text, /^One problem needs your attention/);
  assert.match(text, /line 7 +country = "UK"\r\n +no country has this code\r\n +write country = "GB"\r\n/);
});

test("is not OK while there is a problem", () => {
  const problems = [{ what: "no address", why: "no cable", next: "plug one in" }];
  const text = statusText({ ...WELL, refusals: [COUNTRY] }, { ...FACTS, addresses: [], problems });
  assert.match(text, /^2 problems need your attention: see "Problems" and "Not applied" below\.\r\n/);
  assert.match(text, /\nProblems\r\n +no address\r\n +no cable\r\n +plug one in\r\n/);
  assert.not.match(text, "OK");
});

test("links only to an address whose network the web UI admits", () => {
  const allowed =
    "127.0.0.0/8 ::1/128 169.254.0.0/16 fe80::/64 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7";
  const addresses = ["100.64.0.7", "172.32.0.7", "192.168.1.7", "2001:db8::7", "fd00::7"];
  assert.equal(admittedAddresses(addresses, allowed), ["192.168.1.7", "fd00::7"]);
  assert.equal(admittedAddresses(["100.64.0.7"], `${allowed} 100.64.0.0/10`), ["100.64.0.7"]);
  assert.equal(admittedAddresses(addresses, ""), addresses);

  assert.match(statusText(WELL, { ...FACTS, pageHost: "fd00::7" }), "http://[fd00::7]/#code");
  const shut = { ...FACTS, pageHost: null };
  assert.not.match(statusPage(statusText(WELL, shut), shut), /http:|<svg/);
});

test("has plain characters and Windows' line ends, however much is wrong", () => {
  const text = statusText({ ...WELL, refusals: Array.from({ length: 9000 }, () => COUNTRY) }, FACTS);
  assert.match(text, /^([\x20-\x7e]*\r\n)+$/);
  assert.match(text, /^9000 problems/);
  assert.ok(text.length < 8000);
});

test("reports how an update ended", () => {
  const told = { what: "version 0.2.0 is installed", why: "", next: "" };
  assert.match(statusText(WELL, { ...FACTS, update: { isWell: true, ...told } }), /Update +version 0\.2\.0/);
  const returned = {
    isWell: false,
    what: "version 0.1.0 is back",
    why: "the new one did not vote",
    next: "wait",
  };
  assert.match(
    statusText(WELL, { ...FACTS, update: returned }),
    /^One problem[\s\S]*Not applied[\s\S]*the new one did not vote/,
  );
});

test("the HTML page beside it escapes user text", () => {
  const text = statusText({ ...WELL, applied: [{ line: 1, what: "<script>&amp;" }] }, FACTS);
  const page = statusPage(text, FACTS);
  assert.match(page, "&lt;script>&amp;amp;");
  assert.not.match(page, "<script>");
  assert.match(page, "<svg");
});

test.run();
