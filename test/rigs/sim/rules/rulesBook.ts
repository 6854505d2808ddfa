/**
 * Checks each block's protocol version, and that version's rules for registers, evidence and departed members. It is
 * independent of the production code, and never consults `SINCE`.
 * @source docs/reference/protocol/versions.md
 */
import { isDeepStrictEqual } from "node:util";
import type { Block } from "../../../../agent/core/ledger/blocks/block.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import { type Evidence, offencePlace, offenderOf } from "../../../../agent/core/ledger/state/evidence.ts";
import {
  encodeState,
  type LedgerState,
  readState,
  stateRoot,
} from "../../../../agent/core/ledger/state/state.ts";
import type { SignedReading } from "../../../../agent/core/metering/reading.ts";
import { releaseForTransaction } from "./expectedRelease.ts";
import type { BookModules } from "./keyBook.ts";

const HIGHEST_REGISTER = 1_099_511_627_776n;

/** Checks the protocol versions of one run. */
export class RulesBook {
  /** The protocol version of the block that is being checked, and afterwards that of the next block. */
  edition: number;
  /** The oldest release that can follow the chain into its next block. */
  needed: number;
  /** The voters against which the newest block contains evidence. */
  readonly demoted = new Set<string>();
  readonly #modules: BookModules;
  readonly #offences = new Map<string, number>();
  #coming: { readonly edition: number; readonly from: number } | null = null;
  #height = 0;

  /** Takes the protocol version of the genesis. */
  constructor(modules: BookModules, edition: number) {
    this.#modules = modules;
    this.edition = edition;
    this.needed = edition === 1 ? 0 : edition;
  }

  /** Begins the next block, before its transactions are checked. */
  begin({ header, body }: Block): void {
    this.#height = header.height;
    this.demoted.clear();
    if (header.rules !== this.edition) this.#say(`a block of edition ${header.rules}, not ${this.edition}`);
    for (const { signed } of body.late) this.#checkRegisters(signed);
    for (const { readings } of body.intervals) for (const signed of readings) this.#checkRegisters(signed);
  }

  /** Checks the block's next transaction. `nextInterval` follows the block's last interval. */
  enter({ signed, refusal }: SettledTransaction, nextInterval: number): void {
    const { content } = signed.transaction;
    const release = releaseForTransaction(signed);
    this.needed = Math.max(this.needed, release);
    if (release > this.edition) this.#say(`a ${content.kind} of edition ${release} in ${this.edition}`);
    if (content.kind === "policy" && "keepDays" in content.signed.policy && refusal === null)
      this.#modules.counts["policies with keepDays"] += 1;
    if (content.kind !== "rules" && content.kind !== "evidence") return;
    const isDue =
      content.kind === "rules" ? this.#names(content) : this.#proves(content.evidence, nextInterval);
    if (isDue !== (refusal === null)) this.#say(`${content.kind} ${refusal ?? "taken"}`);
  }

  /** Finishes a block after all checkers have seen its transactions, given the states before and after it. */
  end(block: Block, before: LedgerState, after: LedgerState): void {
    this.#checkLeft(before, after);
    this.#activate(block);
    const stated = after.rules?.inForce.edition ?? block.header.rules;
    if (stated !== this.edition) this.#say(`edition ${stated} is to follow, not ${this.edition}`);
  }

  /**
   * Checks that the state after the newest block still matches that block's state root when it is encoded and decoded.
   */
  checkReadBack({ header }: Block, state: LedgerState): void {
    const read = readState(encodeState(state));
    if (read.kind !== "accept") this.#say(`a state that nobody can read: ${read.code}`);
    else if (stateRoot(read.value) !== header.stateRoot) this.#say("a state that reads as another");
  }

  #names({ edition, from }: { readonly edition: number; readonly from: number }): boolean {
    if (edition < this.edition || (edition === this.edition && this.#coming === null)) return false;
    this.#coming = edition === this.edition ? null : { edition, from };
    if (this.#coming === null) this.#modules.counts["changes taken back"] += 1;
    return true;
  }

  #activate({ header: { height, epoch }, body }: Block): void {
    const { books, counts } = this.#modules;
    if (this.#coming === null) return;
    const { edition, from } = this.#coming;
    const { roster } = books.at(height);
    const { members, quorum } = roster.at(height);
    const knowing = body.intervals
      .at(-1)!
      .readings.filter(
        ({ reading: { member, knows = 0 } }) => members.get(member)?.isVoter && knows >= edition,
      );
    if (knowing.length < quorum) counts["blocks that wait for a quorum"] += 1;
    else if (height < from - 1) counts["blocks that wait for the height"] += 1;
    else if (roster.newest.from > height) counts["blocks that wait for the roster"] += 1;
    else {
      counts[epoch === 0 ? "changes in force" : "changes in force after a recovery"] += 1;
      if (edition === 2) counts["changes from 1 to 2"] += 1;
      else counts[this.edition === 1 ? "changes from 1 to 3" : "changes from 2 to 3"] += 1;
      this.edition = edition;
      this.needed = edition;
      this.#coming = null;
    }
  }

  /** Simulated Byzantine members only submit real, recent contradictions of their own. */
  #proves(evidence: Evidence, nextInterval: number): boolean {
    const offender = offenderOf(evidence);
    const place = offencePlace(evidence);
    const latest = 1 + (evidence.kind === "votes" ? this.#height : nextInterval);
    const key = `${offender}/${evidence.kind}`;
    const known = this.#offences.get(key) ?? 0;
    if (place > latest)
      this.#modules.counts[
        this.edition === 1 ? "evidence ahead in edition 1" : "evidence ahead in edition 2"
      ] += 1;
    const isNew = this.edition === 1 ? place > known : place <= latest && (place > known || known > latest);
    if (!isNew) return false;
    this.#offences.set(key, place);
    this.demoted.add(offender);
    return true;
  }

  #checkRegisters({ reading: { content, member } }: SignedReading): void {
    if (content.kind === "missing") return;
    if (content.meters.every(({ end }) => end.every((value) => value <= HIGHEST_REGISTER))) return;
    this.#modules.counts[
      content.kind === "spanning" ? "extreme spans in edition 1" : "extreme readings in edition 1"
    ] += 1;
    if (this.edition > 1) this.#say(`a register beyond any meter, of ${member}`);
  }

  /** Protocol version 1 keeps the open items of a member that has left. Later versions keep nothing. */
  #checkLeft(before: LedgerState, after: LedgerState): void {
    const { books, counts } = this.#modules;
    const { members, succession } = books.at(this.#height).roster.at(this.#height);
    for (const [member, { coverage }] of after.members) {
      if (members.has(member) || succession?.from === member) continue;
      const had = before.members.get(member)?.coverage;
      const right = this.edition === 1 ? had : { edge: null, gaps: [], swaps: [] };
      if (!isDeepStrictEqual(coverage, right)) this.#say(`wrong gaps of one who has left, ${member}`);
      if (coverage.gaps.length < (had?.gaps.length ?? 0)) counts["gaps ended with their member"] += 1;
    }
  }

  #say(what: string): void {
    this.#modules.say(`RULES at height ${this.#height}: ${what}`);
  }
}
