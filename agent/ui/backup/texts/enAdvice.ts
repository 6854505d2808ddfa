/** The English advice about backups and the spare admin key. */

export const enAdvice = {
  noCode: "You have no backup code of your own yet",
  noCodeText: "You need it to restore this gateway if its SD card fails.",
  alone: {
    title: "No neighbour holds your backup yet",
    text: "Until another home joins, only a backup that you have downloaded can restore this gateway.",
  },
  newer: {
    title: "A neighbour holds a newer backup",
    text: "This gateway was restored from an older one, and does not back itself up. Restore the neighbour’s backup on an empty SD card, or discard it by replacing your backup code.",
  },
  open: "Open Backup",
  noSpare: "The street has no spare admin key",
  noSpareText:
    "If the admin key is lost, nobody can change prices or add homes. The street’s administrator should create a spare key.",
  spare: "Create a spare key",
  services: "A connection lacks its password",
  servicesText:
    "No backup contains the passwords for other services. Until you enter them again, notifications or Home Assistant do not work.",
  settings: "Open Settings",
  accounts: "The street’s accounts on this gateway are out of date",
  accountsText: "The neighbours hold an encrypted copy. Fetch it with the admin key before you issue bills.",
  fetch: "Fetch the accounts",
};
