/** Tests what the GridAdmin and a household learn about their money from the ledger, in a street of real agents. */
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatementLineView } from "../../../agent/api/printed/statement.ts";
import { encode } from "../../../agent/core/codec.ts";
import { encodeTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import { cborSignedPolicy } from "../../../agent/core/membership/policy.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { writeStartNote } from "../../../agent/files/startNote.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { type CliOverrides, edso } from "../../support/commands/cliWorld.ts";
import { clientWithBlocks, type Office, withOffice } from "../../support/commands/office.ts";
import { testContext, testEnrolment } from "../../support/ledger/chainBuilder.ts";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import type { StreetOptions } from "../../support/streets/memoryStreet.ts";

const test = suite("reports about money");
const PRICED: Partial<StreetOptions> = {
  gateways: 2,
  mode: "grid-tied",
  policiesFrom: (first) => [signPolicy(testPolicy(first))],
};

/** Submits and waits, while intervals pass. */
function submitted(office: Office, path: string) {
  const client = clientWithBlocks(office);
  return edso(["submit", path, "--wait", "--socket", office.file("socket")], { agentClient: () => client });
}

test("a month's dues are paid, the payment bounces, and statement, block and dues say so", () =>
  withOffice(PRICED, async (office) => {
    const { street, admin, ask, read, settle } = office;
    await street.pass(1, { dep1: [0, 1_000], dep2: [400, 0] });
    await street.pass(1, {});
    const month = ["--month", new Date(street.clock.nowMs()).toISOString().slice(0, 7), "--time-zone", "UTC"];
    const dues = async (...more: string[]) => (await read("dues", ...month, ...more)).out;
    assert.match(
      await dues("--separator", ";"),
      /dep1;\w+;0,000000;-0,273200;0,000000;0,273200;0,000000\r\n.*dep2;\w+;0,000000;0,080000;0,000000;0,000000;0,080000/,
    );
    const pay = (...words: string[]) => admin("grid-admin", "payment", "--account", "dep1", ...words);
    const paid = await submitted(
      office,
      (await pay("--paid-in", "0.2732", "--reason", "2027-01-05, January")).written,
    );
    const [, at] = /took effect in block (\d+)/.exec(paid.out) ?? [];
    assert.match(
      (await read("ledger", "show", `${at}`)).out,
      "transaction 1 from grid-admin: 0.2732 units for dep1, paid in: 2027-01-05; took effect",
    );
    assert.is(JSON.parse(await dues("--json")).accounts[0].closing, "0");
    const back = () => pay("--paid-out", "0.2732", "--reverses", "1");
    await settle(back());
    assert.match((await ask("submit", (await back()).written)).error, "PAYMENT_NOT_OPEN");
    assert.match(
      await dues(),
      /partly settled.*payment 2, .*dep1 -0.273200, payment 1 reversed: entered manually/s,
    );
    assert.match((await read("statement", "--csv")).out, /2027-01-05.*entered manually/s);
    for (const words of [
      ["--reason", "x"],
      ["--paid-in", "1,500", "--reason", "x"],
    ])
      assert.is((await pay(...words)).exit, 64, words.join(" "));
    assert.is((await read("dues", "--month", "2027-13")).exit, 64);
  }));

test("a transaction that would have no effect is refused at once with the reason, and its number stays free", () =>
  withOffice({}, async ({ street, admin, ask, file }) => {
    await writeFile(
      file("past"),
      encode(cborSignedPolicy(signPolicy(testPolicy(street.genesis.body.firstInterval)))),
    );
    assert.match(
      (await ask("submit", (await admin("grid-admin", "policy", file("past"))).written)).error,
      /POLICY_PAST: .* the earliest allowed is \d+/,
    );
    const twin = testEnrolment("dep5", undefined, { meters: testEnrolment("dep1").body.meters });
    await writeFile(
      file("twin"),
      encodeTransaction(
        byAdmin(street.context, 1, {
          kind: "roster",
          change: { kind: "admit", enrolment: twin, isVoter: true },
        }),
      ),
    );
    assert.match((await ask("submit", file("twin"))).error, "ROSTER_DUPLICATE: meter dep1-1");
    await writeFile(file("foreign"), encodeTransaction(byAdmin(testContext(1), 1, { kind: "present" })));
    assert.match((await ask("submit", file("foreign"))).error, "not signed by this street's GridAdmin");
    await street.pass(2, {});
    assert.is((await ask("street-info", "--json")).json().nextAdminSequence, 1);
  }));

test("--wait reports late failures: an earlier number that is still due, and a transaction without effect", () =>
  withOffice({}, async (office) => {
    const { street, ask, file } = office;
    const nothing = {
      kind: "payment",
      account: "fees",
      amount: microCoins(0n),
      reason: "x",
      booksBack: null,
    } as const;
    for (const sequence of [2, 4])
      await writeFile(file(`n${sequence}`), encodeTransaction(byAdmin(street.context, sequence, nothing)));
    assert.match((await submitted(office, file("n4"))).error, "TRANSACTION_UNSETTLED");
    const real = agentClient(file("socket"));
    const submit = async (bytes: Uint8Array) => {
      const view = await real.submit(bytes);
      await real.submit(encodeTransaction(byAdmin(street.context, 1, { kind: "present" })));
      await street.pass(2, {});
      return view;
    };
    const run = await edso(["submit", file("n2"), "--wait", "--socket", file("socket")], {
      agentClient: () => ({ ...real, submit }),
    });
    assert.is(run.exit, 65);
    assert.match(run.error, /PAYMENT_RANGE\); sequence number 2 is now used.*TRANSACTION_NO_EFFECT/s);
    assert.is((await ask("street-info", "--json")).json().nextAdminSequence, 3);
  }));

