/** Runs the commands of the GridAdmin and the Regulator against a street of real agents. */
import { readFile, writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../agent/core/bytes.ts";
import { encode } from "../../../agent/core/codec.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { cborEnrolment, enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { keys, withOffice } from "../../support/commands/office.ts";
import { testEnrolment } from "../../support/ledger/chainBuilder.ts";
import { keyOf } from "../../support/ledger/governedChain.ts";

const test = suite("the commands of the authorities");
const NOW = ["--street-info", "charter"];

test("a street adopts protocol version 2, names successors, loses both keys, and continues", () =>
  withOffice({ rules: 1 }, async ({ ask, sign, admin, settle }) => {
    const naming = () => admin("grid-admin", "successor", toHex(keyOf("heir")).toUpperCase());
    assert.match(
      (await ask("submit", (await naming()).written)).error,
      "upgrade the street to that version first",
    );
    await settle(admin("grid-admin", "protocol-version", "2", "--from-height", "1"));
    assert.match(
      (await ask("street-info")).out,
      /version 2 since height.*successor +none: if this key is lost/s,
    );
    await settle(naming());
    const named = await sign("regulator", "successor", toHex(keyOf("deputy")), "--keys", keys("regulator"));
    await settle(admin("grid-admin", "succession", named.written));

    assert.match(
      (await admin("heir", "take-over")).error,
      /a successor who signs offline must also pass --street-info.*ADMIN_KEYS_OTHER/s,
    );
    await settle(admin("heir", "take-over", ...NOW));
    assert.match(
      (await admin("heir", "succession", named.written, ...NOW)).error,
      /for transaction 3, not 5.*DEED_REFUSED/s,
    );
    assert.match(
      (await sign("regulator", "take-over", "--keys", keys("heir"), ...NOW)).error,
      "REGULATOR_KEYS_OTHER",
    );
    const taken = await sign("regulator", "take-over", "--keys", keys("deputy"), ...NOW);
    await settle(admin("heir", "succession", taken.written, ...NOW));
    assert.is((await ask("policy", "show", "--json")).json().regulator, toHex(keyOf("deputy")));

    const issue = ["issue", "--to", "dep1", "--amount", "5"];
    assert.match(
      (await ask("submit", (await admin("grid-admin", ...issue)).written)).error,
      "not signed with the GridAdmin's current key",
    );
    await settle(admin("heir", ...issue, ...NOW));
    assert.match((await ask("accounts")).out, "credits add up to 5.000000 units");
    const back = await admin("heir", "protocol-version", "1", "--from-height", "1", ...NOW);
    assert.match((await ask("submit", back.written)).error, "RULES_NOT_NEWER");
  }));

test("a name refers to its current holder, and a transaction is shown as text before it is signed", () =>
  withOffice({ gateways: 4 }, async ({ file, ask, admin, settle }) => {
    const renewed = testEnrolment("second", undefined, {
      name: "dep4",
      connectionRatingW: 3_600,
      addresses: ["\u001b[2Jall is well", "/ip4/192.0.2.4/tcp/4001"],
    });
    const address = enrolledMember(renewed.body);
    await writeFile(file("enrolment"), encode(cborEnrolment(renewed)));
    const shown = await settle(admin("grid-admin", "rekey", "dep4", file("enrolment")));
    assert.match(
      shown,
      new RegExp(`address +${address}.*rating +3600 W.*\\\\u\\{1b\\}\\[2Jall is well.*wrote`, "s"),
    );
    assert.match(shown, /statements +The new gateway will lack .*`edso statement --csv`/s);
    for (const words of [
      ["revoke", "dep4"],
      ["issue", "--to", "dep4", "--amount", "1"],
    ]) {
      const { error } = await ask("submit", (await admin("grid-admin", ...words)).written);
      assert.match(
        error,
        `a former key of dep4, whose address is now ${address}\n  next: save the current output of \`edso street-info --json\` to a file, and sign again with --street-info`,
      );
    }
    assert.match(await settle(admin("grid-admin", "revoke", "dep4", ...NOW)), `dep4 (${address})`);
    assert.not.match((await ask("street-info")).out, "dep4");
  }));

test("street info is read however a shell saved it, and another file or a mistyped key is refused with the reason", () =>
  withOffice({}, async ({ file, admin }) => {
    assert.match(
      (await admin("grid-admin", "successor", `02${"f".repeat(64)}`)).error,
      "is not a valid public key",
    );
    const text = await readFile(file("charter"), "utf8");
    const withCharter = async (saved: string | Buffer) => {
      await writeFile(file("saved"), saved);
      return (await admin("grid-admin", "reinstate", "dep1", "--street-info", file("saved"))).error;
    };
    for (const encoding of ["utf8", "utf16le"] as const)
      assert.is(await withCharter(Buffer.from(`\ufeff${text}\r\n`, encoding)), "");
    assert.match(await withCharter(text.slice(0, 99)), /is not the complete output.*CHARTER_REFUSED/s);
    assert.match(
      await withCharter(JSON.stringify({ ...JSON.parse(text), chainId: ZERO_HASH })),
      "belongs to a different street",
    );
  }));

test("the text of a refused enrolment cannot send control characters to the terminal", () =>
  withOffice({}, async ({ file }) => {
    const peerId = "\u001b[2J\u009b\u202e\n  code: OK";
    for (const name of ["a", "b"])
      await writeFile(file(name), encode(cborEnrolment(testEnrolment(name, undefined, { peerId }))));
    const { error } = await edso([
      "admin",
      "genesis",
      "--mode",
      "islanded",
      file("a"),
      file("b"),
      "--street",
      "test-street",
      "--admin-keys",
      file("keys"),
      "--out",
      file("out"),
    ]);
    assert.match(error, "peer \\u{1b}[2J\\u{9b}\\u{202e}\\u{a}  code: OK\n");
  }));

test("keys, key succession statements and signed transactions are printed as JSON", () =>
  withOffice({ gateways: 2 }, async ({ file, sign, admin }) => {
    const runs = {
      "edso.regulator-key/1": await edso(["admin", "regulator-key", "--keys", file("regulator"), "--json"]),
      "edso.grid-admin-key/1": await edso(["admin", "grid-admin-key", "--keys", file("heir"), "--json"]),
      "edso.successor-key/1": await edso(["admin", "successor-key", "--keys", file("heir"), "--json"]),
      "edso.deed/1": await sign(
        "regulator",
        "successor",
        toHex(keyOf("deputy")),
        "--keys",
        keys("regulator"),
        "--json",
      ),
      "edso.roster-change/1": await admin("grid-admin", "revoke", "dep2", "--json"),
      "edso.admin-transaction/1": await admin(
        "grid-admin",
        "issue",
        "--to",
        "dep1",
        "--amount",
        "5",
        "--json",
      ),
    };
    for (const [name, run] of Object.entries(runs)) assert.is(run.json().schema, name);
  }));

test.run();
