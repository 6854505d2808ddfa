/** Tests invitations after a successor has taken over, and after a recovery. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readInvitations } from "../../../agent/app/founding/invitations/invitationFiles.ts";
import { joinStreet } from "../../../agent/app/founding/invitations/joinStreet.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { readStreets } from "../../../agent/cli/gateway/relayedStreets.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { recoverySignBytes } from "../../../agent/core/membership/epoch.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { encodeGenesisFile } from "../../../agent/core/membership/genesisFile.ts";
import { isPassOf } from "../../../agent/core/membership/pass.ts";
import { readGenesis } from "../../../agent/core/membership/readGenesis.ts";
import { NO_DELTA } from "../../../agent/core/membership/rosterDelta.ts";
import { verifySignature } from "../../../agent/core/signature.ts";
import { height } from "../../../agent/core/units.ts";
import { failsWith } from "../../support/base/failure.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { byAdmin, successionOf } from "../../support/ledger/governedChain.ts";
import { ADMIN, type InvitingStreet, withInvitingStreet } from "../../support/streets/invitingStreet.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";

const test = suite("later invitations");
const AS_SUCCESSOR = { openAdminSecret: async () => Uint8Array.from(secretKeyOf("next")) };

async function takeOver(street: InvitingStreet) {
  for (const [sequence, by] of [
    [1, "grid-admin"],
    [2, "next"],
  ] as const)
    await street.commit(
      byAdmin(street.next, sequence, successionOf(street.next, sequence, "grid-admin", by, "next"), by),
    );
}

/**
 * Checks that the home becomes a member, and that a relay with the inviter's genesis file accepts both of its passes.
 */
async function joins(street: InvitingStreet, code: string): Promise<void> {
  await joinStreet(await street.home("bert"), code);
  for (let block = 0; block < 3; block++) await street.commit();
  assert.is(street.next.roster.members.length, 2);
  const { dataDirectory, verify } = street.gateway;
  const [relayed] = await readStreets([genesisPath(dataDirectory)], {}, verify);
  const [kept] = await readInvitations(dataDirectory);
  for (const pass of [kept?.pass, kept?.admission?.pass])
    assert.ok(pass && relayed && isPassOf(pass, relayed, verify));
}

function recovered(encoded: Uint8Array): Uint8Array {
  const read = readGenesis(encoded, verifySignature);
  if (read.kind !== "accept") throw new Error(read.code);
  const recovery = {
    epoch: 1,
    previous: chainIdOf(read.value.body),
    head: { height: height(0), hash: ZERO_HASH, stateRoot: ZERO_HASH },
    prepared: null,
    roster: NO_DELTA,
    reporters: [],
    lost: [],
    isProven: false,
  };
  const signature = signMessage(ADMIN.ledger, recoverySignBytes(recovery));
  return encodeGenesisFile({ genesis: read.value, recoveries: [{ recovery, signature }], adopted: null });
}

test("a successor invites once it has taken over", () =>
  withInvitingStreet(async (street) => {
    await failsWith(() => street.invite("bert", AS_SUCCESSOR), "FOUNDING_KEY_OTHER");
    await takeOver(street);
    await joins(street, await street.invite("bert", AS_SUCCESSOR));
  }));

test("the former key can no longer invite, and its open invitations are void", () =>
  withInvitingStreet(async (street) => {
    const code = await street.invite("bert");
    const bert = await street.home("bert");
    await takeOver(street);
    await failsWith(() => street.invite("cora"), "FOUNDING_KEY_FORMER");
    const { detail } = await failsWith(() => joinStreet(bert, code), "INVITATION_REFUSED");
    assert.match(String(detail.fact), "ADMIN_KEY_FORMER");
  }));

test("a home does not trust a key that no GridAdmin has named", () =>
  withInvitingStreet(async (street) => {
    const gridAdminLine = async () => [successionOf(street.next, 1, "grid-admin", "thief", "next").deed];
    const code = await street.invite("bert", { ...AS_SUCCESSOR, gridAdminLine });
    await failsWith(async () => joinStreet(await street.home("bert"), code), "INVITATION_ANSWER");
  }));

test("a recovered street invites", () =>
  withInvitingStreet(async (street) => joins(street, await street.invite("bert")), recovered));

test.run();
