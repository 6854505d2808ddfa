/** The English texts of the screens that the dashboard loads on first use. */

import { enAdmission } from "../../texts/enAdmission.ts";
import { enAccess } from "./enAccess.ts";
import { enMoney } from "./enMoney.ts";
import { enRecords } from "./enRecords.ts";

// biome-ignore format: one text per line
export const enLater = {
  access: enAccess,
  admission: enAdmission,
  counters: { generation: "Generation", consumption: "Consumption", grid: "Grid import", export: "Grid export" } as Readonly<Record<string, string>>,
  compare: {
    title: "Check your meter readings",
    text: "Compare these readings with the displays on your meters. The last digits may have advanced slightly.",
    other: "The readings do not match",
    otherText: "Another home’s meter may be connected. Please contact your installer, because your bill is based on these readings.",
    done: "Open dashboard",
  },
  neighbours: {
    summary: (when: string, energy: string) => `${when}: ${energy} traded between homes.`,
    whom: "Who sold to whom",
    yours: "Your trades",
    all: (count: number) => (count === 1 ? "1 home" : `All ${count} homes`),
    columns: ["Home", "Sold", "Bought"],
    find: "Find a home",
    notFound: "No home matches this name.",
    more: (count: number) => `Show all ${count}`,
    critical: "Priority supply",
    criticalText: (names: string) => `When energy is short, these homes are served first and curtailed last: ${names}.`,
    keeper: "Who settles the trades",
    keeperText: (name: string) => `${name} currently matches surplus to demand. The other gateways verify every result, and elect a replacement if it makes an error or goes offline.`,
    noKeeper: "The gateways are electing one of them to settle the trades.",
  },
  money: enMoney,
  why: {
    sum: "Calculation",
    times: (energy: string, price: string) => `${energy} × ${price} per kWh`,
    meters: "Your meter readings",
    start: "Opening meter reading",
    end: "Closing meter reading",
    compare: "You can compare these with your meters’ displays, which will have advanced since then.",
    proof: "Proof",
    proofText: "Readings and ledger entries are digitally signed, so any later change can be detected. You can verify them on this device.",
    check: "Verify entry",
    tamper: "Test with a 1 Wh error",
    checks: {
      sum: "The amount equals energy times price",
      meter: "The meter readings account for this energy",
      frames: "The raw meter data matches what was signed",
      signature: "Your gateway signed these meter readings",
      entry: "The entry is recorded in the ledger",
      votes: "Enough gateways confirmed the entry",
    },
    results: { well: "passed", warn: "failed", none: "not checked" },
    right: "This entry was verified on this device.",
    tampered: "With a 1 Wh error, the signature is no longer valid. Every other gateway would detect the change.",
    wrong: "Verification failed. Show this page to your street’s administrator.",
    failed: "The verification could not run. Reload the page and try again.",
    exact: "Technical details",
    key: "Public key of this gateway",
  },
  records: enRecords,
  data: {
    lead: "Your data stays in your street, except as listed below. No cloud service is needed.",
    yours: "Privacy settings",
    isOpen: "This applies to everyone on your network, including Wi-Fi guests. Changes always require the password.",
    isOpenOnSite: "This applies to everyone on your network, including Wi-Fi guests. They never see a flat’s consumption or account.",
    keepsProfile: {
      name: "Record my detailed consumption",
      text: "Your power is recorded every few seconds, which can reveal when someone is at home. Turning this off deletes the recording, including any copies held by neighbours.",
    },
    signIn: "Sign in to make changes",
    must: "Data that is always shared",
    mustText: "The gateways need this data to verify each other’s statements.",
    shared: [
      ["All homes in your street", "Your energy totals and meter readings for each interval, your trades and your balance"],
      [
        "All homes and the street’s administrator",
        "Your home’s name, your meters’ serial numbers and your connection rating",
      ],
    ],
    programs: "API keys",
    programsText: "An API key lets an application on your network read your data and the street’s ledger.",
    program: "Application name",
    nameless: "Enter a name for the application.",
    make: "Create API key",
    once: "Copy the key now. It will not be shown again.",
    remove: "Remove",
    rights: { look: "read only", change: "read and write" },
    looked: "Recent access",
    visitors: { owner: "With your password", anybody: "Without a password" },
  },
  surplus: {
    title: "Use your street’s surplus",
    lead: "The surplus signal lets a car, a water heater or a heat pump run when neighbours have power to spare. Both choices are off until you turn them on, and neither changes how you are billed.",
    claims: {
      name: "Let my devices ask for spare power",
      text: "Every home in your street can learn when a device of yours wants power, how much, and whether it runs. This can reveal when your car is at home.",
    },
    sharesPower: {
      name: "Share my home’s live power",
      text: "Every home in your street can learn your import or export about once a minute, in steps of 500 W. This can reveal large appliances and whether someone is at home. It helps your neighbours’ devices react sooner.",
    },
    fixed: "Your installer has fixed this choice in the gateway’s settings.",
    stored: "Gateways do not store these messages, but a neighbour could record them. Turning a choice off stops them at once.",
  },
};

export type LaterTexts = typeof enLater;
