/** What planning a change needs, and what it returns. */

import type { NamedFile } from "../../app/accounts/accounting.ts";
import type { Outbound } from "../../ports/outbound.ts";
import type { Identity } from "../../ports/signer.ts";
import type { Review } from "./accountsViews.ts";
import type { Report } from "./jobs.ts";

export type PlannedChange = Review & { commit(signer: () => Promise<Identity>): Promise<unknown> };
export type ChangeSources = Uploads & { readonly outbound: Outbound; readonly report: Report };
export type Uploads = {
  /**
   * Returns an uploaded file.
   *
   * @throws AccountsError `PAGE_UPLOAD_GONE`
   */
  upload(id: string): NamedFile;
};
