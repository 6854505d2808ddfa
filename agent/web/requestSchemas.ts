/** Schemas of the request bodies that the web UI sends. */

import * as z from "zod";
import { KEY_NAME } from "../config/stored/ownerFiles.ts";
import { fromHex } from "../core/bytes.ts";
import { isMicrogridId } from "../core/membership/address.ts";
import { isMajority } from "../core/membership/constitution.ts";
import { isDisplayName, isStreetName } from "../core/membership/displayName.ts";
import { FUELS, MAX_METERS, MEMBER_NAME, METER_ROLES, METER_SERIAL } from "../core/membership/enrolment.ts";
import { KEEP_DAYS } from "../core/membership/keepDays.ts";
import { RECORD_DAYS } from "../core/membership/recordTerms.ts";
import { SEALED_CHARACTERS } from "../core/membership/requestSubject.ts";
import { SHARING_CHOICES } from "../core/membership/sharing.ts";
import { MAX_WEEKLY_PRICES, PRICE_NAMES, SUPPLIER_PAYERS } from "../core/membership/tariff.ts";
import { isPublicKey, PUBLIC_KEY_HEX } from "../core/signature.ts";

/** Upper bound for an encrypted passphrase, which always has the same length. */
const MAX_PASSPHRASE = 2_048;
/** Long enough for a path under /dev/serial/by-path. */
const MAX_PORT = 300;
const MAX_CODE = 64;
const MAX_SESSION_IDS = 1_000;
/** An encrypted admin key is smaller than one kilobyte. */
const MAX_SEALED_KEY = 16_384;
const MAX_CONNECTION_W = 1_000_000;
/** Long enough for any amount, date or time zone name, so that a typing error gets its own message. */
const MAX_TYPED = 80;
/** Fits a name, a phone number and an email address. */
const MAX_CONTACT = 120;

/** A passphrase, encrypted for the state's `wordKey`, because a proxy reaches the gateway over plain HTTP. */
const passphrase = z.base64().max(MAX_PASSPHRASE);
/** A short code, encrypted in the same way. */
const code = passphrase.length(SEALED_CHARACTERS);
export const publicKey = z.string().refine((key) => PUBLIC_KEY_HEX.test(key) && isPublicKey(fromHex(key)));
const memberName = z.string().regex(MEMBER_NAME);
const displayName = z.string().refine(isDisplayName);

export const emptyRequest = z.strictObject({});

export const sessionRequest = z.strictObject({ code });

export const clockRequest = z.strictObject({ nowMs: z.int().min(0) });

export const openPortRequest = z.strictObject({ isAllowed: z.boolean() });

export const detailsRequest = z.strictObject({
  displayName,
  contact: z
    .string()
    .max(MAX_CONTACT)
    .regex(/^[^\p{Cc}\p{Bidi_Control}]*$/u),
});
export type DetailsRequest = z.infer<typeof detailsRequest>;

export const scanRequest = z.strictObject({
  sweep: z.enum(["short", "full"]),
  /** A port that the gateway does not list, such as the address of a network meter. */
  port: z.string().max(MAX_PORT).optional(),
});

const meterId = z.string().max(MAX_PORT + 128);
/** A meter's keys, one on each line and encrypted like a passphrase. */
export const meterKeyRequest = z.strictObject({ id: meterId, keys: passphrase });
/** The password or token of a device on the network, encrypted like a passphrase. */
export const deviceLoginRequest = z.strictObject({ id: meterId, secret: passphrase });

const chosenMeter = z.strictObject({
  id: meterId,
  kind: z.string().max(64),
  serial: z.string().regex(METER_SERIAL),
  role: z.enum(METER_ROLES),
  fuel: z.enum(FUELS).nullable(),
  invert: z.boolean(),
  generationBehind: z.boolean().optional(),
});
/** A meter from the scan, with the role and settings that the installer chose. */
export type ChosenMeter = z.infer<typeof chosenMeter>;

export const householdNameRequest = z.strictObject({ name: memberName });

export const householdRequest = z.strictObject({
  name: memberName,
  displayName: displayName.optional(),
  meters: z.array(chosenMeter).min(1).max(MAX_METERS),
  connectionW: z.int().min(1).max(MAX_CONNECTION_W).optional(),
  /** Whether the owner allows the gateway to request a port mapping from the router. */
  openPort: z.boolean().optional(),
});
export type HouseholdRequest = z.infer<typeof householdRequest>;

const typed = z.string().max(MAX_TYPED).optional();
const typedWindow = z.strictObject({
  days: z.array(z.int().min(0).max(6)).max(7).readonly(),
  from: z.string().max(MAX_TYPED),
  to: z.string().max(MAX_TYPED),
  price: z.string().max(MAX_TYPED),
});
/** Prices as they were typed. A field that is absent keeps its current value, or takes its default. */
export const typedTariff = z.strictObject({
  currency: typed,
  timeZone: typed,
  supplierPaidBy: z.enum(SUPPLIER_PAYERS).optional(),
  sharing: z.enum(SHARING_CHOICES).optional(),
  networkCharge: typed,
  supplierSells: typed,
  supplierBuys: typed,
  trade: typed,
  windows: z
    .partialRecord(z.enum(PRICE_NAMES), z.array(typedWindow).max(MAX_WEEKLY_PRICES).readonly())
    .optional(),
  fee: typed,
  creditLimit: typed,
  from: typed,
  cancelScheduled: z.boolean().optional(),
});
export type TypedTariff = z.infer<typeof typedTariff>;

