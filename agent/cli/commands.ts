/**
 * Lists every top-level command with its group and summary. A command's module is imported only when the
 * command runs, so this file must import nothing but types, further rows and the two loaders.
 */

import type { CommandEntry, CommandGroup, Rows } from "./commandEntry.ts";
import { MONEY } from "./moneyCommands.ts";
import { withMeters, withVerify } from "./shared/dependencies.ts";

const SET_UP: Rows = {
  demo: {
    summary: "run a simulated street on this computer",
    isMain: true,
    load: async (base) => (await import("./demo/demo.ts")).demoCommand(base),
  },
  page: {
    summary: "serve the web UI: setup wizard and dashboard",
    load: async (base) => (await import("./gateway/page.ts")).pageCommand(base),
  },
  board: {
    summary: "enable an RS-485 HAT or real-time clock on a Raspberry Pi",
    load: async (base) => (await import("./board/board.ts")).boardCommand(base),
  },
  init: {
    summary: "create the keys and configuration of a new gateway",
    load: async (base) => (await import("./gateway/init.ts")).initCommand(await withMeters(base)),
  },
  meter: {
    summary: "find, test, read and replace meters",
    isMain: true,
    load: async (base) => (await import("./meter/meter.ts")).meterCommand(await withMeters(base)),
  },
  street: {
    summary: "create a street, or invite and add homes",
    isMain: true,
    load: async (base) => (await import("./street/street.ts")).streetCommand(base),
  },
  site: {
    summary: "manage a building with many meters on one gateway",
    isMain: true,
    load: async (base) => (await import("./site/site.ts")).siteCommand(await withMeters(base)),
  },
  start: {
    summary: "run the gateway's agent in the foreground",
    load: async (base) => (await import("./gateway/start.ts")).startCommand(await withMeters(base)),
  },
};

const DIAGNOSE: Rows = {
  status: {
    summary: "show the state of the running agent",
    isMain: true,
    load: async (base) => (await import("./gateway/status.ts")).statusCommand(base),
  },
  doctor: {
    summary: "diagnose this gateway and suggest fixes",
    isMain: true,
    load: async (base) => (await import("./field/doctor.ts")).doctorCommand(await withMeters(base)),
  },
  selftest: {
    summary: "test the board, ports, meters and SD card through the service",
    load: async (base) => (await import("./field/selftest.ts")).selftestCommand(await withMeters(base)),
  },
  top: {
    summary: "watch meters, neighbours and the ledger live",
    load: async (base) => (await import("./field/top.ts")).topCommand(base),
  },
  peers: {
    summary: "show each home's link, last reading, clock and vote",
    load: async (base) => (await import("./field/peers.ts")).peersCommand(base),
  },
  fleet: {
    summary: "list the gateways that report to your Prometheus",
    load: async (base) => (await import("./field/fleet.ts")).fleetCommand(base),
  },
  logs: {
    summary: "show the logs of the edso services",
    isMain: true,
    load: async (base) => (await import("./field/logs.ts")).logsCommand(base),
  },
  codes: {
    summary: "explain an error code",
    load: async (base) => (await import("./manual/codes.ts")).codesCommand(base),
  },
  report: {
    summary: "save a support report that has no personal data",
    load: async (base) => (await import("./field/report.ts")).reportCommand(await withMeters(base)),
  },
  support: {
    summary: "reach a gateway with ssh while its support is open",
    load: async (base) => (await import("./field/support.ts")).supportCommand(base),
  },
};

const MAINTAIN: Rows = {
  config: {
    summary: "check, show or change the configuration",
    load: async (base) => (await import("./gateway/config.ts")).configCommand(await withMeters(base)),
  },
  clock: {
    summary: "confirm the time, or undo blocks made with a wrong clock",
    load: async (base) => (await import("./gateway/clock.ts")).clockCommand(await withVerify(base)),
  },
  owner: {
    summary: "manage the dashboard password and API keys",
    load: async (base) => (await import("./gateway/owner.ts")).ownerCommand(base),
  },
  update: {
    summary: "install a signed update, and roll back if it fails",
    isMain: true,
    load: async (base) => (await import("./update/update.ts")).updateCommand(base),
  },
  backup: {
    summary: "save keys and configuration to an encrypted file",
    isMain: true,
    load: async (base) => (await import("./backup/backup.ts")).backupCommand(await withMeters(base)),
  },
  restore: {
    summary: "restore a gateway from a backup",
    load: async (base) => (await import("./backup/restore.ts")).restoreCommand(await withVerify(base)),
  },
  reset: {
    summary: "delete all keys and data of a stopped gateway",
    load: async (base) => (await import("./backup/reset.ts")).resetCommand(await withVerify(base)),
  },
};

const MARKET: Rows = {
  bid: {
    summary: "place or withdraw a bid in the street's auction",
    load: async (base) => (await import("./market/bid.ts")).bidCommand(base),
  },
  offer: {
    summary: "offer a battery or generator to the street",
    load: async (base) => (await import("./grid/offer.ts")).offerCommand(base),
  },
  restriction: {
    summary: "buy from neighbours only by energy source or area",
    load: async (base) => (await import("./grid/restriction.ts")).restrictionCommand(base),
  },
  grid: {
    summary: "show the supplier, feed-in requests, offers and energy mix",
    load: async (base) => (await import("./grid/grid.ts")).gridCommand(base),
  },
  surplus: {
    summary: "run devices on the neighbours' spare power",
    load: async (base) => (await import("./surplus/surplus.ts")).surplusCommand(base),
  },
  vote: {
    summary: "make proposals and cast member votes",
    load: async (base) => (await import("./council/vote.ts")).voteCommand(await withVerify(base)),
  },
};

