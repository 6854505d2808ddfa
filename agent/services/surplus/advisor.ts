/**
 * Computes one gateway's advice and its notes from its meter, its devices' claims, the neighbours' notes and
 * the ledger. It has no clock and no effects, so a simulation can run it in place of a gateway.
 *
 * @source docs/reference/protocol/surplus.md
 */
import type { SurplusDeviceView, SurplusView } from "../../api/surplus.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { deviceGrants, lotOf, MARGIN_W, mergedClaim, streetGrants } from "../../core/surplus/grants.ts";
import type { Claim, Note, NoteContent } from "../../core/surplus/note.ts";
import type { NoGrantReason } from "../../core/surplus/reasons.ts";
import { isNoteDue, roundedContent } from "../../core/surplus/sending.ts";
import type { SurplusTiming } from "../../core/surplus/timing.ts";
import type { SurplusChoices } from "../../ports/surplusConsent.ts";
import { Claims, type DeviceClaim } from "./claims.ts";
import { HeardNotes, type Neighbours } from "./heardNotes.ts";
import { OwnPower } from "./ownPower.ts";
import { SettledPower } from "./settledPower.ts";

/** The present, as the gateway knows it. */
export type Situation = {
  readonly wallMs: number;
  readonly monotonicMs: number;
  readonly consent: SurplusChoices;
  /** A reason for withholding every grant that the advisor cannot see itself, or null. */
  readonly blocker: NoGrantReason | null;
};

/** The part of the API's response that the advisor computes. */
export type Advice = Omit<SurplusView, "schema" | "consent" | "fixed" | "notesSent">;

/** A note to sign and publish. The caller runs `onSent` once a neighbour has been sent it. */
export type DueNote = { readonly note: Note; readonly onSent: () => void };

/** This gateway's claims that count, and its import with all other devices. */
type Own = {
  readonly withheld: NoGrantReason | null;
  readonly counted: readonly DeviceClaim[];
  readonly claim: Claim | null;
  readonly restW: number | null;
};

/** A charger rounds down to whole amperes, and would otherwise stay just below its minimum. */
const HEADROOM_W = 100;
/** With these reasons, the gateway sends nothing and the street's balance is unknown. */
const CUT_OFF: readonly (NoGrantReason | null)[] = [
  "not-admitted",
  "curtailed",
  "islanded",
  "clock-unset",
  "no-neighbour",
];

/** The surplus signal of one gateway. */
export class Advisor {
  readonly claims: Claims;
  readonly settled: SettledPower;
  readonly notes: HeardNotes;
  readonly #self: MemberId;
  readonly #timing: SurplusTiming;
  readonly #power: OwnPower;
  /** The mean power of the claiming devices in each of the last intervals. */
  readonly #devicesW = new Map<number, number>();
  readonly #mostW: (device: string) => number;
  #measuredAtMs: number | null = null;
  #sent: { readonly content: NoteContent; readonly atMs: number } | null = null;
  #lots = { interval: 0, byName: new Map<string, number>() };

  /**
   * Starts without a sample, a claim or a note.
   *
   * @param mostW returns the most that a device can be drawing now, whatever its controller reports
   */
  constructor(
    self: MemberId,
    timing: SurplusTiming,
    hasBattery: boolean,
    mostW: (device: string) => number = () => Number.POSITIVE_INFINITY,
  ) {
    this.#mostW = mostW;
    this.#self = self;
    this.#timing = timing;
    this.#power = new OwnPower(timing, hasBattery);
    this.claims = new Claims(timing);
    this.settled = new SettledPower(timing);
    this.notes = new HeardNotes(this.settled, timing.noteStaleMs);
  }

