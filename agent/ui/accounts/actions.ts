/** What the user can do on an accounts screen: review a change, make it, and download files. */

import { signal } from "@preact/signals";
import { createContext } from "preact";
import { boundPassphrase } from "../../api/boundPassphrase.ts";
import type { DifferenceList } from "../../app/accounts/accountingViews.ts";
import type { ChangeRequest, DownloadRequest } from "../../web/accounts/accountsRequests.ts";
import type {
  AccountsState,
  Download,
  JobRefusal,
  Previews,
  Review,
} from "../../web/accounts/accountsViews.ts";
import type { AdminKey, KeyFields } from "../adminKey/useAdminKey.tsx";
import { owner, refreshOwner } from "../frame/session.ts";
import type { GatewayFault } from "../refusals.ts";
import { startDownload } from "../shared/downloads.ts";
import {
  ACCOUNTS_API,
  type Chosen,
  type Finished,
  inTurn,
  progress,
  Refused,
  refusalOf,
  runJob,
  withUpload,
} from "./jobs.ts";
import { t } from "./messages.ts";
import { encrypted, latestAccounts, refresh } from "./session.ts";

type Kind = ChangeRequest["kind"];

/** A review, with the request that it answers and the file that the request uploads. */
export type OpenReview<Of extends Kind = Kind> = Review<Previews[Of]> & {
  readonly change: Extract<ChangeRequest, { kind: Of }>;
  readonly file: Chosen | null;
};

/** The message for a change that was made, and what the screen does before it shows the message. */
export type Success = { readonly done: string; readonly notes?: readonly string[]; onDone?(): unknown };

const ATTEMPT_BYTES = 16;
const OUTDATED = ["DOUBT_UNKNOWN", "PAGE_REVIEW_OUTDATED"];

/** The changes that can alter the inputs of issued bills. */
// biome-ignore format: one line
const BILL_INPUTS: readonly Kind[] = ["details", "recipient", "members", "member-rows", "operator-file", "move", "moves", "street-move", "undo"];

/** The refusal of a change whose screen the user has left. The present screen shows it. */
export const lateRefusal = signal<JobRefusal | null>(null);

/** The actions of one screen and their outcome. A slow action therefore cannot change another screen. */
export class ScreenActions {
  readonly open = signal<OpenReview | null>(null);
  readonly refusal = signal<JobRefusal | null>(null);
  /** What the last action has achieved, followed by any warnings. */
  readonly done = signal<readonly string[]>([]);
  #isStopped = false;
  /** Counts the edits, so that the answer to an earlier input is not shown. */
  #edits = 0;

  /** Drops the actions that have not begun. */
  stop(): void {
    this.#isStopped = true;
    lateRefusal.value = null;
  }

  /** Returns the open review if it is of this kind. */
  reviewOf<Of extends Kind>(kind: Of): OpenReview<Of> | null {
    return this.open.value?.change.kind === kind ? (this.open.value as OpenReview<Of>) : null;
  }

  /** Closes the review, and removes the last outcome. */
  clear(): void {
    this.#edits += 1;
    this.open.value = null;
    this.#clearOutcome();
  }

