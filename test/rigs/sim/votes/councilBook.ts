/**
 * Counts proposals, member votes and stopped keys independently of the production code.
 * @source docs/reference/protocol/member-voting.md
 */
import { isDeepStrictEqual } from "node:util";
import type { Bylaws } from "../../../../agent/core/council/bylaws.ts";
import type { ProposalOutcome, StopState } from "../../../../agent/core/council/council.ts";
import { type CouncilAct, type Motion, motionHash } from "../../../../agent/core/council/motion.ts";
import type { Block } from "../../../../agent/core/ledger/blocks/block.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import type { Constitution } from "../../../../agent/core/membership/constitution.ts";
import type { Policy } from "../../../../agent/core/membership/policy.ts";
import type { Counts } from "../counts.ts";
import { highest } from "../integers.ts";
import { type ExpectedRoster, isJoint, type RosterBook } from "../rosterBook.ts";

export type CouncilBookModules = {
  /** Returns the roster tracker of the block that is being checked. */
  readonly roster: () => RosterBook;
  /** Returns the protocol version of that block. */
  readonly edition: () => number;
  /** Returns the Regulator's policy for an interval, or else its next one. */
  readonly boundsAt: (interval: number) => Policy | undefined;
  readonly counts: Counts;
  readonly say: (fault: string) => void;
};

type Ballot = { readonly motion: Motion; readonly votes: Map<string, boolean>; by: string; ends: number };

/** Checks the member voting of one run. */
export class CouncilBook {
  readonly bylaws: { readonly from: number; readonly decided: Partial<Bylaws> }[] = [];
  readonly critical = new Set<string>();
  readonly #modules: CouncilBookModules;
  readonly #open = new Map<number, Ballot>();
  readonly #stops = new Map<string, StopState>();
  #constitution: Constitution | undefined;
  #proposed = 0;
  #height = 0;
  /** The first interval after the block. */
  #now = 0;

  constructor(modules: CouncilBookModules, constitution: Constitution | undefined) {
    this.#modules = modules;
    this.#constitution = constitution;
  }

  isStopped(member: string): boolean {
    return this.#stops.has(member) && this.#stops.get(member) !== "undone";
  }

