/** The schema of an entry of the audit log. */
import * as z from "zod";

export const SESSION_ROLES = ["owner", "setup", "tenant"] as const;
export type SessionRole = (typeof SESSION_ROLES)[number];

// biome-ignore format: a row a subject
const ACTIONS = [
  "signed-in", "sign-in-failed", "signed-out", "session-ended",
  "password-set", "password-changed", "password-recovered", "recovery-code-set", "owner-code-created", "reset",
  "key-created", "key-removed", "tenant-code-created", "backup-code-created", "viewing-allowed", "viewing-withdrawn",
  "measurements-allowed", "measurements-withdrawn", "installer-logins-removed", "installer-removed",
  "logins-always", "logins-open", "logins-closed", "reports-allowed", "reports-ended",
  "https-required", "https-optional", "certificate-changed",
  "invited", "admitted", "invitation-withdrawn", "home-changed",
  "region-connected", "region-delegated", "delegation-ended", "region-disconnected", "uploads-forbidden", "uploads-allowed",
  "bank-details-changed", "issuer-bank-changed", "mail-server-changed", "accounts-taken-over",
  "settings-changed", "meters-changed", "update-requested", "protocol-upgraded",
  "backup-made", "copy-downloaded", "restored", "continued-alone", "spare-key-named", "spare-key-used",
  "recovery-requested", "recovery-withdrawn", "recovery-confirmed", "recovery-signed",
] as const;

export const auditEntry = z.object({
  atMs: z.int(),
  action: z.enum(ACTIONS),
  role: z.enum(SESSION_ROLES).optional(),
  subject: z.string().optional(),
  address: z.string().optional(),
});
export type AuditEntry = Readonly<z.infer<typeof auditEntry>>;
