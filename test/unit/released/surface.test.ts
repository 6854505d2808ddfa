/** Today's product declares what the previous release declared or announces the break, and each kind of break is found. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import * as z from "zod";
import { unannouncedBreaks } from "../../released/announcedBreaks.ts";
import { declared } from "../../released/declared.ts";
import { fieldPhrases } from "../../released/fieldPhrases.ts";
import { frozenList, PREVIOUS_RELEASE, partOf } from "../../released/frozenLists.ts";
import { logEventsIn } from "../../released/literalPhrases.ts";
import { outputPhrases } from "../../released/outputPhrases.ts";
import { inputSchema } from "../../released/rejectingSchema.ts";
import { settingPhrases } from "../../released/settingPhrases.ts";
import { broken, type Surface } from "../../released/surface.ts";

const changelogWith = (row: string) => `## Unreleased\n\n### Breaking changes\n\n${row}\n`;
const output = (shape: z.ZodRawShape) => outputPhrases(inputSchema(z.object(shape)), "x");
const input = (shape: z.ZodRawShape) => settingPhrases(inputSchema(z.object(shape)), "x");

const surface = suite("the released surface");
let today: Surface = {};
surface.before(async () => {
  today = await declared();
});

surface("of the previous release is offered today, except for what the changelog announces", () =>
  assert.equal(unannouncedBreaks(partOf(frozenList("surface.json"), "declared"), today), []),
);

surface("may lose a command with its flags only through a complete row since the previous release", () => {
  const before = { "command edso a": "", "flag --b of edso a": "", "command edso a-c": "" };
  const left = (changelog: string) => unannouncedBreaks(before, {}, undefined, changelog);
  const row = "| `edso a` is gone. | The help is shorter. | Use `edso a-c`. |";

  assert.equal(left(changelogWith(row)), ["command edso a-c is gone"]);
  assert.is(left(changelogWith("| `edso a` is gone. | The help is shorter. |  |")).length, 3);
  assert.is(left(`## Unreleased\n\n### Added\n\n${row}\n`).length, 3);
  assert.is(left(`\n## ${PREVIOUS_RELEASE} – 2027-01-05\n\n### Breaking changes\n\n${row}\n`).length, 3);
});

surface("may lose a name that is still in use elsewhere only from the owner that the row names", () => {
  const kept = { "command edso a": "", "command edso b": "", "flag --x of edso c": "" };
  const before = { ...kept, "flag --x of edso a": "", "flag --y of edso a": "", "flag --x of edso b": "" };
  const changelog = changelogWith("| `edso a` has no `--x`. | It did nothing. | Leave it out. |");

  assert.equal(unannouncedBreaks(before, kept, undefined, changelog), [
    "flag --y of edso a is gone",
    "flag --x of edso b is gone",
  ]);
});

surface("is broken by a flag that is taken out", () => {
  const without = Object.entries(today).filter(([phrase]) => !phrase.endsWith(" --seed of edso demo"));
  assert.equal(broken(today, Object.fromEntries(without)), ["flag --seed of edso demo is gone"]);
});

surface("is broken by a new flag that is required", () => {
  const phrase = "least number of flags of edso status";
  assert.equal(broken(today, { ...today, [phrase]: "1" }), [`${phrase} is 1, and was 0`]);
});

surface("is broken by a field that is renamed", () => {
  const trades = (name: string) => fieldPhrases("edso trades", [{ trades: [{ from: "dep1", [name]: 15 }] }]);
  assert.equal(broken(trades("wh"), trades("energyWh")), ["field trades[].wh of edso trades is gone"]);
});

surface("is broken by another kind of value, and once by a branch that is gone", () => {
  const before = fieldPhrases("edso x", [{ wh: 1, money: { fee: "1", paid: "2" } }]);
  assert.equal(broken(before, fieldPhrases("edso x", [{ wh: "1" }])), [
    "field wh of edso x is string, and was number",
    "field money of edso x is gone",
  ]);
});

surface("is broken by a changed default and a narrower range, not by a wider one", () => {
  const before = { "default of a": "4", "least of b": "2", "most of b": "10" };
  assert.equal(broken(before, { "default of a": "5", "least of b": "3", "most of b": "11" }), [
    "default of a is 5, and was 4",
    "least of b is 3, and was 2",
  ]);
});

surface("may vary on a running street: lists may be empty and values unknown", () => {
  const before = fieldPhrases("edso x", [{ orders: [{ wh: 1 }], recovery: { epoch: 1 }, since: "now" }]);
  const after = fieldPhrases("edso x", [{ orders: [], recovery: null, since: null }]);
  assert.equal(broken(before, after, { mayVary: true }), []);
  assert.is(broken(before, after).length, 3);
});

surface("is broken by an output field that is gone, has another type, or may now be null or absent", () => {
  const before = output({ a: z.int(), b: z.int(), c: z.int(), d: z.int() });
  assert.equal(broken(before, output({ b: z.string(), c: z.int().nullable(), d: z.int().optional() })), [
    "output field a of x is gone",
    "output field b of x is string, and was integer",
    "output field c of x is integer | null, and was integer",
    "output field d of x is absent | integer, and was integer",
  ]);
});

surface("is broken by a value of an output that is renamed", () => {
  assert.equal(broken(output({ state: z.enum(["on", "off"]) }), output({ state: z.enum(["on", "out"]) })), [
    'output value "off" for state of x is gone',
  ]);
});

surface("is not broken by an output with a new field, a new value, a narrower type or a new variant", () => {
  const one = z.object({ kind: z.literal("one"), wh: z.int() });
  const two = z.object({ kind: z.literal("two"), wh: z.string() });
  const before = output({ a: z.number().optional(), b: z.enum(["on"]), c: one });
  const after = output({ a: z.int(), b: z.enum(["on", "off"]), c: z.union([one, two]), d: z.int() });
  assert.equal(broken(before, after), []);
});

surface("is broken by an input that requires a new key or has a new bound", () => {
  assert.equal(broken(input({ a: z.string() }), input({ a: z.string().max(8), b: z.int() })), [
    "most characters of a of x is 8, and was Infinity",
    "required keys of x is a | b, and was a",
  ]);
});

surface("is not broken by an input that takes a new key, requires less or loses a bound", () => {
  const after = input({ a: z.string().optional(), b: z.int().optional() });
  assert.equal(broken(input({ a: z.string().max(8) }), after), []);
});

surface("has the log events of plain and conditional calls, and no text for the terminal", () => {
  const source = `logger.info(isOn ? "cuts.on" : "cuts.off", { file: "a.b" });
    this.#log.error(
      "peer_lost", error);
    terminal.error("see edso.yaml"); check.warn("PEER_SILENT");`;
  assert.equal(logEventsIn(source), ["cuts.on", "cuts.off", "peer_lost"]);
});

surface.run();