  /** Takes a new sample of the home's import, or null if the last one is too old. */
  measure(gridW: number | null, { wallMs, monotonicMs: atMs }: Situation): void {
    const devicesW = this.#powerOf(this.claims.standing(atMs));
    this.#power.measure(gridW === null ? null : { atMs, gridW, devicesW });
    const elapsedMs = atMs - (this.#measuredAtMs ?? atMs);
    this.#measuredAtMs = atMs;
    if (devicesW === 0) return;
    const { intervalMs } = this.#timing;
    const interval = Math.floor(wallMs / intervalMs);
    if (!this.#devicesW.has(interval))
      for (const kept of this.#devicesW.keys())
        if (Math.abs(kept - interval) > 3) this.#devicesW.delete(kept);
    this.#devicesW.set(interval, (this.#devicesW.get(interval) ?? 0) + (devicesW * elapsedMs) / intervalMs);
  }

  /** Returns the advice, and notes whether the devices follow it. */
  advise(now: Situation): Advice {
    const own = this.#own(now);
    const neighbours = this.notes.neighbours(this.#self, now.monotonicMs);
    const streetSpareW = 0 - neighbours.restW - (own.restW ?? this.settled.powers.get(this.#self) ?? 0);
    const homeGrants = this.#homeGrants(own, neighbours, streetSpareW, now);
    const grants = this.#deviceGrants(own, homeGrants[0] ?? 0, now);
    const devices = this.claims
      .standing(now.monotonicMs)
      .map((claim) =>
        this.#deviceView(claim, grants[own.counted.indexOf(claim)] ?? 0, own, streetSpareW, now),
      );
    const grantW = grants.reduce((sum, one) => sum + one, 0);
    const isKnown = !CUT_OFF.includes(now.blocker) && !this.#isLedgerBehind(now);
    return {
      streetSpareW: isKnown ? streetSpareW : null,
      unclaimedW: isKnown ? homeGrants.reduce((left, one) => left - one, streetSpareW) : null,
      ownSpareW: this.#power.spareW,
      grantW,
      importW: importFor(grantW, own.restW ?? 0),
      reason: grantW > 0 ? null : (devices[0]?.reason ?? own.withheld),
      devices,
      neighbours: { heard: neighbours.heard, claiming: neighbours.claims.length },
    };
  }

  /** Returns the note that is due, or null. */
  dueNote(now: Situation): DueNote | null {
    const { wallMs, monotonicMs: atMs } = now;
    if (CUT_OFF.includes(now.blocker)) return null;
    const own = this.#own(now);
    const content = {
      restW: now.consent.sharesPower ? own.restW : this.#settledRestW(own),
      claim: own.claim,
    };
    const sent = this.#sent;
    const last = sent && { restW: sent.content.restW, claim: sent.content.claim, ageMs: atMs - sent.atMs };
    if (!isNoteDue(content, last, this.notes.facts(atMs), this.#timing)) return null;
    const onSent = () => {
      this.#sent = { content, atMs };
    };
    return { note: { member: this.#self, atMs: Math.floor(wallMs), ...roundedContent(content) }, onSent };
  }

  #own(now: Situation): Own {
    const standing = this.claims.standing(now.monotonicMs);
    const withheld = now.blocker ?? this.#withheld(now, standing);
    const counted = withheld === null ? this.claims.counted(now.monotonicMs) : [];
    const { restW } = this.#power;
    return {
      withheld,
      counted,
      claim: counted.length === 0 ? null : mergedClaim(counted.map(claimOf)),
      restW: restW === null ? null : restW + this.#powerOf(standing) - this.#powerOf(counted),
    };
  }

  #withheld(now: Situation, standing: readonly DeviceClaim[]): NoGrantReason | null {
    if (this.#isLedgerBehind(now)) return "ledger-behind";
    if (this.#power.restW === null) return "meter-stale";
    if (!now.consent.claims) return "claims-off";
    if (standing.length === 0) return "no-claim";
    return this.#power.mayUseBattery ? "battery" : null;
  }

  #isLedgerBehind({ wallMs }: Situation): boolean {
    const { interval } = this.settled;
    return (
      interval === null || wallMs - (interval + 1) * this.#timing.intervalMs > this.#timing.ledgerStaleMs
    );
  }

  /**
   * Returns what a home that does not share its power reports: its last settled interval without its devices.
   * The neighbours would otherwise count a running device twice. Returns null if the ledger alone is right.
   */
  #settledRestW({ claim }: Own): number | null {
    const { interval, powers } = this.settled;
    if (claim === null && this.#devicesW.size === 0) return null;
    const settledW = powers.get(this.#self);
    const devicesW = this.#devicesW.get(interval ?? -1);
    return settledW === undefined || devicesW === undefined ? null : Math.round(settledW - devicesW);
  }

  /** Returns the grant of each claiming home. If this home has a claim, its grant is the first. */
  #homeGrants(
    { claim, restW }: Own,
    { claims }: Neighbours,
    spareW: number,
    now: Situation,
  ): readonly number[] {
    const homes =
      claim === null || restW === null ? claims : [{ member: this.#self, restW, claim }, ...claims];
    return streetGrants(
      spareW,
      homes.map(({ member, restW, claim: { minW, maxW, isRunning } }) => {
        return { minW, maxW, isRunning, restW, lot: this.#lot(member, now) };
      }),
    );
  }

  /** Returns the grant of each device that counts. */
  #deviceGrants({ counted }: Own, grantW: number, now: Situation): readonly number[] {
    if (counted.length < 2) return counted.map(() => grantW);
    const claims = counted.map((one) => ({ ...claimOf(one), lot: this.#lot(one.request.device, now) }));
    return deviceGrants(grantW, claims);
  }

  #deviceView(
    claim: DeviceClaim,
    grantW: number,
    own: Own,
    spareW: number,
    now: Situation,
  ): SurplusDeviceView {
    const { device, minW, maxW, powerW, point } = claim.request;
    const nowMs = now.monotonicMs;
    const waits = spareW >= minW + MARGIN_W ? "queued" : "no-surplus";
    const reason = grantW > 0 ? null : (own.withheld ?? this.claims.suspension(claim, nowMs) ?? waits);
    this.claims.observe(claim, grantW, this.#power.spareW ?? 0, nowMs);
    // A flat has no generation behind its own meter, so its controller sees all of the grant as import.
    const othersW = point === undefined ? (own.restW ?? 0) + this.#powerOf(own.counted) - powerW : 0;
    const expiresInSeconds = Math.ceil((claim.expiresAtMs - nowMs) / 1_000);
    const importW = importFor(grantW, othersW);
    return { device, minW, maxW, powerW, grantW, importW, reason, expiresInSeconds };
  }

  #powerOf(claims: readonly DeviceClaim[]): number {
    return claims.reduce(
      (sum, { request }) => sum + Math.min(request.powerW, this.#mostW(request.device)),
      0,
    );
  }

  #lot(name: string, { wallMs }: Situation): number {
    const interval = Math.floor(wallMs / this.#timing.intervalMs);
    if (this.#lots.interval !== interval) this.#lots = { interval, byName: new Map() };
    const lot = this.#lots.byName.get(name) ?? lotOf(name, interval);
    this.#lots.byName.set(name, lot);
    return lot;
  }
}

function claimOf({ request: { minW, maxW }, isRunning }: DeviceClaim): Claim {
  return { minW, maxW, isRunning };
}

/** Returns the import at which a grant is used in full, given the import of everything else behind the meter. */
function importFor(grantW: number, othersW: number): number {
  return grantW === 0 ? 0 : Math.max(0, grantW + othersW + HEADROOM_W);
}
