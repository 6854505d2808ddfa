/** The inviter and the new home both know how far the home has got with joining. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { AdmissionView } from "../../../agent/api/joining.ts";
import { agentFindingsOf } from "../../../agent/app/doctor/checks/street.ts";
import { AdmissionWatch } from "../../../agent/app/founding/invitations/admissionWatch.ts";
import { progressOf } from "../../../agent/app/founding/invitations/joiningHomes.ts";
import { submitJoinRequest } from "../../../agent/app/founding/invitations/joinRequest.ts";
import { type JoinOptions, joinStreet } from "../../../agent/app/founding/invitations/joinStreet.ts";
import { readVisit } from "../../../agent/app/founding/invitations/ownAdmissionFiles.ts";
import { memberHousehold } from "../../../agent/app/founding/preconditions.ts";
import { statusText } from "../../../agent/cli/gateway/status.ts";
import { joiningText } from "../../../agent/cli/street/joining.ts";
import { motionHash } from "../../../agent/core/council/motion.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { failsWith } from "../../support/base/failure.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { ChainBuilder, signTransaction } from "../../support/ledger/chainBuilder.ts";
import {
  type InvitingStreet,
  VALID_SECONDS,
  withInvitingStreet,
} from "../../support/streets/invitingStreet.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("the progress of joining");
const MINUTE_MS = 60_000;

async function joined(street: InvitingStreet): Promise<JoinOptions> {
  const home = await street.home("ben");
  await joinStreet(home, await street.invite("ben"));
  return home;
}

/** Starts the home, lets it check `checks` times at three minutes' distance, and returns what it then shows. */
async function shownBy(street: InvitingStreet, home: JoinOptions, checks = 1, hasLedger = false) {
  const { street: context, household } = await memberHousehold(home.gateway);
  const ledger = hasLedger ? street : { next: context, state: new ChainBuilder(context).state };
  let runningMs = 0;
  const clock = { nowMs: () => home.clock.nowMs(), monotonicMs: () => runningMs, after: () => () => {} };
  const self = enrolledMember(household.enrolment.body);
  const watch = new AdmissionWatch({ ...home, clock, context, self, logger: eventLog(), onRenew: () => {} });
  await watch.open();
  for (; runningMs < checks * 3 * MINUTE_MS; runningMs += 3 * MINUTE_MS) {
    watch.start(ledger);
    await watch.settled();
  }
  return watch.view(ledger);
}

function later(home: JoinOptions, nowMs: number): JoinOptions {
  return { ...home, clock: { after: () => () => {}, nowMs: () => nowMs as never } };
}

function displace(street: InvitingStreet): Promise<void> {
  const change = { kind: "reinstate", member: street.next.roster.members[0]!.id } as const;
  return street.commit(
    signTransaction(street.next, { signer: GRID_ADMIN, sequence: 1, content: { kind: "roster", change } }),
  );
}

async function listed(street: InvitingStreet): Promise<string> {
  return joiningText({ schema: "edso.joining/1", homes: await street.joining() });
}

test("both sides state the start of the home's first interval", () =>
  withInvitingStreet(async (street) => {
    await street.invite("ben");
    assert.match(await listed(street), /^ben: invited until .*\n$/);
    const home = await joined(street);
    const { firstInterval, intervalMs } = street.next.genesis;
    const accepted = {
      state: "accepted",
      at: new Date((firstInterval + 2) * intervalMs).toISOString(),
      code: null,
    };
    for (let block = 0; block < 2; block += 1) {
      assert.equal(await street.joining(), [{ name: "ben", ...accepted, change: null }]);
      assert.equal(await shownBy(street, home), accepted);
      await street.commit();
    }
    assert.is(await listed(street), "ben: active\n");
    assert.equal(await shownBy(street, home), accepted);
    assert.is(await shownBy(street, home, 1, true), null);
    assert.is(await readVisit(home.gateway.dataDirectory), null);
    await failsWith(async () => joinStreet(home, await street.invite("carl")), "FOUNDING_IN_STREET");
  }));

test("a home that moves out is at no time listed as one whose joining has failed", () =>
  withInvitingStreet(async (street) => {
    await joined(street);
    for (let block = 0; block < 2; block += 1) await street.commit();
    const member = street.next.roster.members.find(({ name }) => name === "ben")!.id;
    const content = { kind: "roster", change: { kind: "revoke", member } } as const;
    await street.commit(signTransaction(street.next, { signer: GRID_ADMIN, sequence: 2, content }));
    const states = new Set<string | undefined>();
    for (let block = 0; block < 5; block += 1) {
      states.add((await street.joining())[0]?.state);
      await street.commit();
    }
    assert.equal([...states], ["active", undefined]);
  }));

