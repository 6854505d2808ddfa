/** What planning a change needs, and what it returns. */

import type { Review } from "../../../web/accounts/accountsViews.ts";
import type { PageModules } from "../../../web/pageModules.ts";
import type { NamedFile, Plan } from "../accounting.ts";

export type PlannedChange = Review & Plan<unknown>;
export type ChangeSources = {
  readonly dataDirectory: string;
  readonly site: PageModules["site"];
  /**
   * Returns an uploaded file.
   *
   * @throws AccountsError `PAGE_UPLOAD_GONE`
   */
  upload(id: string): NamedFile;
};
