/** The English texts of the screens that the dashboard loads on first use. */

import { en as ownBills } from "../../ownBills/texts/en.ts";
import { enAccess } from "./enAccess.ts";
import { enApiKeys } from "./enApiKeys.ts";
import { enMoney } from "./enMoney.ts";
import { enRecords } from "./enRecords.ts";

// biome-ignore format: one text per line
export const enLater = {
  access: enAccess,
  ownBills,
  counters: { generation: "Generation", consumption: "Consumption", grid: "Grid import", export: "Grid export" } as Readonly<Record<string, string>>,
  historyGap: (first: string, last: string) => `Your gateway has no figures from ${first} to ${last}, so they are missing here. Your balance includes that time.`,
  compare: {
    title: "Check your meter readings",
    text: "Compare these readings with the displays on your meters. The last digits may have advanced slightly.",
    other: "The readings do not match",
    otherText: "Another home’s meter may be connected. Please contact your installer, because your bill is based on these readings.",
    done: "Open dashboard",
  },
  neighbours: {
    summary: (when: string, energy: string) => `${when}: ${energy} traded between homes.`,
    all: (count: number) => (count === 1 ? "1 home" : `All ${count} homes`),
    columns: ["Home", "You sold", "You bought"],
    find: "Find a home",
    notFound: "No home matches this name.",
    more: (count: number) => `Show all ${count}`,
    critical: "Priority supply",
    criticalText: (names: string) => `When energy is short, these homes are served first and curtailed last: ${names}.`,
    keeper: "Who settles the trades",
  },
  money: enMoney,
  why: {
    sum: "Calculation",
    times: (energy: string, price: string) => `${energy} × ${price} per kWh`,
    meters: "Your meter readings",
    start: "Opening meter reading",
    end: "Closing meter reading",
    compare: "You can compare these with your meters’ displays, which will have advanced since then.",
    catchUp: "The energy was counted from these opening readings to the end of the gap. If a meter was replaced in that time, it includes both the old and the new meter.",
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
    partly: (passed: number, all: number) => `${passed} of ${all} checks passed, and none failed. The other checks are not possible for this entry.`,
    tampered: "With a 1 Wh error, the signature is no longer valid. Every other gateway would detect the change.",
    wrong: "Verification failed. Show this page to your street’s administrator.",
    failed: "The verification could not run. Reload the page and try again.",
    exact: "Technical details",
    key: "Public key of this gateway",
  },
  late: {
    directions: { consumed: "Consumed", generated: "Generated" },
    netted: (energy: string) => `Generated and used in your home: ${energy}`,
    differences: {
      reversal: "Taken back",
      "own-reading": "Your late reading",
      "neighbour-reading": "A neighbour’s late reading",
      untraded: "Not traded",
      estimate: "Estimated time",
      remainder: "Remainder",
    },
    derived: "This entry is not part of the ledger. Every gateway computes it from the signed readings. This command shows the readings that caused it:",
  },
  records: enRecords,
  apiKeys: enApiKeys,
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
