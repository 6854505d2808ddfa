/** What the accounts screens need from the server that offers them: a gateway's web UI, or a community's. */

import type { Context } from "hono";
import type { Accounting } from "../../app/accounts/accounting.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbound } from "../../ports/outbound.ts";
import type { Report } from "./jobs.ts";
import type { Proofs } from "./proofs.ts";

export type AccountsHost = {
  readonly logger: Logger;
  readonly outbound: Outbound;
  /** The work that outlasts its request. */
  readonly work: Set<object>;
  readonly maxUploadBytes: number;
  /** The limit for files that are chosen together, if it is higher. */
  readonly maxTotalUploadBytes?: number;
  /** Null if nothing is signed and no session crosses a network, so that a change needs no further proof. */
  readonly proofs: Proofs | null;
  isOwner(context: Context): Promise<boolean>;
  /** Returns a text that changes whenever the screens' state may, or null if a ledger changes it all the time. */
  version(): Promise<string | null>;
  /** Runs `act` with the current accounts, after all earlier jobs. */
  take<Result>(report: Report, act: (accounting: Accounting) => Promise<Result>): Promise<Result>;
};
