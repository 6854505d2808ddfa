/**
 * Derives the members and voters of each height from the transactions in the blocks, independently of the production
 * code.
 */

import type { SettledTransaction } from "../../../agent/core/ledger/settlement/settledTransaction.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import { type EnrolmentBody, enrolmentSignBytes } from "../../../agent/core/membership/enrolment.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import type { Verify } from "../../../agent/core/signature.ts";
import { AbsenceBook } from "./absenceBook.ts";
import { expectedQuorum } from "./expectedQuorum.ts";
import { NEWEST } from "./rules/rulesPlan.ts";

/** A member with its enrolment. */
export type ExpectedMember = EnrolmentBody & { readonly id: MemberId; readonly isVoter: boolean };

/** The roster from one height on. */
export type ExpectedRoster = {
  readonly from: number;
  /** The members, sorted by id. */
  readonly members: ReadonlyMap<string, ExpectedMember>;
  /** The voters, sorted by id. */
  readonly voters: readonly ExpectedMember[];
  readonly quorum: number;
  /** The number of Byzantine voters. */
  readonly liars: number;
  /** A household whose key changes at this height. */
  readonly succession: { readonly from: MemberId; readonly to: MemberId } | null;
};

/**
 * The number of blocks after which a change takes effect.
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */
const ACTIVE_AFTER = 2;
/**
 * The number of voters that must remain after a suspension.
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */
const FEWEST_VOTERS = 4;

/** Tracks the roster of one epoch. */
export class RosterBook {
  /** The numbers of changes with and without effect. */
  readonly counts = { changes: 0, withoutEffect: 0, suspensions: 0 };
  /** Tracks the absent voters. */
  readonly absences = new AbsenceBook();
  readonly #verify: Verify;
  readonly #liars: ReadonlySet<string>;
  readonly #rosters: ExpectedRoster[];
  readonly #gone = new Set<string>();
  readonly #mayAskForVote = new Set<string>();

  constructor(genesis: Pick<GenesisBody, "members">, liars: ReadonlySet<string>, verify: Verify) {
    this.#liars = liars;
    this.#verify = verify;
    const members = genesis.members.map(({ body }) => memberOf(body, true));
    this.#rosters = [this.#rosterOf(0, members, null)];
  }

  /** Returns the roster of a height that is at most two above the last recorded block. */
  at(height: number): ExpectedRoster {
    return this.#rosters.findLast(({ from }) => from <= height)!;
  }

  /** The roster after all changes so far. */
  get newest(): ExpectedRoster {
    return this.#rosters.at(-1)!;
  }

  /** Returns the enrolment of a current or former member. */
  enrolled(member: string): ExpectedMember | undefined {
    return this.#rosters.findLast(({ members }) => members.has(member))?.members.get(member);
  }

