/**
 * Answers a probe that changes nothing, with one query and no lock. Most requests are such probes, because several
 * gateways check after each block that the DSO has uploaded it.
 */
import { memberIdOf } from "../../core/membership/address.ts";
import type { OpenedUpload } from "../../core/region/upload.ts";
import type { Wanted } from "../../core/region/uploadAnswer.ts";
import { verifyStatus } from "../../core/region/verifyUpload.ts";
import { type Region, streetIdOf } from "../region.ts";
import { cachedVotersOf, hasGateway } from "../streets/newestVoters.ts";
import { streetWithoutDeployments, wantedOf } from "../streets/storedStreet.ts";
import { isAlreadyStated } from "./statedStatus.ts";

/** Returns what the region wants, or null if the upload needs a transaction. It never refuses one. */
export async function answerUnchangedProbe(region: Region, upload: OpenedUpload): Promise<Wanted | null> {
  const { genesis, rosterHistory, blocks, status } = upload;
  const lists = [rosterHistory, blocks, status.policies, status.outcomes];
  if (genesis !== null || lists.some(({ length }) => length > 0)) return null;
  const street = await streetWithoutDeployments(region.database, streetIdOf(upload.chainId));
  if (street?.chainId !== upload.chainId) return null;
  // The time of the last contact is written at least once in each interval.
  if (region.now() - (street.seenAt?.getTime() ?? 0) >= street.intervalMs) return null;
  const voters = cachedVotersOf(region, street);
  if (voters === null || !hasGateway(voters, memberIdOf(upload.senderKey))) return null;
  const keys = verifyStatus(voters.chain, status);
  return keys.kind === "accept" && isAlreadyStated(street, status, keys.value)
    ? wantedOf(street, street.height + 1, voters.rosterHeight)
    : null;
}
