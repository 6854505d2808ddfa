/** Tests that every fault of the agent becomes one cause and one action, in both languages. */
import { fileURLToPath } from "node:url";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { CODES, type Code } from "../../../../agent/codes/codes.ts";
import { isHomeFault } from "../../../../agent/core/homeFaults.ts";
import { kindOf, problemsOf } from "../../../../agent/ui/home/health/problems.ts";
import { deHealth } from "../../../../agent/ui/home/texts/deHealth.ts";
import { enHealth } from "../../../../agent/ui/home/texts/enHealth.ts";
import { healthOf } from "../../../../agent/web/live/health.ts";
import { healthWith, statusAt } from "../../../support/fakes/fakeAgentView.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";
import { readRepository } from "../../../support/sources/readRepository.ts";

Object.defineProperty(globalThis, "navigator", { value: { language: "de-DE" }, configurable: true });
const { problemText } = await import("../../../../agent/ui/home/health/problemText.ts");

/** Matches a source that builds faults or notices. */
const BUILDS_FAULTS = /\b(FoundFault|NoticeView|ReachView|RecordNotice|PriceNotice)\b|\bfinding\("/;
/** Matches the other sources from which the code of a fault comes. */
const SUPPLIES_CODES =
  /^agent\/(services\/(voting\/|prices\/|surplus\/(startControllers|evccClaims)|views\/disconnectionsView)|ports\/prices|core\/(membership\/meterArrangement|ledger\/reports\/policyWarning))/;
/** These sources name the following codes for other purposes. */
const NOT_FAULTS =
  "REACH_ALL REACH_OPEN REACH_THROUGH RULES_NOT_READY PROPOSALS_TOO_MANY RECORDS_NOT_PERMITTED".split(" ");

const sources = [...readRepository(fileURLToPath(new URL("../../../..", import.meta.url)))].filter(
  ([path, text]) =>
    SUPPLIES_CODES.test(path) || (/^agent\/(services|web\/live)\//.test(path) && BUILDS_FAULTS.test(text)),
);
const HEALTH_CODES = (Object.keys(CODES) as Code[]).filter(
  (code) =>
    !NOT_FAULTS.includes(code) &&
    !isHomeFault(code) &&
    (/^(UPDATE|SENDER|EVCC)_/.test(code) || sources.some(([, text]) => text.includes(`"${code}"`))),
);

type Faults = readonly (readonly ["error" | "warning" | "info", Code, string?])[];

const test = suite("the problems on Health");
const problemsWith = (...faults: Faults) =>
  problemsOf(healthOf({ ...statusAt(7), region: {} as never, health: healthWith(...faults) }));
const outline = (...faults: Faults) =>
  problemsWith(...faults).map(({ state, kind, effects }) =>
    [state, kind, ...effects.map((one) => one.kind)].join(" "),
  );

test("every health code has a cause and an action in English and in German, without codes or commands", () => {
  assert.ok(HEALTH_CODES.length > 100 && HEALTH_CODES.includes("AMNESIA"), String(HEALTH_CODES.length));
  assert.equal(
    HEALTH_CODES.filter((code) => kindOf(code) === "other"),
    [],
    "add these to health/problems.ts",
  );
  for (const kind of HEALTH_CODES.map(kindOf))
    for (const field of ["title", "means", "action"] as const) {
      const english = enHealth.problems[kind][field];
      const german = deHealth.problems[kind][field];
      assert.ok(english !== "" && german !== "" && english !== german, `${kind} ${field}`);
      assert.not.match(english + german, /edso|`|[A-Z]{2}_[A-Z]|\.yaml|docs\//);
    }
});

test("a lost network is one problem, and a silent meter beside it is another", () => {
  const effects = [
    ["error", "PEERS_TOO_FEW"],
    ["error", "LEDGER_STANDS"],
    ["warning", "PEER_OFFLINE", "dep2"],
    ["warning", "CHANGE_STUCK"],
  ] as const;
  assert.equal(outline(["error", "METER_UNREADABLE"], ["error", "NETWORK_DOWN"], ...effects), [
    "bad network tooFew standstill offline changeStuck",
    "bad meterSilent",
  ]);
  assert.equal(outline(...effects), ["bad tooFew standstill offline changeStuck"]);
});

test("a street at its quorum is a warning about the offline home, and a full outbox comes before the standstill", () => {
  assert.equal(outline(["warning", "PEER_OFFLINE", "dep4"], ["info", "PEERS_NO_RESERVE"]), [
    "unusual noReserve offline",
  ]);
  assert.equal(outline(["error", "PEERS_TOO_FEW"], ["error", "OUTBOX_FULL"]), [
    "bad outboxFull",
    "bad tooFew",
  ]);
});

test("a failed update of the operating system does not lead to the page for edso's updates", () => {
  const [problem] = problemsWith(["warning", "UPDATE_SYSTEM_FAILED"]);
  assert.equal([problem?.kind, problem?.screen], ["systemUpdate", undefined]);
});

test("a restored gateway asks for no action, unless its street cannot give it the vote back", () => {
  assert.equal(outline(["error", "AMNESIA"], ["warning", "LEDGER_CATCHES_UP"]), [
    "unusual rejoining catchingUp",
  ]);
  assert.equal(outline(["error", "AMNESIA"], ["error", "LEDGER_STANDS"]), ["bad standstill rejoining"]);
});

test("a known cause of an outage is shown in place of the missing quorum", () => {
  const home = { voters: { total: 4, connected: 1 }, displayNames: {} };
  const shown = (...faults: Faults) =>
    problemsWith(["error", "PEERS_TOO_FEW"], ...faults).map((one) => {
      const { screen, about } = problemText(one, home, deHealth);
      return [one.state, one.kind, screen, about];
    });
  assert.equal(shown(), [["bad", "tooFew", "settings/address", ""]]);
  assert.equal(shown(["warning", "REACH_NEW_ADDRESS", "44.128.1.3:4001"]), [
    ["bad", "newAddress", "settings/automatic", "Ihre neue Adresse lautet 44.128.1.3:4001."],
  ]);
  assert.equal(shown(["warning", "REACH_RELAY_NEEDED"]), [["bad", "relayNeeded", "settings/relay", ""]]);
});

test("an offline home's problem tells of the DSO's election, unless the street cannot elect", () => {
  const means = (office: object, ...faults: Faults) => {
    const home = { voters: { total: 4, connected: 3 }, displayNames: {}, ...office };
    const [problem] = problemsWith(["warning", "PEER_OFFLINE", "oak-2"], ...faults);
    return problemText(problem!, home, deHealth).means.replace(/[\u2068\u2069]/g, "");
  };
  const replaced = { dso: "oak-3", isDsoReplacement: true };

  assert.match(means(replaced), "DSO ersetzt und oak-3 gewählt");
  assert.match(means({ ...replaced, dso: "oak-2" }), /^oak-2 ist der DSO.* einen neuen/);
  assert.not.match(means({ dso: "oak-3" }), "DSO");
  assert.not.match(means({ dso: "oak-2" }, ["error", "PEERS_TOO_FEW"]), "DSO");
});

test("German says why a neighbour holds the street up, and which home carries it", () => {
  const home = { voters: { total: 4, connected: 3 }, displayNames: {} };
  const [fault] = healthWith(["warning", "NEIGHBOUR_NOT_VOTING", "oak-2"]).faults;
  const health = { verdict: "warning", faults: [{ ...fault!, blocker: "DISK_SPACE_LOW" }] } as const;
  const [notVoting] = problemsOf(healthOf({ ...statusAt(7), health }));
  const [oneHome] = problemsWith(["info", "REACH_ONE_HOME", "oak-4"]);

  assert.match(problemText(notVoting!, home, deHealth).means, /^Die SD-Karte von \W?oak-2\W? ist voll\./);
  assert.match(problemText(oneHome!, home, deHealth).about, "oak-4");
});

test("German names the homes and meters that a problem concerns", () => {
  const home = {
    voters: { total: 4, connected: 2 },
    displayNames: { baeckerei: "Bäckerei", "oak-3": "Oak 3" },
  };
  const about = (...faults: Faults) =>
    problemsWith(...faults).map((one) =>
      problemText(one, home, deHealth).about.replace(/[\u2068\u2069]/g, ""),
    );
  const offline = (name: string) => ["warning", "PEER_OFFLINE", name] as const;
  assert.equal(about(["error", "PEERS_TOO_FEW"], offline("baeckerei"), offline("oak-3")), [
    "Nicht erreichbar: Bäckerei und Oak 3.",
  ]);
  assert.equal(about(["error", "METER_UNREADABLE", "consumption, unit 1 of tcp://10.0.0.2:502"]), [
    "Betroffen: Verbrauchszähler.",
  ]);
  const many = Array.from({ length: 200 }, (_, at) => offline(`h${at}`));
  assert.equal(about(...many, ["warning", "NEIGHBOUR_KEY_CLONED", "oak-3"]), [
    "Nicht erreichbar: h0, h1, h2 und weitere.",
    "Betroffen: Oak 3.",
  ]);
});

test("any set of faults is shown completely, and the first problem has the state of the header", async () => {
  const fault = fc.tuple(fc.constantFrom("error", "warning", "info"), fc.constantFrom(...HEALTH_CODES));
  const faults = fc.uniqueArray(fault, {
    minLength: 1,
    maxLength: 60,
    size: "max",
    selector: ([, code]) => code,
  });
  const property = fc.property(faults, (all) => {
    const findings = healthOf({ ...statusAt(7), region: {} as never, health: healthWith(...all) });
    const problems = problemsOf(findings);
    const shown = problems.flatMap((one) => [one, ...one.effects]).flatMap(({ causes }) => causes);
    assert.equal(shown.map(({ code }) => code).sort(), all.map(([, code]) => code).sort());
    assert.is(problems[0]?.state, findings[0]?.state);
  });
  await fc.assert(property, { seed: propertySeed("problems"), numRuns: 200 });
});

test.run();
