/** Files that are given as a GridAdmin's key. */

import { createHash } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openAdminKey, sealAdminKey } from "../../../../../agent/app/admin/sealedAdminKey.ts";
import { seal } from "../../../../../agent/app/backup/sealedFile.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { CHEAP_SCRYPT } from "../../../../support/fakes/cheapScrypt.ts";

const test = suite("sealed admin key");

test("distinguishes an unrelated file, a truncated one and one of a later format", async () => {
  const later = Buffer.from("edso-backup\n\u0005");
  const whole = Buffer.concat([later, createHash("sha256").update(later).digest()]);
  await failsWith(() => openAdminKey(Buffer.from("a letter"), "any"), "ADMIN_KEY_FOREIGN");
  await failsWith(() => openAdminKey(whole.subarray(0, -1), "any"), "ADMIN_KEY_DAMAGED");
  await failsWith(() => openAdminKey(whole, "any"), "ADMIN_KEY_NEWER");
});

const PASSPHRASE = "maple river lantern orbit seven";
const SECRETS = {
  ledger: new Uint8Array(32).fill(1),
  transport: new Uint8Array(32).fill(2),
  records: new Uint8Array(32).fill(3),
};

test("opens only with its passphrase, which must not be weak", async () => {
  const sealed = await sealAdminKey(SECRETS, PASSPHRASE, CHEAP_SCRYPT);
  assert.equal(await openAdminKey(sealed, PASSPHRASE), SECRETS);
  await failsWith(() => openAdminKey(sealed, "another"), "ADMIN_KEY_PASSPHRASE");
  await failsWith(() => sealAdminKey(SECRETS, "short", CHEAP_SCRYPT), "BACKUP_PASSPHRASE_WEAK");
});

test("is not confused with a backup that has the same passphrase", async () => {
  const backup = await seal(Uint8Array.of(1), PASSPHRASE, CHEAP_SCRYPT);
  await failsWith(() => openAdminKey(backup, PASSPHRASE), "ADMIN_KEY_FOREIGN");
});

test.run();
