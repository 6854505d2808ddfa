/** Makes reviewed changes, one at a time, after checking the password or the key that confirms them. */

import { passphraseFor } from "../../api/boundPassphrase.ts";
import type { Progress } from "../../app/billing/accounting.ts";
import { hasStoredAdminKeys } from "../../config/stored/siteFiles.ts";
import type { Identity } from "../../ports/signer.ts";
import type { PageParts } from "../pageParts.ts";
import type { AccountingTurns } from "./accountingTurns.ts";
import { AccountsError } from "./accountsError.ts";
import type { CommitRequest } from "./accountsRequests.ts";
import type { Report } from "./jobs.ts";
import { planChange } from "./planChange.ts";
import type { ChangeSources } from "./plannedChange.ts";

/** What a request has proved. Anybody can make a key file, so only a signature on the ledger proves its key. */
type Proof = { readonly kind: "none" | "password" } | { readonly kind: "key"; readonly admin: Identity };

export class Changes {
  /** The progress of the change that is under way, or null. */
  progress: Progress | null = null;
  readonly #parts: PageParts;
  readonly #turns: AccountingTurns;
  readonly #sources: ChangeSources;
  /**
   * The attempts whose secret was right, so that a recorded request cannot be repeated. Only the holder of the
   * secret can add to the set, and a restart replaces the key for which secrets are encrypted.
   */
  readonly #used = new Set<string>();

  constructor(parts: PageParts, turns: AccountingTurns, sources: ChangeSources) {
    this.#parts = parts;
    this.#turns = turns;
    this.#sources = sources;
  }

  /**
   * Plans the change again, and makes it if the plan is the one that was reviewed.
   *
   * @param remote the address of a client behind the HTTPS proxy, which has its own count of wrong passwords
   * @throws AccountsError `PAGE_CHANGE_UNDER_WAY`, `PAGE_REVIEW_OUTDATED`, `PAGE_PASSWORD_WRONG`
   */
  async commit(asked: CommitRequest, remote: string | null, onProgress: Report): Promise<void> {
    if (this.progress !== null) throw new AccountsError("PAGE_CHANGE_UNDER_WAY");
    const report: Report = (progress) => {
      this.progress = progress;
      onProgress(progress);
    };
    report({ stage: "signing", percent: null });
    this.#parts.work.add(this);
    try {
      // Decrypting takes seconds on a small board, so the accounts are read afterwards.
      const proof = await this.#proofOf(asked, remote);
      const plan = await this.#turns.take(report, (accounting) =>
        planChange(accounting, asked.change, this.#sources),
      );
      if (plan.digest !== asked.digest) throw new AccountsError("PAGE_REVIEW_OUTDATED");
      if (plan.needsPassword && proof.kind !== "password") throw new AccountsError("PAGE_PASSWORD_WRONG");
      report({ stage: "signing", percent: null });
      // A change that turns out to sign nothing can still store answers or names, so it needs the proof too.
      const admin = plan.signs ? await this.#adminOf(proof) : null;
      await plan.commit(async () => admin ?? this.#adminOf(proof));
      this.#parts.modules.logger.info("page.accounts.changed", {
        kind: asked.change.kind,
        digest: asked.digest,
      });
    } finally {
      this.progress = null;
      this.#parts.work.delete(this);
    }
  }

  async #proofOf(
    { secret, sealedKey, digest, attempt }: CommitRequest,
    remote: string | null,
  ): Promise<Proof> {
    if (secret === undefined) return { kind: "none" };
    const { installer, modules, owner } = this.#parts;
    const proof = await installer.withSecret(Buffer.from(secret, "base64"), async (bound): Promise<Proof> => {
      const typed = passphraseFor(`${digest} ${attempt}`, bound);
      if (typed === null || this.#used.has(attempt)) throw new AccountsError("PAGE_REVIEW_OUTDATED");
      if (sealedKey !== undefined)
        return {
          kind: "key",
          admin: await modules.prices.openAdmin(Buffer.from(sealedKey, "base64"), typed),
        };
      const { kind } = await owner.signIn(typed, remote);
      if (kind === "open") return { kind: "password" };
      throw new AccountsError(kind === "wrong" ? "PAGE_PASSWORD_WRONG" : "PAGE_DOOR_CLOSED");
    });
    this.#used.add(attempt);
    return proof;
  }

  async #adminOf(proof: Proof): Promise<Identity> {
    const { accounts, dataDirectory } = this.#parts.modules;
    if (proof.kind === "key") return proof.admin;
    if (proof.kind === "password" && hasStoredAdminKeys(dataDirectory)) return accounts.storedAdmin();
    throw new AccountsError("PAGE_BAD_REQUEST");
  }
}
