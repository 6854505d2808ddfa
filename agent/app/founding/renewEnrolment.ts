/** Signs this gateway's enrolment again for the street that it is about to join. */

import { join } from "node:path";
import { MAX_ADDRESSES } from "../../config/settings/multiaddress.ts";
import { ENROLMENT_FILE_NAME } from "../../config/stored/ownEnrolment.ts";
import { encode } from "../../core/codec.ts";
import { cborEnrolment, type Enrolment, enrolmentSignBytes } from "../../core/membership/enrolment.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { isOutsideAddress } from "./ownAddresses.ts";
import type { Household, OwnGateway } from "./ownGateway.ts";

/**
 * Signs a new enrolment for the given street, writes it to disk and returns it. The enrolment keeps its
 * public addresses and gets the gateway's current addresses.
 */
export async function renewEnrolment(
  gateway: OwnGateway,
  { identity, enrolment }: Household,
  microgridId: string,
): Promise<Enrolment> {
  const outside = enrolment.body.addresses.filter(isOutsideAddress);
  const addresses = [...new Set([...outside, ...gateway.addresses()])].slice(0, MAX_ADDRESSES);
  const body = { ...enrolment.body, microgridId, addresses };
  const enrolled = { body, signature: await identity.sign(enrolmentSignBytes(body)) };
  await replaceDurably(join(gateway.dataDirectory, ENROLMENT_FILE_NAME), encode(cborEnrolment(enrolled)));
  return enrolled;
}