const ADMINISTRATION: Rows = {
  admin: {
    summary: "sign decisions as the GridAdmin",
    load: async (base) => (await import("./admin/admin.ts")).adminCommand(await withVerify(base)),
  },
  policy: {
    summary: "check, sign or show prices, fees and credit limits",
    load: async (base) => (await import("./market/policy.ts")).policyCommand(await withVerify(base)),
  },
  changes: {
    summary: "list signed changes as waiting, applied or refused",
    load: async (base) => (await import("./admin/changes.ts")).changesCommand(await withVerify(base)),
  },
  submit: {
    summary: "submit signed transactions to the street",
    load: async (base) => (await import("./gateway/submit.ts")).submitCommand(await withVerify(base)),
  },
  upload: {
    summary: "exchange uploads and answers with a region as files",
    load: async (base) => (await import("./gateway/upload.ts")).uploadCommand(base),
  },
  regulator: {
    summary: "report on a street and sign requests as the Regulator",
    load: async (base) => (await import("./market/regulator.ts")).regulatorCommand(await withVerify(base)),
  },
  supplier: {
    summary: "sign deficits and tariffs as the supplier",
    load: async (base) =>
      (await import("./market/gridInstructions.ts")).supplierCommand(await withVerify(base)),
  },
  recover: {
    summary: "prepare to recover a street that has lost its quorum",
    load: async (base) => (await import("./site/alone.ts")).recoverCommand(await withMeters(base)),
  },
  region: {
    summary: "run and use a regional service for many streets",
    load: async () => (await import("./gateway/region.ts")).regionCommand(),
  },
  relay: {
    summary: "relay traffic between gateways behind NAT",
    load: async (base) => (await import("./gateway/relay.ts")).relayCommand(await withVerify(base)),
  },
};

const AUDIT: Rows = {
  ledger: {
    summary: "show, verify or export this gateway's ledger",
    load: async (base) => (await import("./ledger/ledger.ts")).ledgerCommand(await withVerify(base)),
  },
  dso: {
    summary: "show which gateway is the DSO, and which comes next",
    load: async (base) => (await import("./gateway/dso.ts")).dsoCommand(base),
  },
  "street-info": {
    summary: "show the street's current members, keys and protocol version",
    load: async (base) => (await import("./gateway/streetInfo.ts")).streetInfoCommand(base),
  },
  evidence: {
    summary: "list gateways proven to have signed conflicting messages",
    load: async (base) => (await import("./gateway/dso.ts")).evidenceCommand(base),
  },
  proof: {
    summary: "write a proof of a reading, trade, statement or record",
    load: async (base) => (await import("./proof/proof.ts")).proofCommand(await withMeters(base)),
  },
  verify: {
    summary: "verify a proof file offline",
    load: async (base) => (await import("./proof/verify.ts")).verifyCommand(await withVerify(base)),
  },
  light: {
    summary: "follow a street's block headers as a light node",
    load: async (base) => (await import("./proof/light.ts")).lightCommand(await withVerify(base)),
  },
  records: {
    summary: "manage the encrypted records of your load profile",
    load: async (base) => (await import("./records/records.ts")).recordsCommand(await withVerify(base)),
  },
  access: {
    summary: "grant, revoke or request access to load profiles",
    load: async (base) => (await import("./records/access.ts")).accessCommand(await withVerify(base)),
  },
  consent: {
    summary: "agree that uploads to a region may expose this home",
    load: async (base) => (await import("./gateway/consent.ts")).consentCommand(base),
  },
};

const SHELL: Rows = {
  schema: {
    summary: "print the JSON Schema of a command's --json output",
    load: async (base) => (await import("./manual/schema.ts")).schemaCommand(base),
  },
  completion: {
    summary: "print a shell completion script",
    readsAllCommands: true,
    load: async (base) => (await import("./manual/completion.ts")).completionCommand(base),
  },
  manual: {
    summary: "write man pages, or print a reference page",
    readsAllCommands: true,
    load: async (base) => (await import("./manual/manPages.ts")).manualCommand(base),
  },
};

/** The groups, in the order of the help. */
export const COMMAND_GROUPS: readonly CommandGroup[] = [
  groupOf("Set up", SET_UP),
  groupOf("Diagnose", DIAGNOSE),
  groupOf("Maintain", MAINTAIN),
  groupOf("Money", MONEY),
  groupOf("Market", MARKET),
  groupOf("Administration", ADMINISTRATION),
  groupOf("Audit and privacy", AUDIT),
  groupOf("Shell", SHELL),
];

export const COMMANDS: readonly CommandEntry[] = COMMAND_GROUPS.flatMap(({ commands }) => commands);

function groupOf(heading: string, rows: Rows): CommandGroup {
  const commands = Object.entries(rows).map(([name, row]) => ({ ...row, name, group: heading }));
  return { heading, commands };
}