  /**
   * Returns the tracker of an epoch that continues from `base` without the `lost` members. All pending changes take
   * effect with its first block.
   */
  recovered(base: number, lost: readonly string[]): RosterBook {
    const book = new RosterBook({ members: [] }, this.#liars, this.#verify);
    const left = [...this.newest.members.values()].filter(({ id }) => !lost.includes(id));
    const before = this.#rosters.filter(({ from }) => from <= base);
    book.#rosters.splice(0, 1, ...before, this.#rosterOf(base + 1, left, null));
    for (const member of [...this.#gone, ...lost]) book.#gone.add(member);
    for (const member of this.#mayAskForVote) book.#mayAskForVote.add(member);
    return book;
  }

  /** Applies a block's transactions in order, and lists those whose effect is wrong. */
  enter(height: number, transactions: readonly SettledTransaction[], edition = NEWEST): readonly string[] {
    return transactions.flatMap(({ signed, refusal }) => {
      const { signer, content } = signed.transaction;
      const isDue =
        content.kind === "roster" &&
        editionFor(content.change) <= edition &&
        this.#isDue(height, signer, content.change, edition);
      if (signer !== GRID_ADMIN) this.absences.heard(signer);
      if (content.kind !== "roster") return [];
      if (isDue) this.make(height, content.change, edition);
      this.counts[isDue ? "changes" : "withoutEffect"] += 1;
      return isDue === (refusal === null)
        ? []
        : [`${content.change.kind} by ${signer}: ${refusal ?? "taken"}`];
    });
  }

  /**
   * Only a joint admission may follow a pending change, only the GridAdmin decides on membership, and a member that has
   * left never returns.
   */
  #isDue(height: number, signer: string, change: RosterChange, edition: number): boolean {
    if (this.newest.from > height && !isJoint(change, edition)) return false;
    return this.allows(height, signer, change, edition);
  }

  /** Returns true if the roster of this height would accept the change when no other change is pending. */
  allows(height: number, signer: string, change: RosterChange, edition: number): boolean {
    const roster = isJoint(change, edition) ? this.newest : this.at(height);
    const isAdmin = signer === GRID_ADMIN;
    if (change.kind === "admit") return isAdmin && this.#fits(roster, change.enrolment, null);
    // Valid lists of metering points are covered by the site simulator.
    if (change.kind === "points") return false;
    const member = roster.members.get(change.member);
    if (member === undefined) return false;
    switch (change.kind) {
      case "rekey":
        return isAdmin && this.#fits(roster, change.enrolment, change.member);
      case "revoke":
        return isAdmin && !(member.isVoter && roster.voters.length === 1);
      case "suspend":
        return (
          roster.members.get(signer)?.isVoter === true &&
          member.isVoter &&
          roster.voters.length > FEWEST_VOTERS &&
          this.absences.isAway(member.id)
        );
      case "reinstate":
        return !member.isVoter && (isAdmin || (signer === member.id && this.#mayAskForVote.has(signer)));
      default:
        return change satisfies never;
    }
  }

  #fits(
    roster: ExpectedRoster,
    { body, signature }: { readonly body: EnrolmentBody; readonly signature: Uint8Array },
    replaces: string | null,
  ): boolean {
    const id = memberIdOf(body.publicKey);
    const others = [...roster.members.values()].filter((other) => other.id !== replaces);
    const isTaken = (of: (body: EnrolmentBody) => readonly string[]) =>
      others.some((other) => of(other).some((claim) => of(body).includes(claim)));
    return (
      !this.#gone.has(id) &&
      id !== replaces &&
      !isTaken(({ name, peerId, meters }) => [name, peerId, ...meters.map(({ serial }) => serial)]) &&
      !isTaken(({ publicKey, recordsKey }) => [String(publicKey), String(recordsKey)]) &&
      this.#verify(body.publicKey, enrolmentSignBytes(body), signature)
    );
  }

  /** Records a change that the block at this height has made. */
  make(height: number, change: RosterChange, edition: number): void {
    const members = new Map(this.newest.members);
    const before = "member" in change ? members.get(change.member) : undefined;
    if (change.kind === "revoke" || change.kind === "rekey") {
      members.delete(change.member);
      this.#gone.add(change.member);
    }
    if ((change.kind === "reinstate" || change.kind === "suspend") && before !== undefined) {
      const isVoter = change.kind === "reinstate";
      members.set(before.id, { ...before, isVoter });
      this.#mayAskForVote[isVoter ? "delete" : "add"](before.id);
      if (!isVoter) this.counts.suspensions += 1;
    }
    if (change.kind === "admit" || change.kind === "rekey") {
      const isVoter = change.kind === "admit" ? change.isVoter : before!.isVoter;
      const added = memberOf(change.enrolment.body, isVoter && !isJoint(change, edition));
      if (isVoter && !added.isVoter) this.#mayAskForVote.add(added.id);
      members.set(added.id, added);
      if (before !== undefined && this.#mayAskForVote.has(before.id)) this.#mayAskForVote.add(added.id);
    }
    const succession =
      change.kind === "rekey"
        ? { from: change.member, to: memberIdOf(change.enrolment.body.publicKey) }
        : this.newest.from === height + ACTIVE_AFTER
          ? this.newest.succession
          : null;
    this.#rosters.push(this.#rosterOf(height + ACTIVE_AFTER, [...members.values()], succession));
  }

  #rosterOf(
    from: number,
    unordered: readonly ExpectedMember[],
    succession: ExpectedRoster["succession"],
  ): ExpectedRoster {
    const inOrder = [...unordered].sort((left, right) => (left.id < right.id ? -1 : 1));
    const voters = inOrder.filter(({ isVoter }) => isVoter);
    return {
      from,
      members: new Map(inOrder.map((member) => [member.id, member])),
      voters,
      quorum: expectedQuorum(voters.length),
      liars: voters.filter(({ id }) => this.#liars.has(id)).length,
      succession,
    };
  }
}

/** From protocol version 6, an admission waits for no other change and gives no vote yet. */
export function isJoint({ kind }: RosterChange, edition: number): boolean {
  return kind === "admit" && edition >= 6;
}

/** Several meters with one role need protocol version 3. */
function editionFor(change: RosterChange): number {
  const roles = "enrolment" in change ? change.enrolment.body.meters.map(({ role }) => role) : [];
  return new Set(roles).size < roles.length ? 3 : 1;
}

function memberOf(body: EnrolmentBody, isVoter: boolean): ExpectedMember {
  return { ...body, id: memberIdOf(body.publicKey), isVoter };
}