  begin({ header, body }: Block): void {
    [this.#height, this.#now] = [header.height, header.to + 1];
    const { members, succession } = this.#present;
    if (succession !== null && this.critical.has(succession.from)) this.critical.add(succession.to);
    for (const kept of [this.critical, this.#stops, ...[...this.#open.values()].map(({ votes }) => votes)])
      for (const member of kept.keys()) if (!members.has(member)) kept.delete(member);
    for (const { reading } of [
      ...body.late.map(({ signed }) => signed),
      ...body.intervals.flatMap(({ readings }) => readings),
    ])
      if (this.isStopped(reading.member)) this.#say(`a reading of the stopped ${reading.member}`);
  }

  /** Returns true if the transaction belongs to member voting, so that no other checker handles it. */
  takes({
    signed: {
      transaction: { signer, content },
    },
    refusal,
  }: SettledTransaction): boolean {
    const check = (isDue: boolean, taken: string | null) => {
      if (isDue ? refusal !== taken : refusal === null || refusal === taken)
        this.#say(`${content.kind} by ${signer}: ${refusal ?? "taken"}`);
      if (signer !== GRID_ADMIN) this.#modules.roster().absences.heard(signer);
      this.#modules.counts["words without effect"] += Number(!isDue);
      return true;
    };
    if (this.isStopped(signer) && !["present", "rejoin"].includes(content.kind)) return check(false, null);
    if (content.kind === "council") return check(this.#acts(signer, content.act), null);
    if (content.kind !== "roster" || signer !== GRID_ADMIN || this.#constitution === undefined) return false;
    return check(this.#proposes(signer, content), "PUT_TO_VOTE");
  }

  end({ body }: Block, { council }: LedgerState): void {
    for (const ballot of this.#open.values())
      if (
        this.#silenced > 0 &&
        this.#reviewed(ballot) === undefined &&
        yesOf(ballot) + this.#silenced >= this.#needed(ballot)
      )
        ballot.ends = Math.max(ballot.ends, this.#periodEnd);
    const decided: string[] = [];
    for (const [number, ballot] of this.#open) {
      const outcome = decided.length < 4 ? this.#outcome(ballot) : null;
      if (outcome === null) continue;
      if (outcome === "carried") this.#enact(ballot.motion);
      const unconfirmed = this.#reviewed(ballot);
      if (unconfirmed !== undefined) this.#stop(unconfirmed, "undone");
      this.#open.delete(number);
      this.#modules.counts[`proposals ${outcome}`] += 1;
      decided.push(`${number} ${outcome}`);
    }
    const { voters } = this.#present;
    const seated = voters.find(({ id }) => this.isStopped(id));
    if (seated && voters.length > 4 && !this.#isChanging)
      this.#modules
        .roster()
        .make(this.#height, { kind: "suspend", member: seated.id }, this.#modules.edition());
    const right = [
      decided,
      [...this.critical].sort(),
      [...this.#stops].sort(),
      [...this.#open].map(([number, one]) => [number, one.ends, yesOf(one)]),
    ];
    const claimed = [
      body.decisions?.map(({ number, outcome }) => `${number} ${outcome}`),
      council?.critical.toSorted(),
      council?.stops.toSorted(),
      council?.open.map(({ number, ends, yes }) => [number, ends, yes.length]),
    ];
    if (claimed.join("; ") !== right.join("; ")) this.#say(`${claimed.join("; ")}, not ${right.join("; ")}`);
  }

  get #present(): ExpectedRoster {
    return this.#modules.roster().at(this.#height);
  }

  get #isChanging(): boolean {
    return this.#modules.roster().newest.from > this.#height;
  }

  get #households(): readonly string[] {
    return [...this.#present.members.keys()].filter((id) => this.#stops.get(id) !== "confirmed");
  }

  get #silenced(): number {
    return [...this.#stops.values()].filter((stop) => stop === "provisional").length;
  }

  get #periodEnd(): number {
    return this.#now + this.#constitution!.period;
  }

  #acts(signer: string, act: CouncilAct): boolean {
    if (act.kind === "constitute") {
      const isDue = signer === GRID_ADMIN && this.#constitution === undefined;
      if (isDue) this.#constitution = act.constitution;
      return isDue;
    }
    if (act.kind === "propose") return this.#constitution !== undefined && this.#proposes(signer, act.motion);
    const ballot = this.#open.get(act.number);
    if (
      ballot === undefined ||
      ballot.votes.has(signer) ||
      signer === GRID_ADMIN ||
      motionHash(ballot.motion) !== act.motion
    )
      return false;
    ballot.votes.set(signer, act.isYes);
    return true;
  }

  #proposes(by: string, motion: Motion): boolean {
    if (!this.#isPossible(motion)) return false;
    const all = [...this.#open.values()];
    const same = all.find((one) => isDeepStrictEqual(one.motion, motion));
    const own = all.filter((one) => one.by === by).length;
    const isAdmin = by === GRID_ADMIN;
    if (isAdmin && motion.kind === "stop") {
      const isTooMany = this.#silenced > 0 && 3 * (this.#silenced + 1) >= this.#households.length;
      if (this.#stops.has(motion.member) || isTooMany) return false;
      this.#stop(motion.member, "provisional");
    } else if (
      same !== undefined ||
      (isAdmin ? motion.kind !== "roster" || own >= 16 : own >= 4 || (own > 0 && all.length >= 32))
    )
      return false;
    const opened = { by, ends: this.#periodEnd };
    if (same !== undefined) Object.assign(same, opened);
    else this.#open.set(++this.#proposed, { ...opened, motion, votes: new Map(isAdmin ? [] : [[by, true]]) });
    return true;
  }

  #isPossible(motion: Motion): boolean {
    const { members } = this.#present;
    const { newest } = this.#modules.roster();
    const pending = [this.#modules.roster().at(this.#height + 1), newest];
    const member = memberIn(motion) ?? "";
    if (member !== "" && !members.has(member)) return false;
    const isAnybodyLeft = this.#households.some(
      (id) =>
        id !== member &&
        (newest.members.has(id) || pending.some(({ succession }) => succession?.from === id)),
    );
    switch (motion.kind) {
      case "bylaws": {
        const policy = this.#modules.boundsAt(this.#now + 2);
        const before: Readonly<Record<string, unknown>> = this.bylaws.at(-1)?.decided ?? {};
        if (
          policy === undefined ||
          Object.entries(motion.changes).every(([name, value]) => (before[name] ?? null) === value)
        )
          return false;
        const price = motion.changes.price ?? policy.floor;
        return (
          policy.floor <= price &&
          price <= policy.cap &&
          (motion.changes.fee ?? 0n) <= highest(policy.cap, policy.fee)
        );
      }
      case "roster":
        if (
          motion.change.kind === "revoke"
            ? !isAnybodyLeft
            : motion.change.kind === "reinstate" && this.isStopped(member)
        )
          return false;
        return this.#modules
          .roster()
          .allows(this.#height, GRID_ADMIN, motion.change, this.#modules.edition());
      case "critical":
        return (
          !this.critical.has(member) &&
          (this.critical.size === 0 ? members.size > 1 : 3 * (this.critical.size + 1) <= members.size)
        );
      case "ordinary":
        return this.critical.has(member);
      case "stop":
        return isAnybodyLeft && this.#stops.get(member) !== "confirmed";
      case "resume":
        return this.#stops.get(member) === "confirmed";
      case "share":
        return true;
      default:
        return motion satisfies never;
    }
  }

  #needed({ motion, by }: Ballot): number {
    const all = this.#households.length;
    const [part, whole] = this.#constitution!.share;
    const others = this.#households.filter((id) => id !== memberIn(motion)).length;
    const isEndOfKey = ["stop", "revoke", "rekey"].includes(
      motion.kind === "roster" ? motion.change.kind : motion.kind,
    );
    for (let yes = 1; ; yes += 1)
      if (
        (yes * whole >= all * part && 2 * yes > all) ||
        (isEndOfKey && yes === others && (yes > 1 || by === GRID_ADMIN))
      )
        return yes;
  }

  #outcome(ballot: Ballot): ProposalOutcome | null {
    const { motion } = ballot;
    const member = memberIn(motion);
    if (member !== undefined && !this.#present.members.has(member)) return "void";
    if (yesOf(ballot) >= this.#needed(ballot)) {
      if (motion.kind === "roster" && this.#isChanging && !isJoint(motion.change, this.#modules.edition()))
        return null;
      return this.#isPossible(motion) ? "carried" : "void";
    }
    const mayAgree = this.#households.filter(
      (id) => ballot.votes.get(id) !== false && id !== this.#reviewed(ballot),
    );
    if (mayAgree.length < this.#needed(ballot)) return "rejected";
    return this.#now < ballot.ends ? null : "lapsed";
  }

  #enact(motion: Motion): void {
    if (motion.kind === "bylaws")
      this.bylaws.push({
        from: this.#now + 2,
        decided: { ...this.bylaws.at(-1)?.decided, ...motion.changes },
      });
    if (motion.kind === "roster")
      this.#modules.roster().make(this.#height, motion.change, this.#modules.edition());
    if (motion.kind === "critical") this.critical.add(motion.member);
    if (motion.kind === "ordinary") this.critical.delete(motion.member);
    if (motion.kind === "stop") this.#stop(motion.member, "confirmed");
    if (motion.kind === "resume") this.#stop(motion.member, "undone");
    if (motion.kind === "share") this.#constitution = motion.constitution;
    this.#modules.counts["changes of the roster carried"] += Number(motion.kind === "roster");
  }

  #reviewed({ motion }: Ballot): string | undefined {
    return motion.kind === "stop" && this.#stops.get(motion.member) === "provisional"
      ? motion.member
      : undefined;
  }

  #stop(member: string, state: StopState): void {
    this.#stops.set(member, state);
    for (const { votes } of this.#open.values()) votes.delete(member);
    this.#modules.counts[`stops ${state}`] += 1;
  }

  #say(fault: string): void {
    this.#modules.say(`VOTES at height ${this.#height}: ${fault}`);
  }
}

function yesOf({ votes }: Ballot): number {
  return [...votes.values()].filter(Boolean).length;
}

function memberIn(motion: Motion): string | undefined {
  return ((motion.kind === "roster" ? motion.change : motion) as { member?: string }).member;
}
