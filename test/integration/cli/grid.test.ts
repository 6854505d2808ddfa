/**
 * Runs the commands for feed-in requests and source restrictions as supplier, Regulator, GridAdmin and household,
 * against real agents.
 */
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../agent/core/bytes.ts";
import { failsWith } from "../../support/base/failure.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { keys, type Office, withOffice } from "../../support/commands/office.ts";
import { keyOf } from "../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";

const test = suite("the commands of the grid");
const STREET = {
  gateways: 2,
  mode: "grid-tied",
  policiesFrom: (first: number) => [signPolicy(testPolicy(first, { reachMix: true }))],
} as const;

/** Signs a grid instruction as `party` with the next number, and then as the GridAdmin. */
async function word({ ask, file, admin }: Office, party: string, ...args: readonly string[]) {
  const { nextNumbers, nextInterval } = (await ask("grid", "--json")).json() as {
    nextNumbers: Record<string, number>;
    nextInterval: number;
  };
  const out = file(`${party}-${nextInterval}.word`);
  const place = ["--genesis", file("genesis.cbor"), "--number", `${nextNumbers[party]}`, "--out", out];
  assert.is(
    (await edso([party, ...args, "--keys", keys(party), ...place, "--json"])).error.replace(
      /^columns read: .*\n/,
      "",
    ),
    "",
  );
  return admin("grid-admin", "instruction", out);
}

/** Returns the explanation of the statement's last line that contains `words`. */
async function explained({ read }: Office, words: string): Promise<string> {
  const line = (await read("statement")).out.split("\n").findLast((one) => one.includes(words)) ?? "";
  return (await read("explain", /\d+-\d+-\w\d+/.exec(line)?.[0] ?? words)).out;
}

test("a supplier states its deficit, the Regulator requests feed-in, and the street delivers and is paid", () =>
  withOffice(STREET, async (office) => {
    const { street, ask, read, file, settle } = office;
    const next = Number((await ask("grid", "--json")).json().nextInterval);
    const span = [14, 16].map((later) =>
      new Date((next + later) * street.genesis.body.intervalMs).toISOString(),
    );
    await writeFile(file("supply.csv"), `from,to,deficit,sells,buys\n${span},900,,0.10\n`);
    await writeFile(file("call.csv"), `from,to,wh,price\n${span},900,0.35\n`);
    await writeFile(file("large.csv"), `from,to,wh,price\n${span},900000,0.35\n`);
    assert.match(
      (await ask("offer", "run", "--fuel", "solar", "--wh", "650", "--minimum", "20", "--price", "0.3")).out,
      "from 20 up to 650 Wh per interval at 0.30 units per kWh or more",
    );
    await settle(word(office, "regulator", "supplier", toHex(keyOf("supplier"))));
    const large = await word(office, "regulator", "request-feed-in", file("large.csv"));
    assert.match((await ask("submit", large.written)).error, /CALL_TOO_LARGE.*carry 5500 Wh/s);
    await settle(word(office, "supplier", "state", file("supply.csv")));
    assert.match(
      await settle(word(office, "regulator", "request-feed-in", file("call.csv"))),
      "requests a feed-in of 1800 Wh over 2 intervals",
    );
    assert.match(
      (await ask("grid")).out,
      /900 +policy +0\.10.*900 +0\.35 +650.*dep1: offer to run on solar from 20 up to/s,
    );
    await street.pass(9, { dep1: [600, 0], dep2: [200, 0] });

    assert.match((await read("regulator", "report")).out, /not met\s+total +1800 +1700 +1600 +0\.400000/);
    assert.match((await read("regulator", "report", "--csv")).out, ",900,850,800,0.2");
    assert.match((await read("regulator", "report", "--json")).out, '"givenWh":800,"rewardedWh":800');
    const why = await explained(office, "feed-in reward");
    assert.match(
      why,
      /balance change 0\.150000.*supplier's own tariff.*600 Wh were delivered for a feed-in request/s,
    );
    const height = why.split("-")[0]!;
    assert.match(
      (await read("ledger", "show", height)).out,
      /delivered 600 Wh: fulfilled.*requested 900, promised 850, delivered 800/s,
    );
    assert.match((await read("ledger", "show", height, "--json")).out, '"calledWh":50');
    assert.match(
      (await read("statement", "--summary", "--csv", "--from", "2026-01")).out,
      "closing balance (coins),rewards for calls",
    );
    assert.match((await ask("offer", "withdraw", "run", "--fuel", "solar")).out, "withdrawn");
  }));

test("the supplier covers what a source restriction leaves unmet, and the statement says so", () =>
  withOffice(STREET, async (office) => {
    const { street, ask, read } = office;
    assert.match(
      (await ask("restriction", "set", "--fuel", "Wind, hydro", "--area", "street")).out,
      "only wind and hydro from street",
    );
    await street.pass(5, { dep1: [0, 300], dep2: [500, 0] });
    assert.match(
      await explained(office, "(remainder of source restriction)"),
      "the remaining 300 Wh came from the supplier",
    );
    assert.match((await read("statement", "--json")).out, '"isRestOfCondition":true');
    assert.match((await ask("policy", "show")).out, "the market follows this target");
    assert.is((await ask("restriction", "withdraw")).exit, 0);
  }));

test("a transaction that would have no effect is refused at once, with what to do", () =>
  withOffice({}, async ({ ask, admin, file }) => {
    for (const [words, told] of [
      ["offer discharge --wh 500 --price 0.2", /OFFER_NO_METER.*enrol a generation meter/s],
      ["offer run --wh 500 --price 0.2", /add --fuel/],
      ["offer run --fuel solar --wh 5 --price 0.2 --to 2020-01-01", /OFFER_WINDOW/],
      ["offer run --fuel solar --wh 5 --minimum 6 --price 0.2", /OFFER_LEAST/],
      ["restriction set", /names no energy source and no area/],
      ["restriction set --fuel sun", /choose from solar/],
      ["restriction set --area moon", /CONDITION_AREA/],
    ] as const)
      assert.match((await ask(...words.split(" "))).error, told);
    assert.match(
      (await admin("grid-admin", "instruction", file("genesis.cbor"))).error,
      /is a genesis, not a grid instruction.*WORD_REFUSED/s,
    );
    assert.is(
      (await edso(["admin", "supplier-key", "--keys", file("keys"), "--json"])).json().schema,
      "edso.supplier-key/1",
    );
    const { placeOffer, placeCondition } = agentClient(file("socket"));
    for (const [place, code] of [
      [placeOffer, "API_BAD_OFFER"],
      [placeCondition, "API_BAD_CONDITION"],
    ] as const)
      assert.is((await failsWith(() => place({} as never), "API_REFUSED")).detail.apiCode, code);
  }));

test("a street on protocol version 3 is told that it must upgrade", () =>
  withOffice({ rules: 3 }, async ({ ask }) => {
    assert.match((await ask("restriction", "set", "--fuel", "solar")).error, "TRANSACTION_NEEDS_RULES");
  }));

test.run();
