/** Schemas of the requests of the administration area. */

import * as z from "zod";
import { hash } from "../../api/commonSchemas.ts";
import { MAX_METERS, METER_SERIAL } from "../../core/membership/enrolment.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
import { detailsRequest, inviteRequest, signInRequest, signPricesRequest } from "../requestSchemas.ts";

const { name } = inviteRequest.shape;

export const namedInviteRequest = inviteRequest.extend({
  displayName: detailsRequest.shape.displayName.optional(),
});
export const withdrawRequest = z.strictObject({ name });

export const resetRequest = signInRequest.extend({
  name: z.string().max(64),
  doubts: z.array(z.enum(["membership", "accounts"])).max(2),
});
export type ResetRequest = z.infer<typeof resetRequest>;

const meter = z.strictObject({
  serial: z.string().regex(METER_SERIAL),
  registersWh: z.array(z.int().min(0)).min(1).max(2),
});
export const homeChange = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("upgrade") }),
  z.strictObject({ kind: z.literal("move-out"), account: z.string().regex(/^\d{1,6}$/) }),
  z.strictObject({
    kind: z.literal("close-gap"),
    name,
    to: z.int().min(0),
    meters: z.array(meter).max(MAX_METERS),
  }),
]);
export type HomeChange = z.infer<typeof homeChange>;

/** A request to sign the review with this `hash`. Without a key file, `passphrase` holds the owner's password. */
export const signHomeRequest = signPricesRequest
  .pick({ hash: true, sealedKey: true, passphrase: true })
  .partial({ sealedKey: true })
  .extend({ change: homeChange });
export type SignHomeRequest = z.infer<typeof signHomeRequest>;

/** The operation checks the URL and the certificates, and the limit of the request bounds them. */
export const linkChange = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("connect"),
    url: z.string(),
    caPem: z.string().nullable(),
    delegate: z.boolean(),
  }),
  z.strictObject({ kind: z.enum(["end-delegation", "disconnect", "forbid", "allow"]) }),
]);

export const signLinkRequest = signHomeRequest.extend({ change: linkChange });
export type SignLinkRequest = z.infer<typeof signLinkRequest>;

/** The operation checks the names, which are aliases while a gateway lacks the street's directory. */
const gatewayNames = z.array(z.string().max(128)).max(MAX_MEMBERS);
export const recoveryStep = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("request"), gone: gatewayNames, without: gatewayNames.optional() }),
  z.strictObject({ kind: z.enum(["withdraw", "complete"]) }),
]);

/** With `isWords`, `passphrase` holds the spare key's words. */
export const signRecoveryRequest = signHomeRequest.extend({
  change: recoveryStep,
  isWords: z.boolean().optional(),
});
export type SignRecoveryRequest = z.infer<typeof signRecoveryRequest>;

export const confirmRecoveryRequest = signInRequest.extend({ id: hash });
