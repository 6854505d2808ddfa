/** The English texts for backups, restores, the spare admin key and taking over the accounts. */

export const en = {
  backup: {
    title: "Backup",
    lead: "With a backup and its code, a new SD card takes a gateway’s place in a few minutes.",
    held: (date: string, homes: string) =>
      `Your gateway backs itself up. Its encrypted backup of ${date} is held by ${homes}.`,
    waiting: "No neighbour has the current backup yet. The gateway sends it as soon as it reaches one.",
    password: "Your password",
    passwordMissing: "Enter your password.",
    own: "A file of your own",
    make: "Make a backup",
    code: "Backup code",
    codeText: "The file opens only with this code. Keep the two apart.",
    full: "This backup also contains the ledger and the accounts, so the download can take several minutes.",
    download: "Download the backup",
    restore:
      "To restore a backup, open the setup wizard of a new gateway. A gateway that is in a street accepts none.",
    keys: "Admin key and spare key",
    accounts: "Take over the street’s accounts",
  },
  code: {
    title: "Your backup code",
    begins: (start: string) => `Your code begins with ${start}.`,
    replace: "Replace the code, because it is lost or somebody else has seen it",
    show: "Show the code",
  },
  neighbour: {
    title: "A neighbour’s gateway has failed",
    text: "You can download that home’s encrypted backup. Give the file only to that household, which opens it with its own code. Your gateway records the download.",
    needsPassword: "Sign in with the household’s password to download a neighbour’s backup.",
    none: "No gateway that is online holds a neighbour’s backup. Switch on the other gateways.",
    fetch: "Find the backup",
    found: (name: string) => `The backup of ${name}`,
    madeAt: (date: string, start: string) => `It was made on ${date}. Its backup code begins with ${start}.`,
    outdated: (homes: string) => `An older backup from ${homes} was not used.`,
    invalid: (homes: string) => `A damaged or altered backup from ${homes} was not used.`,
    download: "Download the neighbour’s backup",
  },
  alone: {
    title: "The gateway is looking for its neighbours",
    text: "It does not know any other home yet. If the street has other homes, switch their gateways on and wait. If nothing changes within half an hour, give this gateway the old one’s network address, or ask your installer.",
    isAlone: "No other home has ever joined this street",
    warning:
      "If one has joined, continuing splits the street for good. Settlements, payments and bills that the backup lacks stay lost, and a backup without the ledger starts the street from zero. A newer backup no longer fits afterwards, so make sure that you have restored the newest.",
    submit: "Continue alone",
  },
  aloneOnSite: {
    title: "The gateway is waiting for your confirmation",
    text: "It settles nothing yet, because another gateway may hold later settlements. If the building has a successor, or got a witness after this backup was made, do not continue, and ask your installer.",
    isAlone: "This is the only gateway that reads the building’s meters",
    warning:
      "If there is another one, continuing splits the building’s ledger for good. You have to enter the payments and moves that the backup lacks again, and a backup without the ledger starts from zero. A newer backup no longer fits afterwards, so make sure that you have restored the newest.",
    lastBill: "Number of the last bill that you issued",
    lastBillHint:
      "The next bill gets a higher number, even if the backup lacks this one. Enter 0 if you have issued none.",
    missingBill: "Enter the number of your last bill, or 0 if there is none.",
    wrongBill: "This is not one of the building’s bill numbers. Enter it as it is printed on the bill.",
    submit: "Continue alone",
  },
  start: {
    question: "What do you want to do?",
    new: "Set up a new gateway",
    restore: "Restore a backup",
    replace: "Replace a gateway without its backup code",
    replaceTitle: "You need a replacement invitation",
    replaceText:
      "Ask the street’s administrator to issue one for your home, in the administration area. Set up the meters below with the home’s former name, and then enter the invitation. The home keeps its account, but older statements stay in the old backup, which the neighbours keep for 60 days. Never switch the old gateway on again.",
    instead: "Restore a backup instead",
  },
  restore: {
    title: "Restore a backup",
    lead: "A neighbour can download your backup on its own gateway, under Settings and Backup.",
    file: "Backup file",
    stick: "Or the folder on a building’s USB stick",
    noStickCopy: "Select the folder on the stick whose name begins with “edso” and has the building’s name.",
    code: "Backup code or passphrase",
    codeHint: "The backup code has 20 characters, and is on the sheet that came with the handover sheet.",
    missing: "Select the backup file and enter its code.",
    open: "Open the backup",
    uploading: "Uploading the backup",
    opening: "Checking the backup",
    restoring: "Restoring the gateway. Leave it switched on.",
    review: "Is this the right backup?",
    home: "Home",
    street: "Street",
    noStreet: "None yet",
    madeAt: "Created",
    undated: (version: string) => `With edso ${version}, on an unknown date`,
    kind: "Contents",
    small: "Keys, settings and accounts",
    full: "Keys, settings, accounts and the ledger",
    meters: "Meters",
    port: (serials: string) => `Adapter for the meters ${serials}`,
    portText:
      "An adapter of the old gateway is not connected here. Select the one to which its meters are wired now.",
    noPorts:
      "An adapter of the old gateway is not connected here. Plug it in, or plug in its replacement and open the backup again.",
    samePort: "I will plug in the old adapter",
    serviceFiles:
      "No backup contains the passwords for other services. Enter them again under Settings afterwards.",
    isOff: "The old gateway is switched off, and will never run again",
    isOffMissing: "Two gateways must never run with the same keys. Confirm that the old one is switched off.",
    start: "Restore this gateway",
    other: "Choose another file",
    done: "The gateway is restored",
    doneText:
      "It fetches what it has missed from its neighbours. The household sets its password again, so print a new handover sheet.",
  },
  keys: {
    title: "Admin key and spare key",
    lead: "A spare key can take the place of a lost admin key. Without one, a lost admin key cannot be replaced.",
    admin: "Admin key",
    spare: "Spare key",
    states: {
      none: "None",
      naming: "A new spare key is waiting for the street’s confirmation.",
      named: "Ready",
      "taking-over":
        "The admin key is being replaced, which takes four intervals. Leave this gateway on, and keep the used words until the spare key is ready.",
      unsupported: "The street needs a newer protocol version first.",
    },
    pending: "One step remains",
    pendingText: "The new admin key cannot change prices yet. Create a new spare key to complete the change.",
    create: "Create a spare key",
    replace: "Create a new spare key",
    replaceText: "The present spare key stops working once the new one is confirmed.",
    passphrase: "Passphrase of the spare key",
    sign: "Confirm the spare key with the admin key.",
    name: "Confirm the spare key",
    lost: "The admin key is lost or stolen",
    lostText:
      "The spare key gives you a new admin key and a new spare key. The former keys stop working, open invitations become void, and every home is told. If you can, use the treasurer’s gateway, so that you need not confirm the treasurer again.",
    isFile: "My spare key is a file",
    file: "Spare key file",
    first: "Passphrase for the new admin key",
    second: "Confirm the new passphrase",
    weak: "This passphrase is too easy to guess. Use at least four unrelated words.",
    differ: "The two passphrases differ.",
    createAdmin: "Create a new admin key",
    saveTitle: "Save the new admin key",
    download: "Download the new admin key",
    saved: "Select the saved file, to check it",
    savedMissing: "Download the new admin key, and select the saved file.",
    next: "Continue",
    cancel: "Cancel",
    takeOver: "Replace the admin key",
  },
  accounts: {
    title: "The street’s accounts",
    lead: "One gateway writes the street’s bills and bank details, and its neighbours hold an encrypted copy. With the admin key, this gateway can fetch that copy and take over.",
    none: "The ledger names no treasurer’s gateway, or this gateway is still starting.",
    gone: "a gateway that has left the street",
    current: "This gateway writes the accounts, and they are up to date.",
    outdated: "This gateway writes the accounts, but lacks the newest ones.",
    other: (name: string) =>
      `The accounts are written on ${name}. Make sure that nobody is working on them there.`,
    waiting: "The handover takes effect once the street has confirmed it.",
    behind: "This gateway is still catching up with its neighbours.",
    open: "Open the accounts",
    which: "If that does not work",
    choices: {
      current: ["Fetch the current accounts", "Nothing is lost while the former treasurer’s gateway is on."],
      newest: ["Use the newest accounts that still exist", "Only if no neighbour has the current copy."],
      own: ["Keep this gateway’s accounts", "Only if a neighbour became the treasurer by mistake."],
    },
    review: "Review the handover",
    has: (isCopy: boolean, bills: number, files: number) =>
      `${isCopy ? "The neighbours’ copy replaces this gateway’s accounts." : "This gateway keeps its accounts."} Bills: ${bills}. SEPA files: ${files}.`,
    lostBills: (from: number, to: number) =>
      `Bills ${from} to ${to} are lost. Their numbers stay unused, and you bill their periods again.`,
    lostFiles: (from: number, to: number) =>
      `SEPA files ${from} to ${to} are lost. You can create new ones after you have imported the bank’s statements.`,
    unconfirmed:
      "This gateway writes the accounts. Households are asked to pay only once the administrator has confirmed that.",
    confirm: "Confirm the treasurer",
    destinations: { payee: "Payee", iban: "IBAN", mailServer: "Mail server" },
    notSet: "Not set yet",
    changed: (former: string) => `This differs from the present settings of this gateway (${former}).`,
    discards: (bills: number, files: number) =>
      `The former treasurer’s bills (${bills}) and SEPA files (${files}) are disregarded, so their orders can be repeated.`,
    fromUnconfirmed: (adjustments: number | null, ibans: number | null) =>
      `The former treasurer was not confirmed. Households will be asked to pay to its IBAN, and its adjustments (${adjustments ?? "unreadable"}) and the members’ IBANs (${ibans ?? "unreadable"}) decide the payouts. If it should not have kept the accounts, choose “Keep this gateway’s accounts” under “If that does not work”.`,
    isTrusted: "The former treasurer kept these accounts on the street’s behalf",
    isTrustedMissing: "Confirm that these are the street’s accounts, or keep this gateway’s.",
    keepsSettings:
      "The former treasurer’s billing details are missing, invalid or have another IBAN, so they are not adopted. The gateway keeps any that exist in accounts/former-bill.yaml.",
    isChecked: (ibans: string) => `I have checked that households should pay to ${ibans}`,
    unreadBills: (count: number) =>
      `The newest bills of ${count} homes cannot be read, so their IBAN is unknown. Check it before you put their files back.`,
    billedIbans: (ibans: string) => `Issued bills ask for payment to another IBAN: ${ibans}.`,
    mayLackChanges:
      "The former treasurer’s last changes may be missing: bills, SEPA files, bank details and adjustments.",
    unprotected: (homes: string) =>
      `Make sure that the gateways of ${homes} are up to date. Each is offline, or its version does not check whether the treasurer is confirmed.`,
    takeOver: "Take over the accounts",
    unreconciled: "SEPA files were lost",
    unreconciledText:
      "Wait until the bank has executed or deleted them, and import its statements. Otherwise a household could be debited twice.",
    reconciled: "I have imported the statements",
  },
  complete: {
    admin: "Administration",
    settings: "Settings",
    code: "The household needs this backup code if the gateway fails. It is printed with the handover sheet.",
  },
  refusals: {
    BACKUP_FOREIGN:
      "This is not a backup of a gateway. Select a file whose name ends in .backup or .backup.txt.",
    BACKUP_DAMAGED:
      "This file is damaged or incomplete, or is not a gateway’s backup. Use another copy of the backup.",
    BACKUP_NEWER: "A newer version of edso made this backup. Update this gateway first.",
    BACKUP_PASSPHRASE_WRONG: "This code does not open the backup. Check it and try again.",
    BACKUP_NO_COPY:
      "No gateway that is online holds a whole backup of this home. Switch on the other gateways.",
    RESTORE_NOT_EMPTY: "This gateway is already set up, so nothing was restored. Use a new SD card.",
    RESTORE_NOT_ALONE: "The gateway is no longer looking for neighbours. Reload the page.",
    RESTORE_NO_SPACE: "The SD card is too small for this backup. Use a larger one.",
    CLI_FILE_UNWRITABLE: "The gateway cannot write to its SD card. Use another card.",
    CONFIG_INVALID: "This version of edso cannot use the settings. Update this gateway first.",
    PAGE_UPLOAD_GONE: "The gateway has restarted or received another file. Open the backup again.",
    PAGE_BUSY: "Another device is working on this. Try again in a minute.",
    PAGE_NO_SESSION: "Your session does not allow this. Sign in again.",
    PAGE_REVIEW_OUTDATED: "The accounts have changed meanwhile. Review the handover again.",
    SPARE_KEY_OTHER: "This is not the street’s spare key. Use the one that was created last.",
    SPARE_KEY_WAITING: "Another change of the keys is waiting. Try again after the next interval.",
    BOOKS_BEHIND: "This gateway is still catching up. Try again in a few minutes.",
    BOOKS_BUSY: "Another change arrived at the same time. Try again.",
    TREASURER_UNRECORDED:
      "The treasurer’s last changes are not in the copy yet. Try again after the next interval.",
    TREASURER_PAYEE_UNKNOWN:
      "Nothing was taken over. Review the handover again and confirm the IBAN, or choose “Keep this gateway’s accounts” under “If that does not work”.",
    TREASURER_WAITING: "A handover is waiting. Try again after the next interval.",
    TREASURER_NO_COPY: "No gateway that is online has the current copy. Switch on the neighbours’ gateways.",
    TREASURER_WOULD_LOSE:
      "This gateway has more bills or SEPA files than the copy. Keep this gateway’s accounts.",
  } as Readonly<Record<string, string>>,
};
