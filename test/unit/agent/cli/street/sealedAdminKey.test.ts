/** Files that are given as a GridAdmin's key. */

import { createHash } from "node:crypto";
import { suite } from "uvu";
import { openAdminKey } from "../../../../../agent/app/admin/sealedAdminKey.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const test = suite("sealed admin key");

test("distinguishes an unrelated file, a truncated one and one of a later format", async () => {
  const later = Buffer.from("edso-backup\n\u0004");
  const whole = Buffer.concat([later, createHash("sha256").update(later).digest()]);
  await failsWith(() => openAdminKey(Buffer.from("a letter"), "any"), "ADMIN_KEY_FOREIGN");
  await failsWith(() => openAdminKey(whole.subarray(0, -1), "any"), "ADMIN_KEY_DAMAGED");
  await failsWith(() => openAdminKey(whole, "any"), "ADMIN_KEY_NEWER");
});

test.run();