test("a displaced admission fails on both sides, also after restarts, until it is signed again", () =>
  withInvitingStreet(async (street) => {
    const home = await joined(street);
    await displace(street);
    await street.restart();
    const { id, signed } = street.changes.accepted()[0]!;
    assert.match(
      await listed(street),
      new RegExp(`^ben: failed\n.*CHANGE_DISPLACED.*\n.*edso changes sign ${id}`),
    );
    const failed = { state: "failed", at: null, code: "CHANGE_DISPLACED" };
    assert.equal(await shownBy(street, home), failed);
    assert.equal(await shownBy(street, { ...home, callInviter: async () => "unreachable" }, 9), failed);
    const member = enrolledMember((await memberHousehold(home.gateway)).household.enrolment.body);
    assert.is(progressOf(street, [], member).code, "ADMISSION_LOST");
    await street.changes.submit(
      [{ signed: signTransaction(street.next, { ...signed.transaction, sequence: 2 }) }],
      { replaces: [id] },
    );
    assert.is((await shownBy(street, home))?.state, "accepted");
  }));

test("a running home takes a new invitation from the web UI, but none into another street", () =>
  withInvitingStreet(async (street) => {
    const home = await joined(street);
    await displace(street);
    await shownBy(street, home);
    await withInvitingStreet(async (other) => {
      const { callInviter } = await other.home("ben");
      await failsWith(
        async () => joinStreet({ ...home, callInviter }, await other.invite("ben")),
        "FOUNDING_IN_STREET",
      );
    });
    const code = await street.invite("ben");
    assert.match(await listed(street), /^ben: invited/);
    const after = (_: number, poll: () => void) => {
      void shownBy(street, home).then(poll);
      return () => {};
    };
    await submitJoinRequest(home.gateway.dataDirectory, code, [], false, { after });
    assert.is((await shownBy(street, home))?.state, "accepted");
    await street.commit();
    await street.commit();
    assert.is(await listed(street), "ben: active\n");
  }));

test("a home learns that the households have voted against it", () =>
  withInvitingStreet(
    async (street) => {
      const home = await joined(street);
      await street.commit();
      assert.is(
        (await shownBy(street, later(home, street.clock.nowMs() + 3_000 * MINUTE_MS)))?.state,
        "voting",
      );
      const motion = motionHash(street.state.council!.open[0]!.motion);
      const content = { kind: "council", act: { kind: "vote", number: 1, motion, isYes: false } } as const;
      await street.commit(
        signTransaction(street.next, { signer: street.next.roster.members[0]!.id, sequence: 1, content }),
      );
      assert.equal(await shownBy(street, home), {
        state: "failed",
        at: null,
        code: "ADMISSION_NOT_APPROVED",
      });
      assert.match(await listed(street), "edso street invite ben");
    },
    undefined,
    [2, 3],
  ));

test("an inviter that stays unreachable is a fault, and one that gives no response is not", () =>
  withInvitingStreet(async (street) => {
    const home = await joined(street);
    const stateAfter = async (checks: number, result: "unreachable" | "turned-away") =>
      (await shownBy(street, { ...home, callInviter: async () => result }, checks))?.state;
    assert.is(await stateAfter(4, "unreachable"), "accepted");
    assert.is(await stateAfter(5, "unreachable"), "unreachable");
    assert.is(await stateAfter(9, "turned-away"), "accepted");
  }));

test("in a street without blocks, an admission becomes late although its estimate moves on", () =>
  withInvitingStreet(async (street) => {
    const home = await joined(street);
    const firstMs = Date.parse((await shownBy(street, home))?.at ?? "");
    await street.stop();
    await street.clock.advance(firstMs - street.clock.nowMs());
    await street.restart();
    assert.is((await shownBy(street, later(home, firstMs + 59 * MINUTE_MS)))?.state, "accepted");
    const shown = await shownBy(street, later(home, firstMs + 61 * MINUTE_MS));
    assert.equal([shown?.state, Date.parse(shown?.at ?? "") > firstMs], ["late", true]);
    await street.invite("carl", { clock: later(home, firstMs - 2_000 * VALID_SECONDS).clock });
    assert.match(await listed(street), /carl: failed\n.*INVITATION_EXPIRED/);
  }));

test("the health of an accepted home has one entry, which is a warning only if something is wrong", async () => {
  let admission: AdmissionView = { state: "accepted", at: "2027-01-01T10:15:00.000Z", code: null };
  const moreModules = () => ({ admission: { view: () => admission } });
  const street = new MemoryStreet({ gateways: 2, newcomers: ["dep2"], moreModules });
  await street.start(["dep1"]);
  await street.pass(30, {});
  const { agent } = street.gateway("dep2");
  const text = statusText(await agent.status(), false);
  assert.match(text, /accepted\. It is active from about .*\d\d:\d\d/);
  assert.not.match(text, /quorum|offline|port 4001|enrolment/);
  assert.equal(
    agentFindingsOf(await agent.status()).map(({ state }) => state),
    ["ok"],
  );
  for (const [state, expected] of [
    ["accepted", "info NOT_ADMITTED"],
    ["voting", "info NOT_ADMITTED"],
    ["failed", "warning ADMISSION_FAILED"],
    ["late", "warning ADMISSION_LATE"],
    ["unreachable", "warning INVITER_UNREACHABLE"],
  ] as const) {
    admission = { ...admission, state };
    const { health } = await agent.status();
    assert.equal(
      health?.faults.map(({ severity, code }) => `${severity} ${code}`),
      [expected],
    );
  }
  await street.stop();
});

test.run();
