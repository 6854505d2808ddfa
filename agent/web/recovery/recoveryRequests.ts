/** Schemas of the requests for backups, restores and the spare admin key. */

import * as z from "zod";
import { MEMBER_NAME } from "../../core/membership/enrolment.ts";
import { admitRequest, inviteRequest, publicKey, scanRequest } from "../requestSchemas.ts";

const MAX_LINES = 64;
/** @source ISO 13616 */
const MAX_IBAN_CHARACTERS = 34;
/** Genuine accounts name one IBAN, or two after a change of bank. */
const MAX_IBANS = 16;
const { passphrase } = admitRequest.shape;
const id = z.hex().max(64);

export const backupRequest = inviteRequest
  .pick({ phoneKey: true })
  .extend({ password: passphrase.optional() });
export const codeRequest = backupRequest.extend({ isNewCode: z.boolean().optional() });
export const copyRequest = z.strictObject({ name: z.string().regex(MEMBER_NAME), password: passphrase });
export const shownRequest = z.strictObject({ codeStart: z.string().length(4), isKept: z.boolean() });

const count = z
  .string()
  .regex(/^\d{1,15}$/)
  .transform(Number);
/** The position of a piece in the uploaded file, and the size of the whole file. */
export const uploadQuery = z.strictObject({ at: count, size: count });
export const passphraseRequest = z.strictObject({ passphrase });
/** `ports` has the port of each bus of the preview. */
export const restoreRequest = z.strictObject({
  id,
  ports: z.array(scanRequest.shape.port.unwrap()).max(MAX_LINES),
});
export type RestoreRequest = z.infer<typeof restoreRequest>;

/** `lastBill` is the printed number of a site's last issued bill. */
export const aloneRequest = z.strictObject({ lastBill: z.string().min(1).max(32).optional() });

const keyFileRequest = admitRequest.pick({ sealedKey: true, passphrase: true });
export const nameRequest = keyFileRequest.extend({ spareKey: publicKey });
/** `spare` has the spare key's words, or the passphrase of `spareFile`. `passphrase` is that of the new admin key. */
export const createKeyRequest = passphraseRequest.extend({
  spare: passphrase,
  spareFile: admitRequest.shape.sealedKey.optional(),
});
export const replaceKeyRequest = nameRequest.extend(createKeyRequest.shape);

/** Without the `digest` of a review, nothing is changed. */
export const accountsRequest = keyFileRequest.extend({
  accounts: z.enum(["current", "newest", "own"]),
  digest: id.optional(),
  acceptedIbans: z.array(z.string().max(MAX_IBAN_CHARACTERS)).max(MAX_IBANS).optional(),
});
export type AccountsRequest = z.infer<typeof accountsRequest>;
