/** Groups the voting blockers that a neighbour can report by what has to be done about them. */

const CAUSES = ["diskFull", "diskFailing", "update", "cloned", "recovery", "rejoining"] as const;
export type ReportedCause = (typeof CAUSES)[number];

const CODES: Readonly<Record<ReportedCause, string>> = {
  diskFull: "DISK_SPACE_LOW",
  diskFailing: "DISK_READ_ONLY DISK_UNREADABLE STORE_READ STORE_WRITE JOURNAL_WRITE VOTE_NOT_DURABLE",
  update: "RULES_UNKNOWN",
  cloned: "KEY_CLONED",
  recovery: "EPOCH_RENOUNCED",
  rejoining: "AMNESIA LEDGER_BEHIND_VOTES RULES_ON_TRIAL",
};

/** Returns the cause of a blocker's error code, or null for a code that says no more or that a newer release has added. */
export function reportedCause(code: string | undefined): ReportedCause | null {
  return CAUSES.find((cause) => CODES[cause].split(" ").includes(code ?? "")) ?? null;
}
