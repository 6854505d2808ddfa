/** `edso policy`, `edso accounts`, `edso admin policy|issue|regulator-key`: from a file to what the ledger takes. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { decode } from "../../../../../agent/core/codec.ts";
import {
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../../../../agent/core/ledger/state/transaction.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { encodeGenesis } from "../../../../../agent/core/membership/genesis.ts";
import { readerOf } from "../../../../../agent/core/membership/sealedDirectory.ts";
import { publicKeyOf, signMessage } from "../../../../../agent/core/signature.ts";
import type { Identity } from "../../../../../agent/ports/signer.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";
import { ACCOUNTS, POLICIES } from "../../../../support/fakes/fakeAgentView.ts";
import { testEnrolment, testGenesis, verify } from "../../../../support/ledger/chainBuilder.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("edso policy, accounts and admin policy");

/** Keys by the name of their directory. */
function identityOf(directory: string): Identity {
  const key = secretKeyOf(directory.endsWith("regulator") ? "regulator" : "grid-admin");
  return {
    publicKey: publicKeyOf(key),
    peerId: "x",
    ...readerOf(key),
    recordsKey: new Uint8Array(32),
    sign: async (message: Uint8Array) => signMessage(key, message),
  };
}

async function ran(args: readonly string[]) {
  const made: string[] = [];
  const client = { policies: async () => POLICIES, accounts: async () => ACCOUNTS };
  const { exit, out, error } = await edso(args, {
    verify,
    agentClient: () => client as unknown as LocalApi,
    loadIdentity: async (directory) => identityOf(directory),
    createKeys: async (directory) => {
      made.push(directory);
      return identityOf(directory);
    },
  });
  return { code: exit, out, error, made };
}

async function inDirectory(run: (place: (name: string) => string) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (directory) => {
    const place = (name: string) => join(directory, name);
    await writeFile(place("policy.yaml"), policyFileText());
    await writeFile(place("genesis.cbor"), encodeGenesis(testGenesis([testEnrolment("dep1")])));
    await run(place);
  });
}

async function contentOf(path: string) {
  const read = decode(await readFile(path), signedTransaction, MAX_TRANSACTION_BYTES);
  if (read.kind !== "accept") throw new Error(read.code);
  return read.value.transaction;
}

test("checks a file and summarises it", () =>
  inDirectory(async (place) => {
    const { code, out } = await ran(["policy", "check", place("policy.yaml")]);
    assert.is(code, 0);
    assert.match(out, /^ +1 +1998908 \(2027-01-04 00:00\) +1999100 \(2027-01-06 00:00\) +5 +\d+/m);
    const json = JSON.parse((await ran(["policy", "check", place("policy.yaml"), "--json"])).out);
    assert.equal(
      [json.schema, json.policies[0].steps, json.policies[0].file],
      ["edso.compiled-policy/1", 5, null],
    );
  }));

test("exits with 65 and the position of the fault for an invalid file, and with 66 for a missing one", () =>
  inDirectory(async (place) => {
    await writeFile(place("wrong.yaml"), policyFileText({ fee: "free" }));
    const wrong = await ran(["policy", "check", place("wrong.yaml")]);
    assert.is(wrong.code, 65);
    assert.match(wrong.error, "code: POLICY_FILE_INVALID");
    assert.match(wrong.error, /wrong\.yaml:\d+:\d+ fee/);
    assert.is((await ran(["policy", "check", place("none.yaml")])).code, 66);
    await writeFile(place("dear.yaml"), policyFileText({ cap: "0.15" }));
    const dear = await ran(["policy", "check", place("dear.yaml")]);
    assert.is(dear.code, 65);
    assert.match(
      dear.error,
      /POLICY_PRICES tariff\[\d\]\.trade is 0\.1\d, which is not between floor \S+ and cap/,
    );
  }));

test("signs with the Regulator's keys what the GridAdmin then deploys", () =>
  inDirectory(async (place) => {
    const signed = await ran([
      ...["policy", "sign", place("policy.yaml")],
      ...["--keys", place("regulator"), "--out", place("policy")],
    ]);
    assert.is(signed.code, 0, signed.error);
    const common = ["--genesis", place("genesis.cbor"), "--admin-keys", place("admin"), "--sequence", "3"];
    const deployed = await ran([
      ...["admin", "policy", place("policy-1.cbor"), ...common],
      ...["--out", place("p.tx")],
    ]);
    assert.is(deployed.code, 0, deployed.error);
    const { sequence, content } = await contentOf(place("p.tx"));
    assert.equal([sequence, content.kind], [3, "policy"]);
    const genesis = await ran([
      ...["policy", "sign", place("policy.yaml"), "--keys", place("admin"), "--out", place("own")],
    ]);
    assert.is(genesis.code, 0);
    const refused = await ran([
      ...["admin", "policy", place("own-1.cbor"), ...common, "--out", place("o.tx")],
    ]);
    assert.is(refused.code, 65);
    assert.match(refused.error, "POLICY_BAD_SIGNATURE");
    const other = await ran([
      ...["admin", "policy", place("policy.yaml"), ...common, "--out", place("o.tx")],
    ]);
    assert.match(other.error, "code: POLICY_REFUSED");
  }));

