/** `edso relay`: which streets it serves, and which later members it admits. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { RelayPlan } from "../../../../../agent/cli/shared/dependencies.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  type Transaction,
} from "../../../../../agent/core/ledger/state/transaction.ts";
import { cborEnrolment } from "../../../../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../../../../agent/core/membership/genesis.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { STREET_INFO } from "../../../../support/fakes/fakeAgentView.ts";
import {
  signTransaction,
  testContext,
  testEnrolment,
  testGenesis,
} from "../../../../support/ledger/chainBuilder.ts";
import { byAdmin, keyOf } from "../../../../support/ledger/governedChain.ts";

const test = suite("edso relay");

async function relayWith(files: Readonly<Record<string, Uint8Array>>, args: readonly string[]) {
  const plans: RelayPlan[] = [];
  const startRelay = async (plan: RelayPlan) => {
    plans.push(plan);
    return { addresses: () => ["/ip4/44.128.9.9/tcp/4001/p2p/x"], use: () => [], stop: async () => {} };
  };
  return withTemporaryDirectory(async (root) => {
    for (const [name, bytes] of Object.entries(files)) await writeFile(join(root, name), bytes);
    const named = args.map((arg) => (arg in files ? join(root, arg) : arg));
    const run = await edso(["relay", ...named, "--data", root], {
      startRelay,
      onListen: (signal) => signal("SIGTERM"),
    });
    return { run, plans };
  });
}

const GENESIS = encodeGenesis(testGenesis(["dep1", "dep2"].map((name) => testEnrolment(name))));

function admission(signer: typeof GRID_ADMIN | string): Uint8Array {
  const context = testContext(2);
  const enrolment = testEnrolment("dep3");
  const content = { kind: "roster", change: { kind: "admit", enrolment, isVoter: true } } as const;
  const transaction = { signer, sequence: 1, content } as unknown as Transaction;
  return encodeTransaction(signTransaction(context, transaction));
}

test("serves the members of the genesis, and those that the GridAdmin admitted later", async () => {
  const files = { "genesis.cbor": GENESIS, "dep3.tx": admission(GRID_ADMIN) };
  const { run, plans } = await relayWith(files, ["genesis.cbor", "--admitted", "dep3.tx"]);
  assert.equal([run.exit, run.error], [0, ""]);
  assert.equal(plans[0]?.streets[0]?.members.toSorted(), ["peer-dep1", "peer-dep2", "peer-dep3"]);
  assert.is(plans[0]?.bytesADay, 2_000_000_000);
  assert.match(run.out, "/ip4/44.128.9.9/tcp/4001/p2p/x");
});

test("accepts a successor's admission with the street info that names the successor", async () => {
  const context = testContext(2);
  const change = { kind: "admit", enrolment: testEnrolment("dep3"), isVoter: true } as const;
  const gridAdmin = { key: toHex(keyOf("next")), successor: null };
  const files = {
    genesis: GENESIS,
    dep3: encodeTransaction(byAdmin(context, 3, { kind: "roster", change }, "next")),
    ours: Buffer.from(JSON.stringify({ ...STREET_INFO, gridAdmin, chainId: context.roster.chainId })),
    foreign: Buffer.from(JSON.stringify({ ...STREET_INFO, gridAdmin })),
  };
  const given = (...more: string[]) => relayWith(files, ["genesis", "--admitted", "dep3", ...more]);
  assert.match((await given()).run.error, "ENROLMENT_REFUSED");
  assert.match((await given("--street-info", "foreign")).run.error, "CHARTER_REFUSED");
  assert.is((await given("--street-info", "ours")).plans[0]?.streets[0]?.members.length, 3);
});

test("serves a home that the households admitted, by its enrolment for that street", async () => {
  const enrolledIn = (microgridId: string) =>
    relayWith(
      { genesis: GENESIS, dep3: encode(cborEnrolment(testEnrolment("dep3", ["grid"], { microgridId }))) },
      ["genesis", "--enrolled", "dep3"],
    );
  assert.ok((await enrolledIn("test-street")).plans[0]?.streets[0]?.members.includes("peer-dep3"));
  assert.match((await enrolledIn("other")).run.error, "ENROLMENT_REFUSED");
});

test("refuses an invalid admission", async () => {
  const files = { "genesis.cbor": GENESIS, "dep3.tx": Uint8Array.of(1, 2) };
  const { run, plans } = await relayWith(files, ["genesis.cbor", "--admitted", "dep3.tx"]);
  assert.is.not(run.exit, 0);
  assert.equal(plans, []);
});

test("keeps two streets of one name apart", async () => {
  const files = { one: GENESIS, other: encodeGenesis(testGenesis([testEnrolment("dep3")])) };
  const { plans } = await relayWith(files, ["one", "other"]);
  assert.is(new Set(plans[0]?.streets.map(({ name }) => name)).size, 2);
});

test("takes a revoked home by its PeerId, and not by its name", async () => {
  const without = (home: string) => relayWith({ genesis: GENESIS }, ["genesis", "--revoked", home]);
  const peerId = `12D3KooW${"a".repeat(44)}`;
  assert.equal((await without(peerId)).plans[0]?.revoked, [peerId]);
  assert.is((await without("dep2")).run.exit, 64);
});

test("prints its addresses as JSON", async () => {
  const { schema, addresses } = (await relayWith({ genesis: GENESIS }, ["genesis", "--json"])).run.json();
  assert.equal([schema, addresses], ["edso.relay/1", ["/ip4/44.128.9.9/tcp/4001/p2p/x"]]);
});

test.run();
