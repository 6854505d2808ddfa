/** The setup wizard's English texts. To add a language, translate copies of this file and its imports. */

import { enAdmission } from "./enAdmission.ts";
import { enGateway } from "./enGateway.ts";
import { enInvitations } from "./enInvitations.ts";
import { enMeters } from "./enMeters.ts";
import { enOwnGateway } from "./enOwnGateway.ts";
import { enPrices } from "./enPrices.ts";
import { enRecordTerms } from "./enRecordTerms.ts";

const homes = (count: number) => (count === 1 ? "1 home" : `${count} homes`);

export const en = {
  title: "Gateway setup",
  step: (at: number) => `Step ${at} of 3`,
  steps: ["Meters", "Street", "Done"],
  next: "Continue",
  back: "Back",
  lost: "The gateway is not responding",
  lostText:
    "Check that it is plugged in and that this device is on the same network. The page reconnects automatically.",
  code: {
    title: "Set up your gateway",
    lead: "Enter the gateway’s setup code to start.",
    label: "Setup code",
    hint: "The code has eight characters, such as K7QM-2X9F. A new gateway has it on its label, and later it is on the handover sheet. “sudo edso street code” prints it.",
    wrong: (tries: number) =>
      `Incorrect setup code. ${tries === 1 ? "1 attempt" : `${tries} attempts`} left before a one-minute lockout.`,
    closed: (seconds: number) => `Too many failed attempts. Try again in ${seconds} seconds.`,
  },
  meters: enMeters,
  street: {
    title: "Join or create a street",
    lead: (name: string) => `${name} is ready. A street is a group of homes that share energy.`,
    join: "Join a street on this network",
    joinText: "This shortcut needs no invitation, but works only if the homes share one router.",
    begin: "Create a street",
    beginText: "Do this in one home only. You then invite the other homes.",
    change: "Change name or meters",
    codeTitle: "This home’s setup code",
    codeText: "Enter this code in the setup wizard of the gateway that creates the street.",
    waiting: "Waiting to be added. There is nothing more to do here, so you can leave.",
    confirmed: (founder: string) => `${founder} has added this home`,
    confirmedText:
      "The street starts when all homes have been added. There is nothing more to do here, so you can leave.",
    notListed:
      "If the other gateway does not list this home, the two are not on the same network. Go back and join with an invitation.",
    stuck: "Is the street not starting?",
    stuckText: (code: string) =>
      `Another gateway on this network can add this home with the setup code ${code}. You can also stop waiting and choose again.`,
    leave: "Stop waiting",
  },
  records: enRecordTerms,
  terms: {
    who: "Who decides on prices and new homes?",
    shares: {
      "": "The admin key holder",
      "1/2": "A majority of the homes",
      "2/3": "Two thirds of the homes",
      "3/4": "Three quarters of the homes",
    },
    shareText:
      "Voting cannot be turned off later. Each home votes on its dashboard, and new homes can join only after a vote.",
    heading: "Choose the street’s settings",
    title: "Is the street connected to the public grid?",
    warning: "You cannot change this after the street has been created.",
    gridTied: "Yes, grid-connected",
    gridTiedText: "A supplier covers any shortfall and buys any surplus.",
    islanded: "No, off-grid",
    islandedText:
      "There is no supplier to cover a shortfall, so homes are asked to reduce their consumption. At night, without wind or a battery, they can use only what they generate themselves.",
    interval: "Trading interval",
    quarterHour: "15 minutes",
    hour: "One hour",
    intervalText:
      "Choose one hour if the utility’s meters send their counters only once an hour, as in Norway. You cannot change this later.",
    name: "Name of the street",
    nameSeen: (name: string) => `The street’s permanent name will be ${name}.`,
    missing: "Answer the question about the grid, and enter the street’s name.",
  },
  neighbours: {
    title: "How the other homes join",
    router: {
      question: "Do the homes share one router?",
      own: {
        title: "No, they have their own routers",
        text: "You invite each home once the street is created.",
      },
      shared: { title: "Yes, they share one router", text: "The gateways find each other on this network." },
    },
    emptyText:
      "No other gateway is waiting on this network. A home that shares this router appears here once its meters are set up, unless it is on a guest Wi-Fi.",
    code: (name: string) => `Setup code of ${name}`,
    confirm: "Add",
    confirmed: "Added",
    two: "A street of two homes stops settling whenever one gateway is off, and catches up when it is back. With three or more, settlement continues.",
    three:
      "With three homes, settlement continues if one gateway is off. You need at least four homes to be protected if someone tampers with a gateway.",
    enough: "Settlement continues even if one gateway fails or is tampered with.",
    done: (count: number) => `Continue with ${homes(count)}`,
    beginAlone: "Continue and invite later",
    addLater: "Continue and add homes later",
    noPort: "Without either, you must forward TCP port 4001 on the router yourself, or use a relay.",
    near: "Homes on this network",
    nearText: "Enter the setup code that each home’s gateway shows.",
    remove: "Remove the added homes",
  },
  key: {
    title: "Protect the admin key",
    lead: "You need the street’s admin key to change prices and to add homes. Choose a passphrase to encrypt the key file.",
    first: "Passphrase",
    second: "Confirm passphrase",
    show: "Show passphrase",
    hint: "Four unrelated words are easy to remember and hard to guess.",
    short: (missing: number) =>
      missing === 1 ? "Enter at least 1 more character." : `Enter at least ${missing} more characters.`,
    guessable: "This is too easy to guess. Avoid repetition, sequences such as 1234, and common words.",
    strong: "This passphrase is strong enough.",
    differ: "The passphrases do not match.",
    begin: "Create the street",
    beginning: "Creating the street. This takes a few seconds.",
    saveTitle: "Save the admin key now",
    saveText:
      "The gateway deletes its copy when you finish. If you lose the key file or its passphrase, only the spare key can replace the admin key. Do not edit the file.",
    save: "Download file",
    saved: "Select the saved file, to check it",
    savedDone: "Finish setup",
    missing: "Choose a stronger passphrase first.",
  },
  admission: enAdmission,
  settled: {
    title: "Setup is complete",
    tasks: {
      invite: {
        name: "Invite a home",
        text: "Create an invitation for each home, and leave this gateway on.",
      },
      sheet: {
        name: "Handover sheet",
        text: "Print the sheet. With it, the household sets its password on its own device.",
      },
      dashboard: { name: "Open dashboard", text: "The household has set its password." },
    },
    done: "Done",
    details: "Readings and connections",
    street: (street: string, count: number) => `${street}, ${homes(count)}`,
    code: (code: string) => `New setup code: ${code}`,
    codeText: "The previous setup code no longer works.",
    hasLeft: "This home has left the street",
    hasNot: "Not reached yet",
    hasNotText:
      "A gateway that has not been reached receives the street’s configuration automatically when it comes online. Leave this gateway on until then.",
    noBlock: "The first interval is being measured. The first block follows when it ends.",
    blocks: (count: number) => `The ledger has ${count === 1 ? "1 block" : `${count} blocks`}.`,
    noAgent: "The gateway is starting. This can take up to a minute.",
    clock: "The gateway reads the meters, but cannot sign readings or create invitations.",
    neverRead: "No reading yet",
    reading: (age: string) => `Last read ${age}`,
    neighbours: (connected: number, all: number) => `${connected} of ${all} other gateways online`,
    admit: "Add a home on this network",
    admitText: "If your street uses member voting, the homes then vote on the new home.",
    admitted: (name: string) => `${name} has been added.`,
    unreached: "No other home can be reached",
    unreachedText:
      "This is normal for a few minutes after joining. If it lasts, check that the other gateways are on and that each home is online. Between different routers, the street needs automatic connections, a relay, or a home that accepts connections on TCP port 4001.",
    noAgentText:
      "If it takes longer, run “sudo edso doctor” on the gateway. Without the service, run “edso start”.",
    admitName: "Home",
    admitMissing: "Enter the home’s setup code.",
  },
  keep: {
    title: "Who keeps which code?",
    holders: [
      {
        who: "The household keeps its password, its handover sheet and its backup code.",
        what: "On the sheet, the recovery code replaces a forgotten password, and the setup code opens this wizard. The backup code opens backups, and has a sheet of its own.",
      },
      {
        who: "The street’s administrator keeps the admin key file and its passphrase.",
        what: "Together they change prices and add homes. The spare key belongs in another place.",
      },
      {
        who: "Nobody needs to keep the other two codes.",
        what: "The owner code sets the first password, and an invitation code admits one home. Each works once.",
      },
    ],
  },
  roles: enGateway.roles,
  clock: enOwnGateway.clock,
  own: enOwnGateway.own,
  invite: enInvitations.invite,
  invited: enInvitations.invited,
  automatic: enInvitations.automatic,
  prices: enPrices.prices,
  summary: enPrices.summary,
  change: enPrices.change,
  refusals: {
    ...enOwnGateway.refusals,
    ...enInvitations.refusals,
    ...enPrices.refusals,
    PAGE_NOT_NOW: "The setup was changed from another device. The page now shows the current state.",
    PAGE_SECRET_USED: "The gateway has received this request twice. Check the result before you repeat it.",
    PAGE_STARTED_ANEW: "The gateway has restarted. Please try again.",
    PAGE_METERS_CHANGED: "The meters have changed since the last scan. Scan again.",
    PAGE_METER_KEY: "A key has 32 characters, each 0 to 9 or A to F.",
    PAGE_KEY_NOT_SAVED: "This is not the new admin key. Download the file again, and select it.",
    PAGE_METER_ADDRESS: "This is not a network address. Enter one such as 192.168.1.20.",
    PAGE_METERS_UNLIKE:
      "Meters on the same bus must use the same baud rate and parity. Change the settings on the meters, then scan again.",
    CLI_FILE_UNWRITABLE:
      "The gateway cannot write a file. If its settings are in /etc/edso/edso.yaml, a browser cannot change them. Ask your installer to set automatic connections, the open port or the relay server there, then try again.",
    PAGE_BAD_REQUEST: "One of the values is invalid. Check your input.",
    FOUNDING_CODE_WRONG: "This is not that home’s setup code.",
    FOUNDING_CODE_MALFORMED: "A setup code has eight characters, such as K7QM-2X9F.",
    FOUNDING_DOOR_CLOSED: "Too many failed attempts. That gateway is locked for one minute.",
    FOUNDING_UNREACHABLE: "That gateway is not responding. Check that it is switched on.",
    FOUNDING_NOT_FOUND:
      "That home is no longer visible on the network. Check that its gateway is switched on.",
    FOUNDING_AMBIGUOUS: "Two homes have this name. Rename one of them.",
    FOUNDING_TERMS_OPEN:
      "Not every home has accepted the terms for detailed consumption. Ask these homes to accept them in their setup wizard, then try again: %.",
    PAGE_REGULATOR_INVALID: "This is not a valid key of a Regulator. Check it and try again.",
    FOUNDING_TAKEN: "Another home in the street already uses this name or this meter.",
    FOUNDING_LEFT:
      "A home that you added is no longer available. Go back, remove the added homes and add the others again.",
    FOUNDING_ALONE: "A street needs at least two homes.",
    FOUNDING_OTHER_STREET: "The homes were added to a street with a different name.",
    FOUNDING_KEY_FORMER: "This admin key has been replaced. Select the file with the new key.",
    FOUNDING_KEY_OTHER: "This admin key belongs to another street.",
    ADMIN_KEY_PASSPHRASE: "The passphrase is incorrect for this key file.",
    ADMIN_KEY_FOREIGN: "This is not an admin key file.",
    ADMIN_KEY_DAMAGED: "The key file is damaged.",
    FOUNDING_NO_HOUSEHOLD: "This home’s meters have not been set up yet.",
    FOUNDING_IN_STREET: "This home already belongs to a street.",
    FOUNDING_NO_STREET: "This home does not belong to a street yet.",
    FOUNDING_STREET_NAME: "The street name is invalid. Use letters (a to z), digits and hyphens.",
    FOUNDING_REFUSED: "That gateway rejected the request. It may already belong to a street.",
    FOUNDING_INTERVAL: "This interval length is not supported.",
    FOUNDING_CLOCK: "The gateway’s clock is not set. Set it, then try again.",
    FOUNDING_MALFORMED: "The device that responded is not an edso gateway, or it runs a different version.",
    BACKUP_PASSPHRASE_WEAK: "This passphrase is too easy to guess. Choose another one.",
    API_UNREACHABLE: "The gateway is still starting. Try again in a minute.",
    API_LINE_LENT: "Another command is using the meter bus. Try again in a minute.",
    PAGE_MEMORY_UNWRITABLE: "The gateway cannot write to the SD card. The card may be full or worn out.",
    DRIVER_PORT_OPEN: "The gateway cannot open the port to the meter.",
    DRIVER_TIMEOUT: "The meter is not responding.",
  } as Readonly<Record<string, string>>,
  refused: (code: string) => `The request failed (${code}).`,
};

export type Texts = typeof en;
