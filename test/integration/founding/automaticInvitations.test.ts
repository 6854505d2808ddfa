/** Tests invitations that use automatic connections: their routes, the household's agreement, and when the inviter listens. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { invitationFileNames } from "../../../agent/app/founding/invitations/invitationFiles.ts";
import { runJoinRequest, submitJoinRequest } from "../../../agent/app/founding/invitations/joinRequest.ts";
import {
  invitationOf,
  type JoinOptions,
  joinStreet,
} from "../../../agent/app/founding/invitations/joinStreet.ts";
import { readVisit } from "../../../agent/app/founding/invitations/ownAdmissionFiles.ts";
import { withdrawInvitation } from "../../../agent/app/founding/invitations/withdrawInvitation.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { AUTOMATIC_ROUTE } from "../../../agent/core/membership/invitationCode.ts";
import { failsWith } from "../../support/base/failure.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import {
  type InvitingStreet,
  VALID_SECONDS,
  withInvitingStreet,
} from "../../support/streets/invitingStreet.ts";

const test = suite("invitations with automatic connections");
const AUTOMATIC = { isAutomatic: () => true };
const NO_ADDRESS = { ...AUTOMATIC, relays: () => [] };
const RELAY_ROUTE = "/dns4/relay.example.org/tcp/4001";
const OWN_ROUTE = "/ip4/44.128.1.2/tcp/4001";

/** Returns the number of secrets under which the inviter listens after its next check. */
async function listening(street: InvitingStreet): Promise<number> {
  await street.joining();
  return street.listening.length;
}

/** Returns the home with a list of the routes that it has dialled. */
function watched(home: JoinOptions) {
  const dialled: string[] = [];
  const callInviter: JoinOptions["callInviter"] = (plan) => {
    dialled.push(plan.address);
    return home.callInviter(plan);
  };
  return { ...home, callInviter, dialled };
}

test("a home dials nothing until its household agrees, and then joins without an address", () =>
  withInvitingStreet(async (street) => {
    const code = await street.invite("bert", NO_ADDRESS);
    const bert = watched(await street.home("bert"));
    await failsWith(() => joinStreet(bert, code), "INVITATION_AUTOMATIC");
    assert.equal([bert.dialled, bert.isAutomatic()], [[], false]);

    assert.is((await joinStreet(bert, code, [], false, true)).through, "automatic");
    assert.equal([bert.dialled, bert.isAutomatic()], [[AUTOMATIC_ROUTE], true]);
  }));

test("the agreement in the wizard reaches the service that joins", () =>
  withInvitingStreet(async (street) => {
    const code = await street.invite("bert", NO_ADDRESS);
    const bert = await street.home("bert");
    const after = (_: number, then: () => void) => {
      const join = (typed: string, addresses: readonly string[], isAutomatic: boolean) =>
        joinStreet(bert, typed, addresses, false, isAutomatic);
      void runJoinRequest(bert.gateway, join).then(then, then);
      return () => {};
    };
    const submit = (isAutomatic: boolean) =>
      submitJoinRequest(bert.gateway.dataDirectory, code, [], isAutomatic, { after });

    await failsWith(() => submit(false), "INVITATION_AUTOMATIC");
    await submit(true);
    assert.ok(bert.isAutomatic());
  }));

test("a household that declines joins at an address of the code, and stores no automatic route", () =>
  withInvitingStreet(async (street) => {
    const bert = watched(await street.home("bert"));
    await joinStreet(bert, await street.invite("bert", AUTOMATIC));

    assert.equal([bert.dialled, bert.isAutomatic()], [[RELAY_ROUTE], false]);
    assert.equal((await readVisit(bert.gateway.dataDirectory))?.routes, [RELAY_ROUTE]);
  }));

test("automatic connections come last, leave room for a relay, and give way to an entered address", () =>
  withInvitingStreet(async (street) => {
    const openedPort = async () =>
      ({ externalHost: "44.128.1.2", externalPort: 4001, ipv6Host: "2a02::1", ownPort: 4001 }) as never;
    const named = await street.invite("bert", NO_ADDRESS, undefined, [OWN_ROUTE]);
    assert.equal([invitationOf(named).routes, await listening(street)], [[OWN_ROUTE], 0]);

    const known = await street.invite("cora", { ...AUTOMATIC, openedPort });
    assert.equal(invitationOf(known).routes, [OWN_ROUTE, RELAY_ROUTE, AUTOMATIC_ROUTE]);
  }));

test("the inviter listens, also after a restart, and calls a used invitation used until it expires", () =>
  withInvitingStreet(async (street) => {
    const code = await street.invite("bert", NO_ADDRESS);
    await street.restart();
    await joinStreet(await street.home("bert"), code, [], false, true);
    assert.is(await listening(street), 1);

    const other = await street.home("bert");
    await failsWith(() => joinStreet(other, code, [], false, true), "INVITATION_USED");
    while (street.next.roster.members.length === 1) await street.commit();
    await failsWith(() => joinStreet(other, code, [], false, true), "INVITATION_USED");

    street.clock.stepWall(VALID_SECONDS * 1000);
    assert.is(await listening(street), 0);
  }));

test("a replaced, withdrawn or expired invitation is called that, changes no setting and leaves no file", () =>
  withInvitingStreet(async (street) => {
    const bert = await street.home("bert");
    const join = (code: string) => () => joinStreet(bert, code, [], false, true);
    const replaced = await street.invite("bert", NO_ADDRESS);
    const withdrawn = await street.invite("bert", NO_ADDRESS);
    await failsWith(join(replaced), "INVITATION_REPLACED");
    await withdrawInvitation(street.gateway.dataDirectory, "bert");
    await failsWith(join(withdrawn), "INVITATION_REPLACED");
    const cora = await street.home("cora");
    await failsWith(() => joinStreet(cora, withdrawn, [], false, true), "INVITATION_REPLACED");

    const expired = await street.invite("bert", NO_ADDRESS);
    street.clock.stepWall(VALID_SECONDS * 1000);
    await failsWith(join(expired), "INVITATION_EXPIRED");
    assert.equal([await listening(street), bert.isAutomatic()], [0, false]);

    street.clock.stepWall(86_400_000);
    await street.restart();
    assert.equal(await invitationFileNames(street.gateway.dataDirectory), []);
  }));

test("a home that has moved out again no longer finds its inviter", () =>
  withInvitingStreet(async (street) => {
    await joinStreet(await street.home("bert"), await street.invite("bert", NO_ADDRESS), [], false, true);
    while (street.next.roster.members.length === 1) await street.commit();
    assert.is(await listening(street), 1);

    const member = street.next.roster.members.find(({ name }) => name === "bert")!.id;
    const content = { kind: "roster", change: { kind: "revoke", member } } as const;
    await street.commit(signTransaction(street.next, { signer: GRID_ADMIN, sequence: 2, content }));
    assert.is(await listening(street), 0);
  }));

test("an inviter that does not listen is not found", () =>
  withInvitingStreet(async (street) => {
    const code = await street.invite("bert", NO_ADDRESS);
    const bert = { ...(await street.home("bert")), callInviter: async () => "unreachable" as const };
    await failsWith(() => joinStreet(bert, code, [], false, true), "INVITATION_NOT_FOUND");
  }));

test.run();
