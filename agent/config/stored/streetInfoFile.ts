/**
 * Reads a street's current names and keys, either from the genesis or from a street info file that `edso
 * street-info --json` printed on a gateway.
 */

import * as z from "zod";
import { fromHex, toHex } from "../../core/bytes.ts";
import type { OpenGap } from "../../core/ledger/reports/openGaps.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Currency } from "../../core/market/coins.ts";
import { currencyOf } from "../../core/market/policy.ts";
import { type AddressedStreet, isMemberId, type MemberId } from "../../core/membership/address.ts";
import { MEMBER_NAME } from "../../core/membership/enrolment.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { Authority } from "../../core/membership/successionStatement.ts";
import { CURRENCY_CODE } from "../../core/membership/tariff.ts";
import { MAX_GAPS } from "../../core/metering/coverage.ts";
import { PUBLIC_KEY_HEX } from "../../core/signature.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";

/** The facts about a street that a signer needs when working away from its gateways. */
export type StreetInfo = {
  /** Where the facts come from, for use in messages: the genesis, or the street info at a given height. */
  readonly source: string;
  readonly street: AddressedStreet;
  readonly currency: Currency;
  /** The directory key, encrypted for the current GridAdmin and its successor. */
  readonly directoryKey?: Uint8Array;
  /** Compressed P-256 keys in hex. */
  readonly keys: Readonly<Record<Authority, { readonly key: string; readonly successor: string | null }>>;
  readonly members: readonly {
    readonly name: string;
    readonly address: MemberId;
    readonly isVoter: boolean;
    readonly openGaps?: readonly OpenGap[] | undefined;
  }[];
  /**
   * Whether `openGaps` is available. It is false for the genesis and for street info from a release that does
   * not list open gaps.
   */
  readonly hasGaps: boolean;
};

/**
 * Size limit of the file. 200 members with 32 gaps each need less than 3 MB, even when pretty-printed and
 * saved as UTF-16.
 */
const MAX_BYTES = 4_194_304;
/** Long enough for any ISO 8601 timestamp. */
const MAX_TIME_CHARACTERS = 64;

const keyHex = z.string().regex(PUBLIC_KEY_HEX);
const keys = z.object({ key: keyHex, successor: keyHex.nullable() });
const address = z.custom<MemberId>((text) => typeof text === "string" && isMemberId(text));
const openGap = z.object({
  from: z.int().min(0),
  to: z.int().min(0),
  begins: z.string().max(MAX_TIME_CHARACTERS),
  ends: z.string().max(MAX_TIME_CHARACTERS),
  hasBothEnds: z.boolean(),
});
const printed = z.object({
  schema: z.literal("edso.charter/1"),
  chainId: z.string(),
  height: z.int(),
  gridAdmin: keys,
  regulator: keys,
  directoryKey: z
    .string()
    .regex(/^([0-9a-f]{2})*$/)
    .default(""),
  currency: z.string().regex(CURRENCY_CODE).optional(),
  members: z.array(
    z.object({
      name: z.string().regex(MEMBER_NAME),
      address,
      isVoter: z.boolean(),
      openGaps: z.array(openGap).max(MAX_GAPS).optional(),
    }),
  ),
});

/**
 * Returns the street's names and keys.
 *
 * @param context the ledger context read from the genesis file
 * @param path the street info file; without it, only the genesis is used
 * @throws FileError `CHARTER_REFUSED`, `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function readStreetInfo(
  { genesis, roster }: LedgerContext,
  path: string | undefined,
): Promise<StreetInfo> {
  if (path === undefined) {
    const first = (key: Uint8Array) => ({ key: toHex(key), successor: null });
    return {
      source: "the genesis",
      hasGaps: false,
      currency: currencyOf(genesis),
      street: genesis,
      keys: { "grid-admin": first(genesis.gridAdminKey), regulator: first(genesis.regulatorKey) },
      // This is a getter because the names are known only after the signer's key has decrypted the directory.
      get members() {
        return roster.members.map(({ name, id, isVoter }) => ({ name, address: id, isVoter }));
      },
    };
  }
  return parseStreetInfo(genesis, jsonOf(await readInputFile(path, MAX_BYTES)), path);
}

/**
 * Checks street info from a file or from a running gateway against the genesis.
 *
 * @param path the file or socket that it came from, for the error message
 * @throws FileError `CHARTER_REFUSED`
 */
export function parseStreetInfo(genesis: LedgerContext["genesis"], json: unknown, path: string): StreetInfo {
  const refused = (why: string) => new FileError("CHARTER_REFUSED", { path, why: `${path} ${why}` });
  const { data } = printed.safeParse(json);
  if (data === undefined) throw refused("is not the complete output of `edso street-info --json`");
  if (data.chainId !== chainIdOf(genesis)) throw refused("belongs to a different street than the genesis");
  const { height, gridAdmin, regulator, members } = data;
  return {
    source: `the street info at height ${height}`,
    street: genesis,
    currency: data.currency ?? null,
    directoryKey: fromHex(data.directoryKey),
    keys: { "grid-admin": gridAdmin, regulator },
    members,
    hasGaps: members.some(({ openGaps }) => openGaps !== undefined),
  };
}

/** Parses the file as JSON, or returns null. */
function jsonOf(saved: Uint8Array): unknown {
  try {
    return JSON.parse(decodeText(saved));
  } catch {
    return null;
  }
}
