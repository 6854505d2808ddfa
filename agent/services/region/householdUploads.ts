/**
 * Shows a household who gets its street's totals, and takes its consent to totals that expose it.
 *
 * @source docs/guides/my-data.md, "See what your street uploads"
 */
import type { RecipientView, UploadConsentRequest, UploadsView } from "../../api/uploadNotices.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { regionLinkOf } from "../../core/ledger/state/regionState.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import { FILES, MAX_CONSENTS, recipientOf } from "../../core/wire/uploadNotices.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { UploadNotices } from "../network/uploadNotices.ts";
import { withheldOf } from "./blockExposure.ts";
import { RecentExposure, type RecentExposureModules } from "./recentExposure.ts";

/** The dependencies of {@link HouseholdUploads}. */
export type HouseholdUploadsModules = RecentExposureModules & {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "next">;
  readonly uploadNotices: Pick<UploadNotices, "of" | "changeConsents">;
  readonly clock: Pick<Clock, "nowMs">;
  readonly logger: Pick<Logger, "info">;
};

/** Combines the notices, the GridAdmin's decision and the newest blocks. */
export class HouseholdUploads {
  readonly #modules: HouseholdUploadsModules;
  readonly #recent: RecentExposure;

  constructor(modules: HouseholdUploadsModules) {
    this.#modules = modules;
    this.#recent = new RecentExposure(modules);
  }

  /** Starts to read the new blocks, if their totals can expose a household. */
  follow(): void {
    if (this.#canExpose()) this.#recent.follow([...this.#gatewaysByRecipient().keys()]);
  }

  view(): UploadsView {
    const { context, ledger, uploadNotices, self } = this.#modules;
    this.follow();
    const link = regionLinkOf(ledger.state);
    const blocks = this.#canExpose() ? this.#recent.blocks : null;
    const count = (some: readonly { readonly intervals: number }[]) =>
      some.reduce((total, { intervals }) => total + intervals, 0);
    return {
      schema: "edso.uploads/1",
      isForbidden: link?.kind === "forbidden",
      isDelegated: link?.kind === "connected" && link.delegates !== null,
      recipients: this.#recipients(),
      recent: blocks && {
        intervals: count(blocks),
        exposing: count(blocks.filter(({ exposed }) => exposed.includes(self))),
      },
      mayAgree: this.#obstacle() === null,
      consents: uploadNotices.of(self).consents.map(({ recipient, from }) => ({
        recipient,
        since: new Date(from * context.genesis.intervalMs).toISOString(),
      })),
    };
  }

  /** Gives or withdraws a consent, and resolves once that is on disk. A repeated request changes nothing. */
  async consent({ agrees, recipient }: UploadConsentRequest): Promise<Verdict<UploadsView>> {
    const { context, ledger, uploadNotices, clock, logger } = this.#modules;
    const refusal = agrees ? this.#refusalOfConsent(recipient ?? "") : this.#refusalOfWithdrawal(recipient);
    if (refusal !== null) return reject("SENDER_CONSENT", refusal);
    // The running interval began before the household agreed.
    const from =
      Math.max(intervalAt(clock.nowMs(), context.genesis.intervalMs), ledger.state.nextInterval) + 1;
    await uploadNotices.changeConsents((consents) => {
      if (!agrees) return consents.filter((one) => one.recipient !== (recipient ?? one.recipient));
      if (recipient === undefined || consents.some((one) => one.recipient === recipient)) return consents;
      return [...consents, { recipient, from }].slice(-MAX_CONSENTS);
    });
    logger.info("region.consent-changed", { agrees, recipient: recipient ?? null });
    return accept(this.view());
  }

  #canExpose(): boolean {
    const { context, ledger } = this.#modules;
    return !isInForce("publicTotals", context.genesis, ledger.state);
  }

  #obstacle(): string | null {
    const { ledger, self } = this.#modules;
    if (!this.#canExpose()) return "the street uses protocol version 6 or later, which needs no consent";
    const isSite = ledger.next.roster.members.some(({ point }) => point?.gateway === self);
    return isSite ? "a site cannot agree for its flats, and needs protocol version 6 instead" : null;
  }

  #refusalOfConsent(recipient: string): string | null {
    const known = [...this.#gatewaysByRecipient().keys()];
    const given = this.#agreedTo();
    const obstacle = this.#obstacle();
    if (obstacle !== null || given.includes(recipient)) return obstacle;
    if (!known.includes(recipient)) return `the street's recipients are: ${known.join(", ") || "none"}`;
    return given.length < MAX_CONSENTS ? null : `withdraw one of these first: ${given.join(", ")}`;
  }

  /** A misspelt recipient is refused, so that nobody believes that a consent has ended. */
  #refusalOfWithdrawal(recipient: string | undefined): string | null {
    const given = this.#agreedTo();
    const isKnown =
      recipient === undefined || [...given, ...this.#gatewaysByRecipient().keys()].includes(recipient);
    return isKnown ? null : `this household has agreed to: ${given.join(", ") || "nothing"}`;
  }

  #agreedTo(): readonly string[] {
    const { uploadNotices, self } = this.#modules;
    return uploadNotices.of(self).consents.map(({ recipient }) => recipient);
  }

  #recipients(): readonly RecipientView[] {
    const blocks = (this.#canExpose() && this.#recent.blocks) || [];
    return [...this.#gatewaysByRecipient()].map(([recipient, gateways]) => ({
      recipient,
      isDecided: recipient === this.#decided(),
      gateways: gateways.toSorted(),
      withheld: withheldOf(
        blocks.map((block) => block.to.get(recipient) ?? block),
        this.#modules.ledger.next.roster,
      ),
    }));
  }

  #decided(): string | null {
    const link = regionLinkOf(this.#modules.ledger.state);
    return link?.kind === "connected" ? recipientOf(link.url) : null;
  }

  #gatewaysByRecipient(): ReadonlyMap<string, readonly string[]> {
    const { ledger, uploadNotices } = this.#modules;
    const now = ledger.state.nextInterval;
    const decided = this.#decided();
    const found = new Map<string, readonly string[]>(decided === null ? [] : [[decided, []]]);
    for (const { id, name } of ledger.next.roster.members) {
      const { host, until, filesUntil } = uploadNotices.of(id);
      for (const recipient of [until > now ? host : null, filesUntil > now ? FILES : null])
        if (recipient !== null) found.set(recipient, [...(found.get(recipient) ?? []), name]);
    }
    return found;
  }
}
