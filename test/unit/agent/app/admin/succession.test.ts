/** Which roles go along when a spare key replaces the admin key. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { stepsOf } from "../../../../../agent/app/admin/succession.ts";

const [spare, admin] = [1, 2].map((byte) => ({ publicKey: Uint8Array.of(byte) }));

/** Returns the roles that the new admin key takes over. */
function rolesTakenOver(regulator) {
  return stepsOf({ gridAdmin: { key: "00", successor: "01" }, regulator }, [spare, admin], Uint8Array.of(3))
    .filter(({ step, signer }) => step === "take-over" && signer === admin)
    .map(({ authority }) => authority);
}

test("the new admin key becomes the Regulator's only if the spare key is named for that role, or has it", () => {
  assert.equal(rolesTakenOver({ key: "00", successor: "01" }), ["grid-admin", "regulator"]);
  assert.equal(rolesTakenOver({ key: "01", successor: null }), ["grid-admin", "regulator"]);
  assert.equal(rolesTakenOver({ key: "09", successor: null }), ["grid-admin"]);
});

test.run();
