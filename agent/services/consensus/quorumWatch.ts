/**
 * Decides whether a quorum is present during a standstill, because the wait for readings runs only while one is.
 *
 * @source docs/reference/protocol/standstill.md, "The wait"
 */
import type { InstanceState } from "../../core/consensus/instanceState.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import type { BacklogModules } from "./backlog.ts";

/** The dependencies of {@link QuorumWatch}. */
export type QuorumWatchModules = Pick<BacklogModules, "peerPresence"> & {
  /** Returns the state of the current height. */
  readonly instance: () => InstanceState;
};

/** What a gateway knows about the quorum. */
export type QuorumState = {
  /** True if enough voters have entered this gateway's round, even if they have gone offline since. */
  readonly hasAssembled: boolean;
  /** How long ago they had last assembled. It is infinite the first time, and 0 while they have not assembled. */
  readonly absentMs: number;
  /** True if they have assembled and can be expected to vote. */
  readonly isPresent: boolean;
};

/** A round with a quorum, and the first and the last time at which it was seen to have one. */
type Assembled = {
  readonly height: number;
  readonly round: number;
  readonly sinceMs: number;
  readonly untilMs: number;
};

/** Remembers when a quorum last assembled. */
export class QuorumWatch {
  readonly #modules: QuorumWatchModules;
  #assembled: Assembled | null = null;
  /** When a quorum was last seen at an earlier height. */
  #decidedAtMs = Number.NEGATIVE_INFINITY;

  constructor(modules: QuorumWatchModules) {
    this.#modules = modules;
  }

  /** @param atMs the time on the monotonic clock */
  check(atMs: number, longestRoundMs: number): QuorumState {
    const { config, round, roundOfVoter } = this.#modules.instance();
    const needed = quorum(config.voters.length);
    const others = this.#modules.peerPresence.peers().filter(({ state }) => state !== "away");
    const online = new Set([config.self, ...others.map(({ member }) => member.id)]);

    const before = this.#assembled;
    if (before !== null && before.height < config.height) this.#decidedAtMs = before.untilMs;
    const hasJustDecided = atMs - this.#decidedAtMs <= longestRoundMs;

    // Nobody announces round 0, so a voter is assumed to be in it while it is online and has not left it. Voters
    // behind a neighbour can still seem offline when they have just decided a block.
    const inRound = config.voters.filter((id) =>
      round === 0
        ? (online.has(id) || hasJustDecided) && !roundOfVoter.has(id)
        : (roundOfVoter.get(id) ?? 0) >= round,
    );
    if (inRound.length < needed) return { hasAssembled: false, absentMs: 0, isPresent: false };

    const sinceMs = before?.height === config.height && before.round === round ? before.sinceMs : atMs;
    this.#assembled = { height: config.height, round, sinceMs, untilMs: atMs };

    // A voter that is several links away can seem offline, so fresh ROUND_CHANGEs count as a sign of life too.
    const areOnline = inRound.filter((id) => online.has(id)).length >= needed;
    return {
      hasAssembled: true,
      absentMs: atMs - (before?.untilMs ?? Number.NEGATIVE_INFINITY),
      isPresent: areOnline || atMs - sinceMs <= longestRoundMs,
    };
  }
}
