/** Starts the services for consensus: voting, gossip, and the sync that fetches what is missing. */

import type { Message } from "../core/consensus/message.ts";
import { evidenceOfVotes } from "../core/ledger/state/evidence.ts";
import type { Height } from "../core/units.ts";
import type { GossipValidator } from "../ports/transport.ts";
import type { Closers } from "./base/closers.ts";
import { signal } from "./base/signal.ts";
import type { Backlog } from "./consensus/backlog.ts";
import { ConsensusService } from "./consensus/consensus.ts";
import { rejoinInStreetOfTwo } from "./consensus/rejoinInStreetOfTwo.ts";
import { type RoundTrips, roundTrips } from "./consensus/roundTrips.ts";
import type { Standstill } from "./consensus/standstill.ts";
import { steadyClock } from "./consensus/steadyClock.ts";
import type { Duties } from "./duties/duties.ts";
import { RosterLinks } from "./duties/rosterLinks.ts";
import { BacklogFetch } from "./network/backlogFetch.ts";
import { inbox } from "./network/inbox.ts";
import { missedBlocks } from "./network/missedBlocks.ts";
import { NeighbourSearch } from "./network/neighbourSearch.ts";
import { OpenPort } from "./network/openPort.ts";
import { PublicPeerService } from "./network/publicPeers.ts";
import { SyncService } from "./network/sync.ts";
import { poolHeld } from "./pools/pendingReadings.ts";
import type { ReadingPool } from "./pools/readingPool.ts";
import type { SharedServices } from "./sharedServices.ts";
import { ownOrNeighboursClock } from "./time/neighboursTime.ts";
import type { Reachability } from "./views/reachView.ts";
import { type OwnVotes, ownVotes } from "./voting/ownVotes.ts";
import { VoteRepublisher } from "./voting/voteRepublisher.ts";
import type { VotingRight } from "./voting/votingRight.ts";

/** What {@link startAgreement} needs besides the shared services. */
export type AgreementParts = {
  readonly votingRight: VotingRight;
  readonly duties: Duties;
  readonly readingPool: ReadingPool;
};

/** The status of the running consensus services. */
export type Agreement = {
  /** Returns the current height and round, and when each began. */
  readonly progress: () => ReturnType<ConsensusService["progress"]>;
  readonly supporters: ConsensusService["supporters"];
  readonly standstill: Pick<Standstill, "wait" | "waitedUntilMs">;
  /** Returns the number of votes that this gateway has cast since it started. */
  readonly votesCast: () => number;
  /** Returns what is known about this gateway's public reachability. */
  readonly reachability: () => Reachability;
  readonly search: Pick<
    NeighbourSearch,
    "seemsAlone" | "hasOnlyWitnesses" | "lacksKnownBlocks" | "continueAlone"
  >;
};

type AgreementModules = SharedServices & AgreementParts;
type VotingModules = AgreementModules & {
  readonly ownVotes: OwnVotes;
  readonly roundTrips: RoundTrips;
  readonly onMissing: () => void;
  readonly onVoted: () => void;
  readonly onBacklog: (backlog: Backlog) => void;
};

/**
 * Joins the gossip network, and then starts consensus and sync.
 *
 * @param closers receives the functions that stop the services
 * @throws TransportError
 */
export async function startAgreement(
  shared: SharedServices,
  parts: AgreementParts,
  closers: Closers,
): Promise<Agreement> {
  const modules = { ...shared, ...parts };
  const { ledger, enrolled, voteJournal, votingRight, transport } = modules;
  // Consensus triggers sync, but sync is constructed later because it depends on consensus.
  const missing = signal<void>();
  const backlog = signal<Backlog>();
  const voted = signal<void>();
  const votes = votesOf(modules);
  const trips = roundTrips(() => ledger.next.roster.members, enrolled.peerId);
  const voting = {
    ...modules,
    ownVotes: votes,
    roundTrips: trips,
    onMissing: missing.send,
    onBacklog: backlog.send,
    onVoted: voted.send,
  };
  const consensus = consensusOf(voting);
  votingRight.onChange((isVoter) => consensus.setVoting(isVoter));
  const validate = gossipValidatorOf(voting, consensus);
  poolHeld(voteJournal.held(), modules, ledger.state);
  const sync = syncOf(voting, consensus, validate, (peerId) => search.noteLevel(peerId));
  missing.listen(() => sync.kick());
  const backlogFetch = new BacklogFetch({ ...modules, consensus, validate });
  backlog.listen((lacked) => backlogFetch.fetch(lacked));
  endOnFault(modules, [sync, backlogFetch, consensus]);

  const search = startLinks(modules, closers);
  await transport.start(validate);
  closers.push(async () => consensus.stop());
  closers.push(async () => backlogFetch.stop());
  consensus.start();
  closers.push(async () => sync.stop());
  sync.start();
  const republisher = startRepublisher(voting, consensus, closers);
  voted.listen(() => republisher.watch());

  return {
    progress: () => consensus.progress(),
    supporters: () => consensus.supporters(),
    standstill: consensus.standstill,
    reachability: startReachability(modules, closers),
    votesCast: votes.cast,
    search,
  };
}

