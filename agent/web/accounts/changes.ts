/** Makes reviewed changes, one at a time, after checking the password or the key that confirms them. */

import type { Accounting, Progress } from "../../app/accounts/accounting.ts";
import { readDueUpgrade } from "../../app/admin/upgrade.ts";
import { hashOf } from "../../core/hash.ts";
import type { Client } from "../clients.ts";
import { AccountsError } from "./accountsError.ts";
import type { AccountsHost } from "./accountsHost.ts";
import type { ChangeRequest, CommitRequest } from "./accountsRequests.ts";
import { assertTreasurer } from "./accountsState.ts";
import type { Report } from "./jobs.ts";
import { planChange } from "./planChange.ts";
import type { PlannedChange, Uploads } from "./plannedChange.ts";

/** The reviews of all other changes show what only the treasurer may see. */
const OPEN_TO_EVERY_GATEWAY: readonly ChangeRequest["kind"][] = ["move-out", "delete-accounts"];

/** These changes book payments if they sign anything. */
const PAYMENTS: readonly ChangeRequest["kind"][] = ["payment", "import", "undo", "assign", "cash"];

export class Changes {
  /** The progress of the change that is under way, or null. */
  progress: Progress | null = null;
  readonly #host: AccountsHost;
  readonly #sources: Uploads;

  constructor(host: AccountsHost, sources: Uploads) {
    this.#host = host;
    this.#sources = sources;
  }

  /**
   * Plans the change again, and makes it if the plan is the one that was reviewed.
   *
   * @throws AccountsError `PAGE_CHANGE_UNDER_WAY`, `PAGE_REVIEW_OUTDATED`, `PAGE_PASSWORD_WRONG`
   */
  async commit(asked: CommitRequest, client: Client, onProgress: Report): Promise<void> {
    if (this.progress !== null) throw new AccountsError("PAGE_CHANGE_UNDER_WAY");
    const report: Report = (progress) => {
      this.progress = progress;
      onProgress(progress);
    };
    report({ stage: "signing", percent: null });
    const { work, proofs, logger } = this.#host;
    work.add(this);
    try {
      // Decrypting takes seconds on a small board, so the accounts are read afterwards.
      const proof = await proofs?.proofOf(asked, client);
      const plan = await this.plan(asked.change, report);
      if (plan.digest !== asked.digest) throw new AccountsError("PAGE_REVIEW_OUTDATED");
      if (plan.needsPassword && proof?.kind !== "password") throw new AccountsError("PAGE_PASSWORD_WRONG");
      report({ stage: "signing", percent: null });
      // A change that turns out to sign nothing can still store answers or names, so it needs the proof too.
      const adminOf = async () =>
        proofs && proof ? proofs.adminOf(proof) : Promise.reject(new AccountsError("PAGE_BAD_REQUEST"));
      const admin = plan.signs ? await adminOf() : null;
      await plan.commit(async (upgrade) => {
        if (upgrade && plan.upgrade === undefined) throw new AccountsError("PAGE_REVIEW_OUTDATED");
        return admin ?? adminOf();
      });
      logger.info("page.accounts.changed", {
        kind: asked.change.kind,
        digest: asked.digest,
        ...("account" in asked.change && { account: asked.change.account }),
      });
    } finally {
      this.progress = null;
      work.delete(this);
    }
  }

  /** Plans a change, and says what must confirm it on this server. */
  plan(change: ChangeRequest, report: Report): Promise<PlannedChange> {
    return this.#host.take(report, async (accounting) => {
      if (!OPEN_TO_EVERY_GATEWAY.includes(change.kind)) await assertTreasurer(accounting);

      const sources = { ...this.#sources, outbound: this.#host.outbound, report };
      const plan = await planChange(accounting, change, sources);
      if (accounting.kind !== "community")
        return plan.signs && PAYMENTS.includes(change.kind) ? withDueUpgrade(plan, accounting) : plan;

      // A community signs nothing. On a gateway, the password confirms what a key would.
      const movesMoney = plan.signs || plan.needsPassword;
      return { ...plan, signs: false, needsPassword: movesMoney && this.#host.proofs !== null };
    });
  }
}

/** Adds the upgrade that a payment includes to its review. The digest covers it, so that none is signed unseen. */
async function withDueUpgrade(
  plan: PlannedChange,
  accounting: Exclude<Accounting, { kind: "community" }>,
): Promise<PlannedChange> {
  const upgrade = await (accounting.kind === "street"
    ? readDueUpgrade(accounting.street.modules.agent, accounting.street)
    : readDueUpgrade(accounting.site.agent, accounting.site.siteAccounts));
  if (upgrade === null) return plan;
  return { ...plan, upgrade, digest: hashOf(Buffer.from(JSON.stringify([plan.digest, upgrade]))) };
}
