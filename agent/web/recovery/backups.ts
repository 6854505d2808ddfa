/** Offers a backup to a browser, and streams it. */

import { randomBytes } from "node:crypto";
import type { ServerResponse } from "node:http";
import type { Context } from "hono";
import type { Audit } from "../../app/access/audit.ts";
import { accountsPaths } from "../../app/backup/fullContents.ts";
import { handOutCopy } from "../../app/backup/handOutCopy.ts";
import { type BackupLedger, prepareBackup, type WrittenBackup } from "../../app/backup/makeBackup.ts";
import { agentSource } from "../../app/ledger/source.ts";
import { hasKnownRevisions } from "../../config/stored/accountsFiles.ts";
import { readDisplayNames } from "../../config/stored/displayNameFiles.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { attachAs } from "../attachment.ts";
import type { PageParts } from "../pageParts.ts";
import { sealFor } from "./backupCodes.ts";
import { ownConfig } from "./recoveryView.ts";
import type { CopiedHome, OfferedBackup, OfferedCopy } from "./recoveryViews.ts";

/** A phone may hand a download to another program, which requests it again. A ticket therefore has several uses. */
const OFFER_MS = 600_000;
const MAX_DOWNLOADS = 2;
const TICKET_BYTES = 16;

type Offer = {
  readonly ticket: string;
  readonly untilMs: number;
  readonly fileName: string;
  write(): AsyncGenerator<Uint8Array, WrittenBackup> | AsyncGenerator<Uint8Array, void>;
};

/** Holds the newest offer. */
export class Backups {
  readonly #parts: PageParts;
  #offer: Offer | null = null;
  #downloads = 0;

  constructor(parts: PageParts) {
    this.#parts = parts;
  }

  /** Prepares a backup, and returns its code encrypted for the browser. */
  offer(code: string, phoneKey: string): Promise<OfferedBackup> {
    const { modules, installer } = this.#parts;
    return installer.inTurn(async () => {
      const own = ownConfig(modules);
      const ledger = await this.#ledger();
      const { nowMs } = modules.clock;
      const backup = await prepareBackup({ ...modules.recovery, ...own, nowMs });
      const ticket = this.#keep(own.config.name, nowMs(), () => backup.write(code, ledger));
      const sealedCode = sealFor(phoneKey, code);
      return { ticket, isFull: ledger !== null, sealedCode };
    });
  }

  /** Lists the other homes. */
  async copiedHomes(): Promise<readonly CopiedHome[]> {
    const { modules } = this.#parts;
    const { homes } = await modules.recovery.agent().copiedHomes();
    const names = readDisplayNames(modules.dataDirectory);
    const others = homes.filter(({ name }) => name !== ownConfig(modules).config.name);
    return others.map(({ name }) => ({ name, shownName: shownName(name, names) }));
  }

  /** @throws RecoveryError `BACKUP_NO_COPY` */
  async offerCopy(name: string, audit: Audit): Promise<OfferedCopy> {
    const { found, bytes } = await handOutCopy(this.#parts.modules.recovery.agent(), name, audit);
    const { madeAtMs, code: codeStart, outdated, invalid } = found;
    return { ticket: this.#keep(name, madeAtMs, bytes), madeAtMs, codeStart, outdated, invalid };
  }

  /** @throws AccountsError `PAGE_JOB_GONE`, `PAGE_BUSY` */
  async download(context: Context): Promise<Response> {
    const offer = this.#offer;
    const { installer, work } = this.#parts;
    const outgoing: ServerResponse = context.env.outgoing;
    if (offer === null || offer.ticket !== context.req.param("ticket") || performance.now() > offer.untilMs)
      throw new AccountsError("PAGE_JOB_GONE");
    if (this.#downloads === MAX_DOWNLOADS || outgoing.destroyed) throw new AccountsError("PAGE_BUSY");
    const file = offer.write();
    this.#downloads += 1;
    work.add(file);
    outgoing.once("close", () => {
      this.#downloads -= 1;
      work.delete(file);
      file.return(undefined as never).catch(() => {});
    });
    // The first piece needs the key, and the web UI has the memory to derive only one key at a time.
    const first = await installer.inTurn<IteratorResult<Uint8Array, unknown>>(() => file.next());
    attachAs(context, offer.fileName);
    context.header("transfer-encoding", "chunked");
    return context.body(this.#streamOf(first.done ? new Uint8Array() : first.value, file, outgoing));
  }

  /** Replaces the offer, and returns its ticket. */
  #keep(name: string, madeAtMs: number, write: Offer["write"]): string {
    const ticket = randomBytes(TICKET_BYTES).toString("hex");
    const fileName = `${name}-${new Date(madeAtMs).toISOString().slice(0, 10)}.backup`;
    this.#offer = { ticket, fileName, untilMs: performance.now() + OFFER_MS, write };
    return ticket;
  }

  /** A failure ends the connection, so that the browser does not keep a part of the file as if it were complete. */
  #streamOf(first: Uint8Array, rest: ReturnType<Offer["write"]>, outgoing: ServerResponse): ReadableStream {
    const { logger } = this.#parts.modules;
    return new ReadableStream({
      start: (stream) => stream.enqueue(first),
      pull: async (stream) => {
        try {
          const next = await rest.next();
          if (outgoing.destroyed) return;
          if (!next.done) return stream.enqueue(next.value);
          if (next.value) await next.value.noteDelivered();
          stream.close();
        } catch (error) {
          logger.error("page.backup.failed", error);
          outgoing.destroy();
        }
      },
    });
  }

  /**
   * Returns the ledger for a full backup, or null for a small one. It is read through the agent, because an open
   * store would keep the agent from starting. Only a site has no other copy of it, and so cannot do without.
   */
  async #ledger(): Promise<BackupLedger | null> {
    const { dataDirectory, recovery, site } = this.#parts.modules;
    const isSite = keepsSiteAccounts(dataDirectory);
    if (!isSite && !hasKnownRevisions(dataDirectory) && (await accountsPaths(dataDirectory)).length === 0)
      return null;
    const source = agentSource(recovery.agent());
    try {
      await source.head();
    } catch (error) {
      if (isSite) throw error;
      return null;
    }
    return { source, context: await site.street() };
  }
}