function startRepublisher(
  modules: VotingModules,
  consensus: ConsensusService,
  closers: Closers,
): VoteRepublisher {
  const open = () => modules.ownVotes.at(consensus.progress().height);
  const republisher = new VoteRepublisher({ ...modules, open });
  closers.push(async () => republisher.stop());
  republisher.watch();
  return republisher;
}

function startLinks(modules: AgreementModules, closers: Closers): NeighbourSearch {
  const links = new RosterLinks(modules);
  closers.push(async () => links.stop());
  links.start();
  const search = new NeighbourSearch({ ...modules, links });
  closers.push(() => search.stop());
  search.start();
  return search;
}

function startReachability(modules: AgreementModules, closers: Closers): () => Reachability {
  const { transport, ledger, context } = modules;
  const openPort = new OpenPort({ ...modules, port: transport.publicPeerChannel?.port ?? null });
  closers.push(() => openPort.stop());
  openPort.start();
  const publicPeers = new PublicPeerService({ ...modules, openPort });
  closers.push(async () => publicPeers.stop());
  publicPeers.start();
  const late = missedBlocks(modules, context.genesis.intervalMs);
  const stopListening = ledger.onCommit(({ block }) => late.note(block.body.intervals));
  closers.push(async () => stopListening());
  return () => ({
    isProven: publicPeers.isPublicPeer,
    opened: openPort.opened,
    isRouterAsked: modules.router !== undefined,
    port: transport.publicPeerChannel?.port ?? null,
    areReadingsLate: late.areLate(),
  });
}

function votesOf({ context, signer, voteJournal, ledger, votingRight }: AgreementModules): OwnVotes {
  return ownVotes({
    context,
    signer,
    journal: voteJournal,
    electorsAt: (at: Height) => ledger.contextAt(at).voters.voters.map(({ id }) => id),
    onFailed: (error) => votingRight.noteVoteFailed(error),
  });
}

function consensusOf(modules: VotingModules): ConsensusService {
  const { self, votingRight, duties, context, ledger } = modules;
  return new ConsensusService(
    { self, isVoter: votingRight.isVoter },
    {
      ...modules,
      clock: steadyClock(
        ownOrNeighboursClock(modules),
        context.genesis.intervalMs,
        () => ledger.state.nextInterval,
      ),
      publish: (message) => publishVote(modules, message),
      onEquivocation: (first, second) => duties.report(evidenceOfVotes(first, second)),
    },
  );
}

function publishVote({ publisher, onVoted }: VotingModules, message: Message): void {
  publisher.vote(message);
  onVoted();
}

function syncOf(
  modules: VotingModules,
  consensus: ConsensusService,
  validate: GossipValidator,
  onLevel: (peerId: string) => void,
): SyncService {
  const publish = (message: Message) => publishVote(modules, message);
  return new SyncService({
    ...modules,
    consensus,
    validate,
    onLevel: (peerId) => {
      modules.heard.noteLevel();
      onLevel(peerId);
      rejoinInStreetOfTwo({ ...modules, consensus, publish }, peerId);
    },
  });
}

function gossipValidatorOf(modules: VotingModules, consensus: ConsensusService): GossipValidator {
  const { votingRight, onMissing } = modules;
  return inbox({
    ...modules,
    streetClock: ownOrNeighboursClock(modules),
    isForeign: (message) => modules.ownVotes.isForeign(message),
    onForeign: (message) => votingRight.noteForeign(message),
    onVote: (message) => consensus.receive(message),
    heightInProgress: () => consensus.progress().height,
    onFarVote: onMissing,
  });
}

/**
 * Stops consensus on a fault. A failed write does not end the agent: metering continues while the disk guard
 * waits for the disk to recover.
 */
function endOnFault(
  { faults, votingRight, endAgent }: AgreementModules,
  services: readonly { readonly stop: () => void }[],
): void {
  faults.listen((error) => {
    for (const service of services) service.stop();
    if (!votingRight.noteDiskFailure(error)) endAgent(error);
  });
}
