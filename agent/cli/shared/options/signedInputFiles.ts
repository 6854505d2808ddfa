/**
 * Reads the files that the GridAdmin receives: members' enrolments, and policies that the Regulator signed.
 */

import { DIAL_FORM } from "../../../config/settings/multiaddress.ts";
import { readSignedFile } from "../../../config/stored/signedFile.ts";
import { decode } from "../../../core/codec.ts";
import {
  type Enrolment,
  enrolment,
  MAX_ENROLMENT_BYTES,
  validateEnrolment,
  validateEnrolmentForm,
} from "../../../core/membership/enrolment.ts";
import { type GenesisBody, MAX_MEMBERS } from "../../../core/membership/genesis.ts";
import { type SignedPolicy, signedPolicy } from "../../../core/membership/policy.ts";
import type { Verify } from "../../../core/signature.ts";
import { reject } from "../../../core/verdict.ts";
import { FileError } from "../../../files/fileError.ts";

/** The largest policy that a genesis accepts, with the maximum number of price steps and members. */
const MAX_POLICY_FILE_BYTES = 262_144;
const YEAR_MS = 31_556_952_000;
/**
 * A policy that lies further from the present than this was almost certainly signed for another interval
 * length. Intervals are counted from 1970, so any other common length shifts the dates by more.
 */
const MAX_YEARS_OFF = 15;

/**
 * Reads an enrolment from `edso init`, verifies its signature, and checks that it is for the street
 * `microgridId`.
 *
 * @throws FileError `ENROLMENT_REFUSED`, `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function readEnrolmentFile(
  path: string,
  microgridId: string,
  verify: Verify,
  checksArrangement = false,
): Promise<Enrolment> {
  const validate = checksArrangement ? validateEnrolment : validateEnrolmentForm;
  const enrolled = await readSignedFile<Enrolment>(path, {
    kind: "an enrolment",
    code: "ENROLMENT_REFUSED",
    maxBytes: MAX_ENROLMENT_BYTES,
    validate: (bytes) => {
      const decoded = decode(bytes, enrolment, MAX_ENROLMENT_BYTES);
      const verdict = decoded.kind === "accept" ? validate(decoded.value, verify) : decoded;
      if (verdict.kind !== "accept") return verdict;
      const { addresses } = verdict.value.body;
      // Gateways skip addresses that they cannot dial. So reject the enrolment only if it has addresses and
      // none is a multiaddress.
      if (addresses.length === 0 || addresses.some((address) => address.startsWith("/"))) return verdict;
      return reject("ENROLMENT_ADDRESS", `${JSON.stringify(addresses[0])} is not ${DIAL_FORM}`);
    },
  });
  const enrolledIn = enrolled.body.microgridId;
  if (enrolledIn === microgridId) return enrolled;
  const why = `${path}: ENROLMENT_MICROGRID it is for the street ${enrolledIn}, not ${microgridId}`;
  throw new FileError("ENROLMENT_REFUSED", { path, enrolledIn, why });
}

/**
 * Reads all enrolments before failing, so that one run lists every rejected file.
 *
 * @throws FileError `GENESIS_REFUSED`, and the errors of {@link readEnrolmentFile}
 */
export async function readEnrolmentFiles(
  paths: readonly string[],
  microgridId: string,
  verify: Verify,
): Promise<readonly Enrolment[]> {
  if (paths.length > MAX_MEMBERS)
    throw new FileError("GENESIS_REFUSED", {
      why: `${paths.length} enrolments were given; a street has at most ${MAX_MEMBERS} members`,
      fix: "split them into two streets",
    });
  const members: Enrolment[] = [];
  const refused: FileError["detail"][] = [];
  for (const path of paths) {
    try {
      members.push(await readEnrolmentFile(path, microgridId, verify, true));
    } catch (error) {
      if (!(error instanceof FileError) || error.code !== "ENROLMENT_REFUSED") throw error;
      refused.push(error.detail);
    }
  }
  if (refused.length === 0) return members;
  const distinctValues = (key: string) => [...new Set(refused.map((detail) => detail[key]))];
  const [theirs, ...others] = distinctValues("enrolledIn");
  if (members.length === 0 && theirs !== undefined && others.length === 0)
    throw new FileError("ENROLMENT_REFUSED", {
      why: `ENROLMENT_MICROGRID every enrolment is for the street ${theirs}, not ${microgridId}`,
      fix: `use --street ${theirs}`,
    });
  const fix = distinctValues("fix").filter(Boolean).join("; ");
  throw new FileError("ENROLMENT_REFUSED", {
    why: distinctValues("why").join("; "),
    ...(fix === "" ? {} : { fix }),
  });
}

/**
 * Reads a policy from `edso policy sign`, and checks that its dates are plausible for the street's interval
 * length. It does not verify the signature.
 *
 * @throws FileError `POLICY_REFUSED`, `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function readSignedPolicy(
  path: string,
  { intervalMs, firstInterval }: Pick<GenesisBody, "intervalMs" | "firstInterval">,
  nowMs: number,
): Promise<SignedPolicy> {
  const signed = await readSignedFile(path, {
    kind: "a signed policy",
    code: "POLICY_REFUSED",
    maxBytes: MAX_POLICY_FILE_BYTES,
    validate: (bytes) => decode(bytes, signedPolicy, MAX_POLICY_FILE_BYTES),
  });
  const { from, to } = signed.policy;
  const yearOf = (interval: number) => 1970 + Math.floor((interval * intervalMs) / YEAR_MS);
  const present = Math.max(firstInterval, nowMs / intervalMs);
  if (Math.max(yearOf(from) - yearOf(present), yearOf(firstInterval) - yearOf(to)) <= MAX_YEARS_OFF)
    return signed;
  const seconds = intervalMs / 1_000;
  throw new FileError("POLICY_REFUSED", {
    path,
    why: `with this street's intervals of ${seconds} s, ${path} would start in the year ${yearOf(from)}`,
    fix: `ask the Regulator to set intervalSeconds: ${seconds}, check from and to, and sign it again`,
  });
}
