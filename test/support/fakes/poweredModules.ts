/**
 * Wraps an agent's modules so that a test can cut its power. After that, none of its work finishes and nothing wakes
 * it.
 */
import type { Cancel, Clock } from "../../../agent/ports/clock.ts";
import type { Outbox } from "../../../agent/ports/outbox.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { wrappedTransport } from "./wrappedTransport.ts";

/** The longest time for which a message is in flight. */
const UNDER_WAY_MS = 10;

/** One run of a gateway. */
export type Power = {
  /** The modules to build the agent of this run from. */
  readonly modules: AgentModules;
  /** Cuts the power. Only the content of the disks survives. */
  readonly cut: () => void;
};

/** Wraps the modules of one run. After the power is cut, its disk and network never answer. */
export function powered(modules: AgentModules): Power {
  const { clock, signer, store, transport, voteJournal } = modules;
  const wakes = new Set<Cancel>();
  let isOn = true;
  /** Runs a call while the power is on. After a power cut its promise never settles. */
  const guard =
    <Arguments extends unknown[], T>(call: (...given: Arguments) => Promise<T>) =>
    async (...given: Arguments): Promise<T> => {
      if (!isOn) await never();
      const answer = await call(...given);
      if (!isOn) await never();
      return answer;
    };
  const poweredClock: Clock = {
    nowMs: () => clock.nowMs(),
    monotonicMs: () => clock.monotonicMs(),
    trust: () => clock.trust(),
    ...(clock.notePeerClock === undefined
      ? {}
      : { notePeerClock: (...heard) => clock.notePeerClock?.(...heard) }),
    after: (delayMs, callback) => {
      if (!isOn) return () => {};
      const cancel = clock.after(delayMs, () => {
        wakes.delete(cancel);
        callback();
      });
      wakes.add(cancel);
      return cancel;
    },
  };
  const poweredOutbox = (outbox: Outbox): Outbox => ({
    boot: outbox.boot,
    nextSequence: () => outbox.nextSequence(),
    append: guard((entry) => outbox.append(entry)),
    skipTo: guard((sequence) => outbox.skipTo(sequence)),
    release: guard((release) => outbox.release(release)),
    pending: () => outbox.pending(),
    lastRelease: () => outbox.lastRelease(),
    close: () => outbox.close(),
  });
  return {
    modules: {
      ...modules,
      transport: wrappedTransport(transport, {
        publish: guard((channel, bytes) => transport.publish(channel, bytes)),
        request: guard((peerId, bytes, limits) => transport.request(peerId, bytes, limits)),
      }),
      clock: poweredClock,
      signer: { publicKey: signer.publicKey, sign: guard((message) => signer.sign(message)) },
      outbox: poweredOutbox(modules.outbox),
      transactionOutbox: poweredOutbox(modules.transactionOutbox),
      store: {
        head: guard(() => store.head()),
        block: guard((at) => store.block(at)),
        heightOf: guard((blockHash) => store.heightOf(blockHash)),
        commit: guard((block, state, entry) => store.commit(block, state, entry)),
        blocks: guard((first, count) => store.blocks(first, count)),
        get verified() {
          return store.verified;
        },
        get audited() {
          return store.audited;
        },
        get blocksRead() {
          return store.blocksRead;
        },
        get base() {
          return store.base;
        },
        get rules() {
          return store.rules;
        },
        requireProtocolVersion: guard((rules) => store.requireProtocolVersion(rules)),
        snapshotHeights: () => store.snapshotHeights(),
        snapshot: guard((at) => store.snapshot(at)),
        changeAbove: guard((at) => store.changeAbove(at)),
        adopt: guard((block, state, changes) => store.adopt(block, state, changes)),
        blockAbove: guard((at) => store.blockAbove(at)),
        replaceOnlyBlock: guard((block, state) => store.replaceOnlyBlock(block, state)),
        dropBelow: guard((at, state) => store.dropBelow(at, state)),
        prepend: guard((past) => store.prepend(past)),
        sizeBytes: guard(() => store.sizeBytes()),
        // A stop calls this, and a test may also stop a run whose power was cut.
        markVerified: async (upTo) => (isOn ? store.markVerified(upTo) : undefined),
        noteAudited: (at) => store.noteAudited(at),
        noteStarted: guard((onDamage: (error: unknown) => void) => store.noteStarted(onDamage)),
        close: () => store.close(),
      },
      voteJournal: {
        starts: voteJournal.starts,
        damage: voteJournal.damage,
        abstention: () => voteJournal.abstention(),
        returnedAt: () => voteJournal.returnedAt(),
        epoch: () => voteJournal.epoch(),
        renounced: () => voteJournal.renounced(),
        forgetBlocksBelow: guard((height) => voteJournal.forgetBlocksBelow(height)),
        renounce: guard((starts) => voteJournal.renounce(starts)),
        enter: guard((epoch, forgiven) => voteJournal.enter(epoch, forgiven)),
        votes: () => voteJournal.votes(),
        held: () => voteJournal.held(),
        append: guard((vote, electors) => voteJournal.append(vote, electors)),
        resume: guard((height, starts, first) => voteJournal.resume(height, starts, first)),
        abstain: guard((abstention) => voteJournal.abstain(abstention)),
        close: () => voteJournal.close(),
      },
    },
    cut: () => {
      isOn = false;
      for (const cancel of wakes) cancel();
      // Messages that it has already handed to the network still arrive.
      clock.after(UNDER_WAY_MS, () => void transport.stop());
    },
  };
}

function never(): Promise<never> {
  return new Promise(() => {});
}