  /** Runs a task after the earlier actions, and shows its refusal. */
  run(task: () => Promise<void>): void {
    this.#clearOutcome();
    void inTurn(async () => {
      this.#clearOutcome();
      if (!this.#isStopped) await task().catch((error) => (this.refusal.value = refusalOf(error)));
      if (this.refusal.value?.code === "PAGE_NOT_SIGNED_IN") await refreshOwner();
    });
  }

  /**
   * Plans a change and opens its review.
   *
   * @param asked the change, or a function that builds it when the earlier actions have ended
   */
  review(asked: ChangeRequest | (() => ChangeRequest), file: Chosen | null = null): void {
    const edits = this.#edits;
    this.run(async () => {
      try {
        const open = await planned(typeof asked === "function" ? asked() : asked, file);
        if (edits === this.#edits) this.open.value = open;
      } catch (error) {
        if (edits !== this.#edits) return;
        this.open.value = null;
        throw error;
      }
    });
  }

  /** Makes the change that is under review. If the accounts have changed meanwhile, it opens a new review. */
  commit(open: OpenReview, key: AdminKey, success: Success): void {
    if (progress.value === null) this.run(() => this.#make(open, key, success));
  }

  /** Makes a change whose effect the open review already shows. If that review is outdated, it opens a new one. */
  make(shown: OpenReview, asked: ChangeRequest, password: AdminKey, success: Success): void {
    if (progress.value !== null) return;
    const edits = this.#edits;
    this.run(async () => {
      try {
        await this.#make(await planned(asked), password, success);
      } catch (error) {
        const updated = OUTDATED.includes(refusalOf(error).code) && (await planned(shown.change));
        if (updated && edits === this.#edits) this.open.value = updated;
        throw error;
      }
    });
  }

  /** Stores details at once, or opens their review if they need the password and this tab does not have it. */
  saveDetails(asked: ChangeRequest, success: Success, password: AdminKey | null = null): void {
    const edits = this.#edits;
    this.run(async () => {
      const open = await planned(asked);
      if (open.needsPassword && !password?.isHeld) this.open.value = edits === this.#edits ? open : null;
      else await this.#make(open, password, success);
    });
  }

  /** Sends the reviewed e-mails, and then shows their states, because a failure can leave some of them sent. */
  sendMail(open: OpenReview<"mail">, done: string): void {
    if (progress.value !== null) return;
    this.run(async () => {
      try {
        await this.#make(open, null, { done });
      } finally {
        this.open.value = await planned({ ...open.change, again: [] }).catch(() => null);
      }
    });
  }

  /** Runs an action that has no review, and shows `done`. */
  save(action: string, asked: object, done: string): void {
    this.run(async () => {
      await job(action, asked);
      await refresh();
      this.done.value = [done];
    });
  }

  /** Has the gateway write a file, and saves it as an ordinary download. */
  download(asked: DownloadRequest, file: Chosen | null = null): void {
    this.run(async () => {
      const { id, result } = await withFile(asked, file, (one) => job<Download>("download", one));
      startDownload(`${ACCOUNTS_API}/files/${id}`, result.name);
      this.done.value = [t.downloaded(result.name), ...result.warnings];
    });
  }

  async #make(open: OpenReview, key: AdminKey | null, { done, notes = [], onDone }: Success): Promise<void> {
    lateRefusal.value = null;
    const needsKey = key !== null && (open.signs || open.needsPassword);
    const fault = await (needsKey ? key.sign((fields) => send(open, fields)) : send(open, null));
    if (fault !== null) {
      const { code, detail } = fault.refusal ?? { code: "secretMissing", detail: {} };
      if (this.#isStopped) lateRefusal.value = { code, detail };
      if (code === "PAGE_REVIEW_OUTDATED") this.open.value = await planned(open.change, open.file);
      throw new Refused(code, detail);
    }
    // The first change makes this gateway one that keeps accounts.
    await Promise.all([refresh(), owner.value.keepsAccounts === false && refreshOwner()]);
    const differences = BILL_INPUTS.includes(open.change.kind) ? await differenceTexts() : [];
    await onDone?.();
    if (this.open.value === open) this.open.value = null;
    this.done.value = [done, ...notes, ...differences];
  }

  #clearOutcome(): void {
    this.refusal.value = null;
    this.done.value = [];
  }
}

export const Actions = createContext(new ScreenActions());

/** Plans a change without showing its review. */
export async function planned(change: ChangeRequest, file: Chosen | null = null): Promise<OpenReview> {
  const { result } = await withFile(change, file, (asked) => job<Review>("review", asked));
  return { ...result, change, file } as OpenReview;
}

/** Runs a job. It shows progress only during an action, whose end removes the progress again. */
export function job<Result>(action: string, asked: object, id?: string): Promise<Finished<Result>> {
  return runJob<Result>(action, asked, (reached) => (progress.value &&= reached), id);
}

/** Names the issued bills that no longer match their inputs. The change is stored even if that fails. */
async function differenceTexts(): Promise<readonly string[]> {
  if (!hasBills(latestAccounts.value)) return [];
  return job<DifferenceList>("differences", {}).then(
    ({ result }) => result.texts,
    () => [t.bills.notCompared],
  );
}

export function hasBills(state: Pick<AccountsState, "accounts"> | null): boolean {
  return state?.accounts.some(({ billedTo }) => billedTo !== null) ?? false;
}

function withFile<Asked extends ChangeRequest | DownloadRequest, Result>(
  asked: Asked,
  file: Chosen | null,
  run: (asked: Asked) => Promise<Result>,
): Promise<Result> {
  if (!("upload" in asked) || file === null) return run(asked);
  return withUpload(file, latestAccounts.value?.maxUploadBytes ?? 0, (upload) => run({ ...asked, upload }));
}

/** Commits a reviewed change, with a secret that is bound to this review and this attempt. */
function send(
  { change: asked, digest, file }: OpenReview,
  key: KeyFields | null,
): Promise<GatewayFault | null> {
  // The gateway remembers the outcome of an attempt, so a commit with a new upload needs a new one.
  const commit = async (change: ChangeRequest) => {
    const attempt = randomHex();
    const proof = key && {
      sealedKey: key.sealedKey,
      secret: await encrypted(boundPassphrase(`${digest} ${attempt}`, key.passphrase.text)),
    };
    await job("commit", { change, digest, attempt, ...proof }, attempt);
    return null;
  };
  return withFile(asked, file, commit).catch((error) => ({ text: String(error), refusal: refusalOf(error) }));
}

function randomHex(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(ATTEMPT_BYTES));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
