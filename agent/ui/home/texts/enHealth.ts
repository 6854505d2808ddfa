/** The English texts of the Health screen. */

import { enProblems } from "./enProblems.ts";

// biome-ignore format: one text per line
export const enHealth = {
  lead: {
    well: "Everything is working.",
    unusual: "Your gateway is working, but there is a warning.",
    bad: "There is a problem that needs your attention.",
  },
  checked: (age: string) => `Last checked ${age}.`,
  since: (age: string) => `This started ${age}.`,
  todo: "What to do",
  offline: (names: string) => `Offline: ${names}.`,
  dso: {
    offline: (name: string) => `${name} is the DSO, which computes the trades. The other homes will elect a new one when the next trades are due.`,
    elected: (name: string) => `Your street has replaced its previous DSO, and has elected ${name} to compute the trades.`,
  },
  notVoting: {
    diskFull: (name: string) => `The SD card of ${name} is full.`,
    diskFailing: (name: string) => `The SD card of ${name} is failing.`,
    update: (name: string) => `${name} needs an update.`,
    cloned: (name: string) => `A second gateway has used the key of ${name}.`,
    recovery: (name: string) => `${name} is waiting for the street to be recovered.`,
    rejoining: (name: string) => `${name} was restored or updated, and cannot confirm yet.`,
    unknown: (name: string) => `The cause is shown on the gateway of ${name}.`,
  },
  concerns: (names: string) => `This concerns: ${names}.`,
  address: (address: string) => `Your new address is ${address}.`,
  others: "others",
  meters: { generation: "generation meter", consumption: "consumption meter", grid: "grid meter", main: "main meter" } as Readonly<Record<string, string>>,
  details: "Technical details",
  effect: (title: string) => `As a result: ${title}`,
  reach: (count: number, all: number) => `${count} of ${all} gateways online, including yours.`,
  free: (space: string) => `Free space: ${space}.`,
  installer: "For your installer",
  summary: "This summary contains no consumption data.",
  problems: enProblems,
  screens: {
    settings: "Open Settings",
    meters: "Open Meters",
    accounts: "Open Accounts",
    backup: "Open Backup",
    updates: "Open Updates",
    admin: "Open Administration",
    "admin/recovery": "Recover the street",
    gateway: "Set the clock",
    prices: "Set prices",
    changes: "List of changes",
    data: "Open My data",
    neighbours: "Open Votes",
  },
  well: {
    agent: "Your gateway is running",
    meters: "Your meters are responding",
    clock: "The clock is synchronised",
    neighbours: "All neighbours are online",
    books: "The ledger is up to date",
    disk: "The SD card has enough free space",
    prices: "Your street has set its prices",
    region: "Your street reports its totals to the region",
    software: "The software is compatible with your street",
  },
};

export type HealthTexts = typeof enHealth;
