/**
 * Tells the street where this gateway uploads and to what its household agrees, and keeps the same of every other
 * gateway. A street that does not upload sends and writes nothing.
 *
 * @source docs/reference/protocol/upload-notices.md
 */
import { Turns } from "../../base/turns.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { HOUR_MS } from "../../core/units.ts";
import {
  agreesTo,
  type Consent,
  encodeUploadChoices,
  encodeUploadNotices,
  isSameNotice,
  MAX_NOTICE_COUNTER,
  MAX_UPLOAD_NOTICES_BYTES,
  NO_CHOICES,
  type NoticeContent,
  noticeSignBytes,
  readUploadChoices,
  readUploadNotices,
  renewed,
  type UploadChoices,
  validateUploadNotice,
} from "../../core/wire/uploadNotices.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Transport } from "../../ports/transport.ts";
import type { UploadNoticeStore } from "../../ports/uploadNoticeStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type MemberRecordModules, MemberRecordSharing, type RecordKind } from "./memberRecordSharing.ts";

/** The dependencies of {@link UploadNotices}. */
export type UploadNoticeModules = Omit<MemberRecordModules, "chainId" | "members" | "verify"> & {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "next" | "state">;
  readonly uploadNoticeStore?: UploadNoticeStore | undefined;
  readonly transport: Pick<Transport, "uploadNoticeChannel">;
  readonly logger: Pick<Logger, "warn">;
};

const REPEAT_MS = 6 * HOUR_MS;
const NO_NOTICE: NoticeContent = { ...NO_CHOICES, host: null, until: 0 };

/** Holds the notices of all members. They expire by the ledger's time, on which all gateways agree. */
export class UploadNotices {
  readonly #modules: UploadNoticeModules;
  readonly #sharing: MemberRecordSharing<NoticeContent>;
  readonly #turns = new Turns();
  #choices = NO_CHOICES;
  #stored: Uint8Array | null = null;
  #ownHost: () => string | null = () => null;

  constructor(modules: UploadNoticeModules) {
    const { context, ledger } = modules;
    this.#modules = modules;
    this.#sharing = new MemberRecordSharing(this.#kind(), {
      ...modules,
      chainId: chainIdOf(context.genesis),
      members: () => ledger.next.roster.members,
      verify: context.voters.verify,
    });
  }

  /** @param ownHost returns the host to which this gateway uploads because of its own setting */
  async start(ownHost: () => string | null): Promise<void> {
    const { uploadNoticeStore: store, self } = this.#modules;
    const [choices, notices] = await Promise.all([store?.choices.load(), store?.notices.load()]);
    this.#choices = (choices && readUploadChoices(self, choices)) ?? NO_CHOICES;
    [this.#stored, this.#ownHost] = [notices ?? null, ownHost];
    this.#sharing.start();
    this.#stored = null;
    // The stored notice may still have a consent that was withdrawn just before the stop.
    await this.#sharing.publish().catch((error: unknown) => this.#fail(error));
  }

  async stop(): Promise<void> {
    await Promise.all([this.#sharing.stop(), this.#turns.ended()]);
  }

  /** Returns a member's notice. This gateway's own is current even before it is signed. */
  of(member: MemberId): NoticeContent {
    const last = this.#sharing.of(member) ?? NO_NOTICE;
    return member === this.#modules.self ? this.#own(last) : last;
  }

  /** Returns the members who agree that the recipient gets these intervals. */
  agreeing(recipient: string, range: Parameters<typeof agreesTo>[2]): ReadonlySet<MemberId> {
    const ids = this.#modules.ledger.next.roster.members.map(({ id }) => id);
    return new Set(ids.filter((id) => agreesTo(this.of(id), recipient, range)));
  }

  /** Fetches what the connected neighbours have not yet told this gateway, such as a withdrawal while it was off. */
  refresh(): Promise<void> {
    return this.#sharing.askNeighbours();
  }

  /** Durably notes that this gateway writes an upload file. */
  noteFile(): Promise<void> {
    const { ledger, context } = this.#modules;
    return this.#change((choices) => ({
      ...choices,
      filesUntil: renewed(choices.filesUntil, ledger.state.nextInterval, context.genesis.intervalMs),
    }));
  }

  /** Durably changes this household's consents. It tells the neighbours, but does not wait for them. */
  async changeConsents(change: (consents: readonly Consent[]) => readonly Consent[]): Promise<void> {
    await this.#change((choices) => ({ ...choices, consents: change(choices.consents) }));
    this.#sharing
      .publish()
      .then(() => this.#sharing.askNeighbours())
      .catch((error: unknown) => this.#fail(error));
  }

  #change(change: (choices: UploadChoices) => UploadChoices): Promise<void> {
    const { uploadNoticeStore: store, self } = this.#modules;
    return this.#turns.take(async () => {
      const changed = change(this.#choices);
      if (isSameNotice({ ...NO_NOTICE, ...changed }, { ...NO_NOTICE, ...this.#choices })) return;
      await store?.choices.keep(encodeUploadChoices(self, changed));
      this.#choices = changed;
    });
  }

  /** The consents never come from `last`, so an old notice that a neighbour sends back cannot restore one. */
  #own(last: NoticeContent): NoticeContent {
    const { ledger, context } = this.#modules;
    const host = this.#ownHost();
    const { consents, filesUntil } = this.#choices;
    const isEmpty = host === null && consents.length === 0;
    const until = isEmpty ? 0 : renewed(last.until, ledger.state.nextInterval, context.genesis.intervalMs);
    return { host, until, consents, filesUntil: Math.max(filesUntil, last.filesUntil) };
  }

  #kind(): RecordKind<NoticeContent> {
    const { uploadNoticeStore: store, transport } = this.#modules;
    return {
      origin: "upload-notices",
      channel: transport.uploadNoticeChannel,
      maxBytes: MAX_UPLOAD_NOTICES_BYTES,
      maxCounter: MAX_NOTICE_COUNTER,
      repeatMs: REPEAT_MS,
      encode: encodeUploadNotices,
      read: readUploadNotices,
      signBytes: noticeSignBytes,
      validate: validateUploadNotice,
      next: (last = NO_NOTICE) => (isSameNotice(this.#own(last), last) ? null : this.#own(last)),
      stored: () => this.#stored,
      keep: async (encoded) => store?.notices.keep(encoded),
      onFailure: (error) => this.#fail(error),
    };
  }

  #fail(error: unknown): void {
    this.#modules.logger.warn("upload-notices.failed", { reason: String(error) });
  }
}
