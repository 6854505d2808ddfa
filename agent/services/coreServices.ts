/** The services that every gateway runs. */

import type { ChangeQueue } from "./changes/changeQueue.ts";
import type { Duties } from "./duties/duties.ts";
import type { SharedServices } from "./sharedServices.ts";
import type { Agreement } from "./startAgreement.ts";
import type { Metering } from "./startMetering.ts";
import type { VotingRight } from "./voting/votingRight.ts";

export type CoreServices = SharedServices &
  Metering & {
    readonly changes: ChangeQueue;
    readonly votingRight: VotingRight;
    readonly duties: Duties;
    readonly agreement: Agreement;
  };
