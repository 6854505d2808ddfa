/** What planning a change needs, and what it returns. */

import type { NamedFile } from "../../app/accounts/accounting.ts";
import type { ConfirmedSigner } from "../../app/plan.ts";
import type { Outbound } from "../../ports/outbound.ts";
import type { Review } from "./accountsViews.ts";
import type { Report } from "./jobs.ts";

export type PlannedChange = Review & { commit(signer: ConfirmedSigner): Promise<unknown> };
export type AnyPlan = Pick<PlannedChange, "preview" | "commit"> & { readonly needsPassword?: boolean };
export type ChangeSources = Uploads & { readonly outbound: Outbound; readonly report: Report };
export type Uploads = {
  /**
   * Returns the files of an upload. Only an operator's upload may have several.
   *
   * @throws AccountsError `PAGE_UPLOAD_GONE`
   */
  upload(id: string): readonly [NamedFile, ...NamedFile[]];
};