test("issues coins to a member by name", () =>
  inDirectory(async (place) => {
    const common = ["--genesis", place("genesis.cbor"), "--admin-keys", place("admin"), "--sequence", "1"];
    const issue = (coins: string, to = "dep1") =>
      ran(["admin", "issue", "--to", to, "--amount", coins, ...common, "--out", place(`${coins}.tx`)]);
    assert.is((await issue("2.5")).code, 0);
    const { content } = await contentOf(place("2.5.tx"));
    assert.ok(content.kind === "issue" && content.amount === 2_500_000n);
    const payment = "admin payment --account dep1 --reason rent --paid-in 1.200".split(" ");
    for (const run of [await issue("1.200"), await ran([...payment, ...common, "--out", place("paid.tx")])]) {
      assert.is(run.code, 0, run.error);
      assert.match(run.error, /warning: --(amount|paid-in) 1.200 is read as 1.2; .* write 1200\n/);
    }
    for (const [typed, signed] of [
      ["Rent of Anna Berg", "entered manually"],
      ["Billed outside the ledger", "entered manually"],
      ["2027-01-31, entry reversed", "2027-01-31"],
    ]) {
      const { out } = await ran([...payment.with(5, typed), ...common, "--out", place(`${typed}.tx`)]);
      assert.match(out, "text is not recorded");
      assert.is((await contentOf(place(`${typed}.tx`))).content.reason, signed);
    }
    for (const coins of ["0", "-1", "1.0000001", "many"]) assert.is((await issue(coins)).code, 64, coins);
    assert.is((await issue("1", "dep9")).code, 64);
  }));

test("makes the Regulator's keys once, and prints the public one", () =>
  inDirectory(async (place) => {
    const first = await ran(["admin", "regulator-key", "--keys", place("regulator")]);
    assert.equal(first.made, [place("regulator")]);
    assert.is(first.out, `${toHex(publicKeyOf(secretKeyOf("regulator")))}\n`);
  }));

test("shows what is in force with the prices of its steps, by interval, and all", async () => {
  const { out } = await ran(["policy", "show", "--socket", "x"]);
  assert.match(out, "policy 2, in force, priced by schedule");
  assert.match(out, /1500 +\S+ +0\.250000 +0\.350000 +0\.080000/);
  assert.match(out, "credit   limit 10.000000; dep1 0.000000");
  assert.match((await ran(["policy", "show", "--all", "--socket", "x"])).out, "policy 2");
  assert.match(
    (await ran(["policy", "show", "--interval", "2000", "--socket", "x"])).out,
    "no policy is in force",
  );
  assert.equal(JSON.parse((await ran(["policy", "show", "--socket", "x", "--json"])).out), POLICIES);
});

test("shows accounts, and who may buy", async () => {
  const { out } = await ran(["accounts", "--socket", "x"]);
  assert.match(out, /^dep1 +5\.200001 +may buy/m);
  assert.match(out, /^dep2 +-0\.200002 +over its credit limit/m);
  assert.match(out, "as of block 7; payments and credits add up to 5.000000 units");
  assert.equal(JSON.parse((await ran(["accounts", "--socket", "x", "--json"])).out), ACCOUNTS);
});

test("shows what it read, and warns of values that are probably typing errors", async () => {
  await inDirectory(async (place) => {
    assert.not.match((await ran(["policy", "check", place("policy.yaml")])).out, "warning");
    const text = policyFileText({ creditLimit: "1.000", intervalSeconds: "15", mixTarget: "{ solar: 40 }" });
    await writeFile(place("policy.yaml"), text.replace('"0.300001"', "0"));
    const { out } = await ran(["policy", "check", place("policy.yaml")]);
    for (const told of [/06:00 to 21:00 +0\.18 +0 +0\.08\n/, /credit limit +1 unit\n/, /solar 4 %/])
      assert.match(out, told);
    assert.match(out, /thousands, write 1000\n.*selling price of 0 units.*\n.*write 900\n.*write 400\n/);
    for (const creditLimit of ["1.200", '"1.200"']) {
      await writeFile(place("policy.yaml"), policyFileText({ creditLimit }));
      assert.match(
        (await ran(["policy", "check", place("policy.yaml")])).out,
        "creditLimit 1.200 is read as 1.2;",
      );
    }
  });
});

test("correctly predicts for how many members a policy fits the ledger", async () => {
  await inDirectory(async (place) => {
    const members = Array.from({ length: 170 }, (_, index) =>
      memberIdOf(publicKeyOf(secretKeyOf(`m${index}`))),
    );
    const checked = async (count: number) => {
      const each = `{ ${members
        .slice(0, count)
        .map((member) => `${member}: 9000`)
        .join(", ")} }`;
      await writeFile(
        place("policy.yaml"),
        policyFileText({ to: "2027-01-20", creditLimits: each, connectionRatingsW: each }),
      );
      return ran(["policy", "check", place("policy.yaml")]);
    };
    const fitting = Number(/at most (\d+) members/.exec((await checked(170)).error)?.[1]);
    const fewer = await checked(fitting);
    assert.ok(fitting > 100 && fewer.code === 0 && !fewer.out.includes("warning"), fewer.out);
  });
});

test.run();
