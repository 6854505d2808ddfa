/** A street whose accounts a member has claimed with its own IBAN, and the administrator's web UI in that street. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { encode } from "../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import type { BilledStreet } from "../accounts/billedStreet.ts";
import { type Desk, withTreasurers } from "../accounts/treasurers.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { enrolmentOf, secretKeyOf } from "../streets/memoryStreet.ts";
import { keysWith, withGatewayPage } from "./recoveryWorld.ts";

export const FALSE_IBAN = "NL91ABNA0417164300";

type FalseClaim = {
  readonly street: BilledStreet;
  readonly admin: Desk;
  readonly member: Desk;
  /** The address of the administrator's web UI. */
  readonly url: string;
  readonly keyFile: string;
  readonly passphrase: string;
};

export function withFalseTreasurer(use: (claim: FalseClaim) => Promise<void>): Promise<void> {
  return withTreasurers({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    await writeFile(join(member.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    await member.ok("street recipient 0002 --name Somebody");
    await street.nextBlock();
    await createKeys(join(admin.data, "keys"), keysWith(secretKeyOf("dep1")));
    await writeFile(join(admin.data, "enrolment.cbor"), encode(cborEnrolment(enrolmentOf("dep1"))));
    const keyFile = admin.newPath();
    const passphrase = "teapot violin harbour";
    await writeFile(
      keyFile,
      await sealAdminKey(keysWith(secretKeyOf("grid-admin")), passphrase, CHEAP_SCRYPT),
    );
    await withGatewayPage(admin.data, { nowMs: admin.nowMs }, ({ url }) =>
      use({ street, admin, member, url, keyFile, passphrase }),
    );
  });
}