const inquiryDays = z.int().min(0).max(RECORD_DAYS);
const regulatorKey = z.string().regex(PUBLIC_KEY_HEX);

/** The terms for records that the screen showed, and that the household accepts. */
export const acceptTermsRequest = z.strictObject({ inquiryDays, regulatorKey });

const streetTerms = z.strictObject({
  microgridId: z.string().refine(isMicrogridId),
  mode: z.enum(["islanded", "grid-tied"]),
  /** Absent for the usual 15 minutes. Meters that send their counters once an hour need one hour. */
  intervalSeconds: z.literal(3_600).optional(),
  share: z.tuple([z.int(), z.int()]).readonly().refine(isMajority).optional(),
  tariff: typedTariff.omit({ from: true, cancelScheduled: true }).optional(),
  /** How long the homes keep the blocks. It is a term of the first policy, so it needs `tariff`. */
  keepDays: z.int().min(KEEP_DAYS.least).max(KEEP_DAYS.most).optional(),
  /** Absent if the street keeps no records. A right of inquiry needs a Regulator with a key of its own. */
  records: z
    .strictObject({ inquiry: z.strictObject({ days: inquiryDays.min(1), regulatorKey }).optional() })
    .optional(),
});
export type TermsRequest = z.infer<typeof streetTerms>;
/** The settings of a new street. Null withdraws them, as long as no home has been added. */
export const termsRequest = streetTerms.nullable();
/** The settings with the street's name as it was typed, which is stored apart from them. */
export const namedTermsRequest = streetTerms
  .extend({ displayName: displayName.optional() })
  .refine(({ displayName: typed, microgridId }) => typed === undefined || isStreetName(typed, microgridId))
  .refine(({ keepDays, tariff }) => keepDays === undefined || tariff !== undefined, { path: ["keepDays"] })
  .nullable();

export const confirmRequest = z.strictObject({ name: memberName, code });
export const createStreetRequest = z.strictObject({
  passphrase,
  /** The public key of the words that the GridAdmin has kept. */
  spareKey: publicKey.optional(),
  mayBeAlone: z.boolean().optional(),
  /** Whether the gateway uses automatic connections. Without it, the setting stays as it is. */
  isAutomatic: z.boolean().optional(),
  /** The settings and the added homes that the summary showed. */
  shown: z.strictObject({ terms: streetTerms, homes: z.array(memberName) }).optional(),
});
export type CreateStreetRequest = z.infer<typeof createStreetRequest>;
export const admitRequest = z.strictObject({
  name: memberName,
  code,
  passphrase,
  sealedKey: z.base64().max(MAX_SEALED_KEY),
});

/** The file that the user has saved. */
export const savedKeyRequest = admitRequest.pick({ sealedKey: true });

/** A request to sign the prices of a preview. `start` and `hash` are those of the preview. */
export const signPricesRequest = admitRequest.pick({ passphrase: true, sealedKey: true }).extend({
  tariff: typedTariff,
  start: z.int().min(0),
  /** The protocol version of the upgrade that the preview has shown. */
  upgradeTo: z.int().optional(),
  hash: z.string().regex(/^[0-9a-f]{64}$/),
});
export type SignPricesRequest = z.infer<typeof signPricesRequest>;

const addresses = z.array(z.string().max(MAX_PORT)).max(1);
export const inviteRequest = admitRequest
  .omit({ code: true })
  .extend({ addresses, phoneKey: z.string().regex(/^[0-9a-f]{64}$/) });
export type InviteRequest = z.infer<typeof inviteRequest>;
/** A request to join by invitation. The invitation code is encrypted like a passphrase. */
export const joinRequest = z.strictObject({
  code: passphrase,
  addresses,
  isAutomatic: z.boolean().optional(),
});

export const claimRequest = z.strictObject({
  code,
  password: passphrase,
  isOpen: z.boolean(),
  /** A prepared card needs it for its first password. */
  loginTimes: z.enum(["always", "closed"]).optional(),
  recoveryCode: passphrase.optional(),
});
export const passwordRequest = z.strictObject({
  current: passphrase,
  password: passphrase,
  recoveryCode: passphrase,
});
export const recoveryCodeRequest = z.strictObject({ password: passphrase, recoveryCode: passphrase });
export const endSessionsRequest = z.strictObject({
  ids: z.array(z.hex().max(MAX_CODE)).max(MAX_SESSION_IDS),
});
export const signInRequest = z.strictObject({ password: passphrase });
export const choicesRequest = z.union([
  z.strictObject({ isOpen: z.boolean() }),
  z.strictObject({ keepsProfile: z.boolean() }),
]);
export const keyRequest = z.strictObject({ name: z.string().regex(KEY_NAME) });
export const keyHttpRequest = keyRequest.extend({ allowsHttp: z.boolean() });
export const newKeyRequest = keyRequest.extend({ scope: z.enum(["home", "street"]).default("home") });
