/** Starts jobs on the gateway and follows them to their end. */

import { signal } from "@preact/signals";
import type { Progress } from "../../app/accounts/accounting.ts";
import type { JobRefusal, JobView } from "../../web/accounts/accountsViews.ts";
import { type Answer, askHousehold, post, postFile } from "../gateway.ts";
import { locale } from "../shared/locale.ts";

export const ACCOUNTS_API = "/page/v1/accounts";

/** The code that the screens use when the gateway does not respond. */
export const LOST = "LOST";

/** A refused or failed request. */
export class Refused extends Error {
  readonly refusal: JobRefusal;

  constructor(code: string, detail: JobRefusal["detail"] = {}) {
    super(code);
    this.refusal = { code, detail };
  }
}

/** A file, or several that are read together. */
export type Chosen = File | readonly File[];

export type Finished<Result> = { readonly id: string; readonly result: Result };

/** The progress of the user's actions. It is null unless one is under way. */
export const progress = signal<Progress | null>(null);

const POLL_TRIES = 5;
const POLL_PAUSE_MS = 500;

const STARTED: Progress = { stage: "reading", percent: null };
const uploads = new WeakMap<Chosen, string>();
let lastAction: Promise<unknown> = Promise.resolve();

/**
 * Starts a job and waits for its result. The gateway holds each request for a moment, so the loop needs no
 * pause.
 *
 * @param id the job's id, if the browser has chosen it; the job is then found even if the first answer is lost
 * @throws Refused
 */
export async function runJob<Result>(
  action: string,
  asked: object,
  onProgress: (progress: Progress) => void,
  id?: string,
): Promise<Finished<Result>> {
  const first = await post<JobView<Result>>(
    `${ACCOUNTS_API}/${action}?language=${encodeURIComponent(locale)}`,
    asked,
  );
  return followJob(
    resultOf(first.kind === "lost" && id !== undefined ? await poll<Result>(id) : first),
    onProgress,
  );
}

/** Waits for the result of a job that has been started. */
export async function followJob<Result>(
  started: JobView<Result>,
  onProgress: (progress: Progress) => void,
): Promise<Finished<Result>> {
  let job = started;
  while (job.kind === "running") {
    onProgress(job.progress);
    job = resultOf(await poll<Result>(job.id));
  }
  if (job.kind === "failed") throw new Refused(job.refusal.code, job.refusal.detail);
  return job;
}

/**
 * Calls `act` with the id of an uploaded file. The gateway keeps only the latest upload, and forgets it when
 * the web UI stops, so the file is sent again if necessary.
 *
 * @throws Refused
 */
export async function withUpload<Result>(
  chosen: Chosen,
  maxBytes: number,
  act: (upload: string) => Promise<Result>,
): Promise<Result> {
  const known = uploads.get(chosen);
  try {
    if (known !== undefined) return await act(known);
  } catch (error) {
    if (!(error instanceof Refused) || error.refusal.code !== "PAGE_UPLOAD_GONE") throw error;
  }
  const files = [chosen].flat();
  if (files.some(({ size }) => size > maxBytes)) throw new Refused("PAGE_TOO_LONG", { maxBytes });
  let id = "";
  for (const file of files) {
    const query = new URLSearchParams({ name: file.name, ...(id !== "" && { after: id }) });
    id = resultOf(await postFile<{ readonly id: string }>(`${ACCOUNTS_API}/upload?${query}`, file)).id;
  }
  uploads.set(chosen, id);
  return act(id);
}

/**
 * Returns the value of an answer.
 *
 * @throws Refused
 */
export function resultOf<Value>(answer: Answer<Value>): Value {
  if (answer.kind === "done") return answer.value;
  throw answer.kind === "lost" ? new Refused(LOST) : new Refused(answer.refusal.code, answer.refusal.detail);
}

/** Returns the refusal for anything that an action has thrown. Code that is loaded on demand fails offline. */
export function refusalOf(error: unknown): JobRefusal {
  return error instanceof Refused ? error.refusal : { code: LOST, detail: {} };
}

/** Runs an action after the earlier ones, also those of a screen that the user has left. */
export function inTurn(run: () => Promise<void>): Promise<void> {
  progress.value = STARTED;
  const start = () => {
    progress.value = STARTED;
    return run();
  };
  const action = lastAction.then(start, start).finally(() => {
    if (lastAction === action) progress.value = null;
  });
  lastAction = action;
  return action;
}

/** A job goes on without the browser, so one answer that a busy gateway or weak Wi-Fi has lost must not end the wait. */
async function poll<Result>(id: string, triesLeft = POLL_TRIES): Promise<Answer<JobView<Result>>> {
  const answer = await askHousehold<JobView<Result>>(`${ACCOUNTS_API}/jobs/${id}`);
  if (answer.kind !== "lost" || triesLeft === 1) return answer;

  await new Promise((resolve) => setTimeout(resolve, POLL_PAUSE_MS));
  return poll(id, triesLeft - 1);
}
