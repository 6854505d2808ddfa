/** The English texts for invalid fields and for error codes. */

import type { MailObstacle } from "../../../app/accounts/mail/mailError.ts";
import type { SepaObstacle } from "../../../app/accounts/sepa/sepaIssuer.ts";

type ByKey = Readonly<Partial<Record<string, string>>>;

export const enRefusals = {
  fileFault: (column: string, message: string) => `${column} ${message}`.trim(),
  obstacles: {
    currency: "SEPA files need bills in euros.",
    iban: "Enter your IBAN under “Details”.",
    country: "The IBAN under “Details” is not from a SEPA country.",
    holder:
      "A SEPA file cannot hold the issuer’s name. Under “Details”, enter it as “Account holder” with Latin letters and digits only.",
    creditorId: "Direct debits need your “Creditor identifier”. Enter it under “Details”.",
    debitArea: "edso creates direct debits only for an IBAN from the European Economic Area.",
    bic: "Your bank is outside the European Economic Area. Enter its BIC under “Details”.",
  } satisfies Record<SepaObstacle, string> as ByKey,
  mailObstacles: {
    temporary: "The mail server has refused only temporarily. Wait, and send again later.",
    oauth:
      "This mailbox accepts no password and needs OAuth, which edso does not support. Enter a mailbox of another provider.",
  } satisfies Record<MailObstacle, string> as ByKey,
  faults: {
    name: "The name must be one line of at most 160 characters.",
    address: "The address must be one line of at most 160 characters.",
    email: "This e-mail address is not valid.",
    host: "Enter the server’s name, such as smtp.example.org.",
    port: "The port is a number, usually 587 or 465.",
    user: "Enter the user name of the mailbox in one line.",
    from: "The sender’s e-mail address is not valid.",
    holder: "The account holder must be one line of at most 160 characters.",
    accountHolder: "The account holder needs an IBAN, and has at most 70 characters.",
    iban: "Check the IBAN.",
    bic: "A BIC has 8 or 11 characters, and needs an IBAN.",
    creditorId: "Check the creditor identifier. It also needs an IBAN.",
    mandateId: "A mandate needs a reference of at most 35 Latin letters and digits.",
    mandateDate: "A mandate needs the day on which it was signed.",
    issuer: "The issuer has at most 300 characters.",
    notes: "The note has at most 800 characters.",
    footer: "The closing text has at most 800 characters.",
    currency: "The currency is a code of three letters, such as EUR.",
    taxPercent: "The tax is a percentage from 0 to 100.",
    taxNumber: "A tax number has at most 30 letters and digits.",
    taxFrom: "A tax status needs the day from which it applies.",
    taxExemption: "The reason has at most 200 characters.",
    buyerPrice: "Enter a price per kWh such as 0.14.",
    sellerPrice: "Enter a price per kWh such as 0.11.",
    memberFee: "Enter an amount such as 2.50.",
    changeFrom: "Change the tax rate or the fee too, or leave this day empty.",
    street: "An address needs a street of at most 70 characters.",
    postcode: "An address needs a postcode of at most 16 characters.",
    town: "An address needs a town of at most 35 characters.",
    country: "The country is a code of two capitals, such as DE.",
    formerCurrency: "The currency is a code of three capitals, such as CZK.",
    exchangeRate: "Enter a rate above zero, such as 1.95583.",
    currencyFrom: "A change of currency needs its first day.",
    dueDays: "Enter a whole number of days from 0 to 365.",
    text: "Enter one line of at most 160 characters.",
    bill: "Enter the number of one of this account's bills. Any days must be in its period.",
    firstDay: "Enter both days, or neither.",
    lastDay:
      "Enter a day from the first one up to today. If the tax rate changes in these days, enter one adjustment for each rate.",
    flat: "Choose a flat.",
    account: "Check the account.",
    day: "Check the day.",
    date: "Check the date.",
    register: "Enter the meter reading in kWh.",
    amount: "Enter an amount above zero, such as 31.20 or 1200. An amount such as 1.200 is ambiguous.",
  } as ByKey,
  refused: (code: string) => `edso has refused this (${code}).`,
  refusals: {
    LOST: "edso is not responding. Check the result of your last change before you repeat it.",
    API_UNREACHABLE: "The gateway software is not running. The meters keep counting.",
    PAGE_BAD_REQUEST: "Some entries are missing or not valid.",
    PAGE_NO_BILLS: "These bills are not issued yet, or are not final yet.",
    BILL_FILE_LOST: "The file of an issued bill is missing. Restore it from a backup, or issue a correction.",
    SEPA_NOT_SET_UP: "The billing details are not sufficient for a SEPA file.",
    PAGE_CHANGE_UNDER_WAY: "An earlier change is still being submitted. Try again when it has ended.",
    PAGE_DOOR_CLOSED: "There were too many failed attempts. Try again in 15 minutes.",
    PAGE_JOB_GONE: "The web UI has restarted. Check the result of your last change before you repeat it.",
    PAGE_PASSWORD_WRONG: "The password is incorrect.",
    PAGE_REVIEW_OUTDATED: "The accounts have changed, so your change was not made. Check the updated review.",
    secretMissing: "Fill in the fields above the button to confirm this change.",
    PAGE_TOO_LONG: "The file is too large. Export a shorter period.",
    ADMIN_KEY_PASSPHRASE: "The passphrase is incorrect.",
    ADMIN_KEY_FOREIGN: "This is not an admin key file.",
    ADMIN_KEY_DAMAGED: "The key file is damaged. Use another copy.",
    FOUNDING_KEY_OTHER: "This key does not belong to this street or site.",
    FOUNDING_KEY_FORMER: "This key has been replaced by a newer one.",
    COMMUNITY_BILLED_TWICE:
      "This period already has bills, from the homes’ own meters or from the grid operator’s figures. Choose another period.",
    HISTORY_NOT_UNDONE: "This cannot be undone.",
    COMMUNITY_BUSY: "The accounts were changed in the meantime. Make your change again.",
    COMMUNITY_DOUBTFUL: "The grid operator’s values for this period are doubtful.",
    COMMUNITY_HANDED_OVER:
      "These accounts were handed over, so you can only read them here. Make changes where they have moved to.",
    COMMUNITY_INCOMPLETE:
      "The grid operator’s values and the list of members do not fit together. Import the missing values, or correct the list.",
    COMMUNITY_NO_PRICE: "A price is missing for this period. Enter it under “Details”.",
    COMMUNITY_PERIOD: "This period has not ended yet. Choose days for which you have imported the values.",
    OPERATOR_FILE_FORMAT: "This is not a grid operator’s file in a layout that edso knows.",
    OPERATOR_FILE_INVALID: "The grid operator’s file cannot be read as it is.",
    OPERATOR_FILE_TOO_LARGE: "The file is too large. Export a shorter period.",
    CLI_FILE_UNREADABLE:
      "A file of the accounts cannot be read. If it is missing or damaged, restore it from a backup.",
    CLI_FILE_UNWRITABLE:
      "A file of the accounts cannot be written. The disk may be full, or the import too large.",
    TABLE_INVALID: "The file cannot be read as it is.",
    BANK_FILE_FORMAT: "This kind of file cannot be read. Export CAMT.053, MT940, CSV or xlsx.",
    BANK_FILE_INVALID: "The bank file is damaged or incomplete.",
    BANK_OTHER_ACCOUNT: "This statement belongs to another bank account.",
    BANK_OTHER_CURRENCY: "This statement is in another currency.",
    BILL_REGISTERED:
      "Your street was a registered community in this period, so the grid operator’s figures are billed. Use “edso community” for these bills.",
    BILL_UNREGISTERED:
      "Your street was not registered in this period. The suppliers have billed the shared energy, so buyers would pay for it twice.",
    BILL_NOT_SETTLED: "The ledger has not settled this period yet.",
    BILL_OVERLAPS: "An issued bill reaches beyond this period. Choose a period that contains it.",
    BOOKS_BUSY: "Another change was signed first. Try again after the next interval.",
    BOOKS_GONE: "The gateway no longer has the data for that time.",
    BOOKS_BEHIND: "This gateway does not have the street’s newest figures. Try again when it has caught up.",
    MAIL_INTERRUPTED:
      "The connection to the mail server broke. Check the state of each e-mail below, and send the rest.",
    MAIL_LOGIN: "The mail server has refused the login. Enter the user name and the password again.",
    MAIL_NO_SERVER: "No mail server is set. Enter one under “Details”.",
    MAIL_PASSWORD_NEEDED: "No password is stored for this mail server. Enter the password of the mailbox.",
    MAIL_REFUSED:
      "The mail server has refused an e-mail. Check the addresses of the sender and the recipient.",
    MAIL_TLS:
      "The mail server offers no valid encryption. Check its name, its port and the kind of encryption.",
    MAIL_UNREACHABLE: "The mail server does not respond. Check its name and its port.",
    PAGE_JOB_ENDED: "Sending has stopped unexpectedly. Check the state of each e-mail, and send the rest.",
    TREASURER_OTHER: "Another gateway writes this street’s accounts. Make the change there.",
    TREASURER_OUTDATED:
      "The accounts on this gateway are out of date. Fetch the current ones from the neighbours.",
    TREASURER_UNRECONCILED:
      "A new SEPA file could repeat a lost one. Import the bank’s statements, and confirm that under “Backup” and “Take over the street’s accounts”.",
    TREASURER_WAITING: "The accounts are being handed over. Try again after the next interval.",
    MOVE_REGISTER: "This meter reading does not fit the meter’s own readings.",
  } as ByKey,
};
