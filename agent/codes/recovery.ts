/** Error codes for backups, restores, the spare admin key and requested recoveries. */

// biome-ignore format: a row a code
export const RECOVERY = {
  ADMIN_KEY_REPLACED: { what: "the street's admin key was replaced with its spare key in the last week", next: "ask the GridAdmin whether this was intended; if it was not, pay no bill with a new IBAN" },
  BACKUP_CODE_MISSING: { what: "this gateway has no backup code, so it makes no copies", next: "sign in to the web UI with the password, or run `edso owner backup-code`" },
  BACKUP_MISSING: { what: "the street has no other gateway that could hold this one's backup", next: "until another home joins, only a file from Backup in the web UI or from `edso backup --full` restores this gateway" },
  BACKUP_OUTDATED: { what: "a neighbour holds a newer backup than the one from which this gateway was restored, so the gateway makes no copies", next: "restore that backup on an empty card, or discard it with `edso owner backup-code --new`" },
  RECOVERY_DECLARED_LOST: { what: "the street has been recovered without this gateway, which was declared lost", next: "ask the GridAdmin for an invitation, then reset this gateway and join with new keys" },
  RECOVERY_ELSEWHERE: { exit: 65, what: "the voters have made their recovery reports for another gateway", next: "continue the recovery in the web UI of the gateway on which it was requested" },
  RECOVERY_NOT_NEEDED: { what: "the street is settling, so it needs no recovery", next: "move out the homes that have left under Administration in the web UI" },
  RECOVERY_OUTDATED: { what: "the recovery has moved on, or its request was replaced or withdrawn", next: "look at the current state on the recovery screen of the web UI" },
  RECOVERY_RESTARTING: { what: "the agent is restarting for a recovery", next: "try again in a minute" },
  RECOVERY_SECOND: { exit: 65, what: "another recovery of this epoch has been signed, and a second one could split the street", next: "install the first recovery's genesis on every remaining gateway" },
  RECOVERY_UNABLE: { what: "this gateway cannot take part in the recovery through the web UI", next: "fix the other faults that `edso doctor` names, and keep the genesis file in the data directory; request a recovery only on a voter; otherwise recover with commands (docs/guides/recovery.md)" },
  RECOVERY_WAITING: { what: "a recovery of the street is waiting for this household's confirmation", next: "open Health in the web UI, and select Recover the street" },
  RESTORE_NO_SPACE: { what: "the disk is too small to restore this backup", next: "use a larger SD card; a restore needs three times the size of the file" },
  SPARE_KEY_MISSING: { what: "the street has no spare admin key, so a lost admin key cannot be replaced", next: "ask the GridAdmin to create one under Backup in the web UI" },
  SPARE_KEY_OTHER: { exit: 65, what: "this key is not the street's spare admin key", next: "use the spare key that was named last; each works only once" },
  SPARE_KEY_WAITING: { exit: 75, what: "another change of the admin key or the spare key is waiting for a block", next: "try again after the next block" },
  SPARE_KEY_WORDS: { exit: 65, what: "these are not the words of a spare key", next: "compare them with your paper, and enter all 24 in their order" },
};
