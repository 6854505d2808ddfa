import { suite } from "uvu";
import * as assert from "uvu/assert";
import { sha256Of } from "../../../agent/core/hash.ts";
import * as core from "../../../agent/core/signature.ts";
import { publicKeyOf, signMessage } from "../../support/ledger/fixtureSignatures.ts";

const test = suite("the signatures of fixtures");

test("keys and signatures are the same bytes as those of the core", () => {
  for (let seed = 0; seed < 20; seed++) {
    const secret = sha256Of(Uint8Array.of(seed));
    const message = new Uint8Array(seed).fill(seed);
    assert.equal(publicKeyOf(secret), core.publicKeyOf(secret));
    assert.equal(signMessage(secret, message), core.signMessage(secret, message));
  }
});

test.run();
