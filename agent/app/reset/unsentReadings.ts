/** Keeps a reset from deleting readings that the street still needs. */

import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { readOwnEnrolment } from "../../config/stored/ownEnrolment.ts";
import { isAgentError } from "../../core/errors.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import type { Verify } from "../../core/signature.ts";
import { leavingMembers } from "../admin/lowerTolerance.ts";
import type { LedgerReader } from "../dependencies.ts";
import { AppError } from "../failures/appError.ts";
import { headState } from "../ledger/reader/states.ts";
import { sourceOfStore } from "../ledger/source.ts";

type StoppedGateway = {
  readonly dataDirectory: string;
  readonly genesisFile: string;
  readonly ledger: LedgerReader;
  readonly verify: Verify;
};

/** A gateway that is stopped between a reading and its block has one, which its neighbours have already received. */
const USUAL_UNSENT = 1;

/** @throws AppError `RESET_WOULD_LOSE` if the gateway is still a member, and has readings that are in no block */
export async function refuseUnsentReadings(gateway: StoppedGateway): Promise<void> {
  const unsent = await gateway.ledger.unsentReadings().catch(unlessUnreadable(0));
  if (unsent <= USUAL_UNSENT || (await hasLeft(gateway).catch(unlessUnreadable(false)))) return;

  throw new AppError("RESET_WOULD_LOSE", { why: `${unsent} of its readings are in no block` });
}

/** The neighbours may disconnect before a gateway has the block with which its removal takes effect. */
async function hasLeft({ dataDirectory, genesisFile, ledger, verify }: StoppedGateway): Promise<boolean> {
  const own = await readOwnEnrolment(dataDirectory);
  if (own === null) return false;

  const self = enrolledMember(own.body);
  const context = await readGenesisFile(genesisFile, verify);
  const state = await headState({ source: sourceOfStore(ledger), context });
  return !contextOfNext(context, state).roster.byId.has(self) || leavingMembers(state, []).includes(self);
}

/** A reset is also the way to clear a gateway whose files are damaged. */
function unlessUnreadable<Value>(otherwise: Value): (error: unknown) => Value {
  return (error) => {
    if (isAgentError(error)) return otherwise;
    throw error;
  };
}
