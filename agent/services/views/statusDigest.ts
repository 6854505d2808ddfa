/** Tells cheaply whether the status has changed in a way that a dashboard shows. */
import type { StatusDigest } from "../../api/agentView.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { liveSample } from "../metering/meterWatch.ts";
import { type AdmissionFacts, admissionOf } from "./admissionNotices.ts";
import { type OwnVoteFacts, ownVoteOf } from "./councilOwnVote.ts";
import type { ShownMeterFacts } from "./meterViews.ts";
import type { StreetFacts } from "./streetStatus.ts";

/** The inputs of {@link statusDigest}. The views of the other services are only compared. */
export type DigestFacts = AdmissionFacts &
  OwnVoteFacts &
  ShownMeterFacts &
  StreetFacts & {
    readonly keeper: { readonly room: unknown };
    readonly curtailment: { orders(): unknown };
    readonly surplus: { advice(): unknown };
    readonly controllers: { views(): unknown };
    readonly streetUploads: { view(): Promise<unknown> };
    readonly displayNames: { all(): unknown; street(): unknown };
  };

/** Summarises what a dashboard shows, apart from faults and ages, in a small part of the time that the status takes. */
export async function statusDigest(modules: DigestFacts): Promise<StatusDigest> {
  const { context, clock, ledger, displayNames } = modules;
  const atBoundary = modules.metering.lastSamples();
  const meters = modules.meters.map((meter, place) => liveSample(meter, atBoundary[place]));
  const samples = meters.map((live) => (live.kind === "measured" ? live.sample.takenAtMs : null)).join();

  const rest = JSON.stringify([
    meters.map(({ kind }) => kind),
    intervalAt(clock.nowMs(), context.genesis.intervalMs),
    ledger.state.head,
    modules.agreement.supporters(),
    modules.peerPresence.peers().map(({ state }) => state),
    modules.keeper.room,
    modules.curtailment.orders(),
    modules.surplus.advice(),
    modules.controllers.views(),
    await modules.streetUploads.view(),
    admissionOf(modules),
    ownVoteOf(modules),
    displayNames.all(),
    displayNames.street(),
  ]);
  return { samples, rest };
}