test("--wait does not advise repeating a stored change when the agent restarts", () =>
  withOffice({}, async ({ street, file }) => {
    await writeFile(file("first"), encodeTransaction(byAdmin(street.context, 1, { kind: "present" })));
    const real = agentClient(file("socket"));
    let answering = real;
    const submit = async (bytes: Uint8Array) => {
      const view = await real.submit(bytes);
      await writeStartNote(file("restarting"), "opening the ledger");
      answering = agentClient(file("restarting"));
      return view;
    };
    const run = await edso(["submit", file("first"), "--wait", "--socket", file("socket")], {
      agentClient: () => ({ ...real, submit, status: () => answering.status() }),
    });
    assert.is(run.exit, 69);
    assert.match(run.error, /the change is stored.*do not make the change again.*API_UNREACHABLE/s);
  }));

test("explain names policy, hour and price: of a trade, an overload, an outage and a sleeping inverter", () =>
  withOffice(PRICED, async ({ street, read }) => {
    const { generation, consumption } = street.gateway("dep1");
    await street.pass(1, { dep1: [0, 3_000], dep2: [400, 0] });
    for (const meter of [consumption, generation]) {
      await street.pass(1, { dep1: [100, 100] });
      meter.fail("DRIVER_TIMEOUT");
      await street.pass(1, { dep1: [500, 300] });
      meter.fail(null);
      await street.pass(3, { dep1: [100, 100] });
    }
    let told = "";
    for (const { reference } of (await read("statement", "--json")).json().lines as StatementLineView[])
      told += (await read("explain", reference, "--time-zone", "Africa/Johannesburg")).out;
    for (const words of [
      /policy 1, prices in effect from [-\d]+ [:\d]+ \(Africa\/Johannesburg\)\n +neighbours trade at 0.200000/,
      "250 Wh imported above the connection's rating: charged",
      /200 Wh of generation and consumption offset each other.*\n +200 Wh consumed at 0.320000 .*\n +400 Wh generated at 0.080000/,
      /a generation meter was not read.*\n +600 Wh generated at 0.080000/,
      "start or end value was not read",
    ])
      assert.match(told, words);
  }));

test("the expiry of the policies is reported in the log, in the status and to the Regulator", () =>
  withOffice(PRICED, async ({ street, ask, read }) => {
    const told = [
      JSON.stringify(street.gateway("dep1").log),
      (await ask("status")).out,
      (await ask("policy", "show")).out,
      (await read("regulator", "report")).error,
    ];
    for (const text of told) assert.match(text, "Policy 1 ends in 10 days");
  }));

test("admin genesis asks a terminal for the mode, and needs the option in a script", () =>
  withTemporaryDirectory(async (directory) => {
    await writeFile(`${directory}/a`, encode(cborEnrolment(testEnrolment("a"))));
    const signed = (out: string, overrides: CliOverrides, ...more: string[]) =>
      edso(
        [
          "admin",
          "genesis",
          `${directory}/a`,
          "--out",
          `${directory}/${out}`,
          "--admin-keys",
          directory,
          "--street",
          "test-street",
          ...more,
        ],
        overrides,
      );
    assert.match((await signed("1", {})).error, "--mode is missing");
    assert.match((await signed("1", {}, "--mode", "islanded")).out, /islanded +no supplier: at night/);
    assert.match(
      (await signed("2", { isTerminal: true, answers: ["Grid tied", "y"] })).out,
      /grid-tied {2}at night/,
    );
    assert.is((await signed("3", { isTerminal: true, answers: [""] })).exit, 64);
    assert.is((await signed("3", { isTerminal: true, answers: ["y"] }, "--mode", "islanded")).exit, 0);
  }));

test.run();
