/** The English advice about backups and the spare admin key. */

export const enAdvice = {
  missing: "This gateway has no known backup",
  missingText: "If its SD card fails, the street’s administrator has to admit your home again.",
  missingOnSite: "If its SD card fails, the building’s readings, accounts and bills are lost.",
  outdated: "The backup is out of date",
  gaps: {
    keys: "The gateway’s keys have changed.",
    meters: "The meters have changed.",
    epoch: "The street has been recovered since.",
    accounts: "The accounts have changed, and no other gateway has a copy.",
    neighbours: "It does not record that other gateways have joined.",
    code: "It does not open with the backup code that came with your password.",
    ledger: "This building has no full backup from the last 7 days.",
  },
  backUp: "Make a backup",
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
