/**
 * Turns the agent's faults into the problems that a household sees. Codes with the same cause and action are one
 * problem, and a problem that only follows from another one is listed under that one.
 *
 * @source docs/reference/health.md, "On the dashboard"
 */
import type { FindingView } from "../../../api/household/now.ts";

/** The pages on which problems can be solved. A screen is the route of a page, or of a part of it. */
export type Page =
  | "settings"
  | "meters"
  | "backup"
  | "updates"
  | "accounts"
  | "admin"
  | "admin/recovery"
  | "gateway"
  | "prices"
  | "changes"
  | "data"
  | "neighbours";
type Screen = Page | `${Page}/${string}`;

/** `codes` is separated by spaces, and a first word with its `_` stands for all other codes that begin so. */
type Definition = { readonly codes: string; readonly screen?: Screen };

/** Among problems of the same severity, an earlier one is shown first. */
// biome-ignore format: one problem per line
const KINDS = {
  agent: { codes: "AGENT_SILENT" },
  network: { codes: "NETWORK_DOWN" },
  diskFull: { codes: "DISK_SPACE_LOW", screen: "backup" },
  diskFailing: { codes: "DISK_READ_ONLY DISK_UNREADABLE STORE_WRITE STORE_READ JOURNAL_WRITE VOTE_NOT_DURABLE", screen: "backup" },
  clock: { codes: "CLOCK_NOT_SET CLOCK_JUMPED", screen: "gateway" },
  clockWrong: { codes: "CLOCK_BEFORE_LEDGER CLOCK_APART", screen: "gateway" },
  adapter: { codes: "DRIVER_PORT_GONE" },
  meterBus: { codes: "METER_OTHER_MASTER" },
  meterInstalled: { codes: "METER_SETTING METER_PHASE METER_IMPOSSIBLE_VALUE" },
  meterSilent: { codes: "METER_UNREADABLE", screen: "meters" },
  meterOther: { codes: "METER_OTHER METER_MISPLACED", screen: "meters" },
  meterJumped: { codes: "METER_DOUBTED METER_RESET", screen: "meters" },
  meterStands: { codes: "METER_NOT_COUNTING", screen: "meters" },
  meterLoss: { codes: "METER_ENERGY_LOST METER_GAP_DROPPED", screen: "meters" },
  meterExcess: { codes: "METER_ENERGY_EXCESS", screen: "meters" },
  meterDifference: { codes: "METER_SITE_DIFFERENCE" },
  meterUnchanged: { codes: "METER_UNCHANGED", screen: "meters" },
  meterScale: { codes: "METER_COUNTER_SCALE", screen: "meters" },
  meterDirection: { codes: "METER_COUNTER_DIRECTION", screen: "meters" },
  meterExchanged: { codes: "METER_COUNTERS_EXCHANGED", screen: "meters" },
  meterExport: { codes: "METER_EXPORT_GONE METER_NO_EXPORT" },
  meterArrangement: { codes: "METER_BATTERY_UNMETERED METER_GENERATION_BEHIND" },
  meterFlow: { codes: "METER_FLOW_UNSETTLED", screen: "meters" },
  meterWarning: { codes: "METER_WARNING" },
  meterToken: { codes: "METER_TOKEN_EXPIRING", screen: "meters" },
  keyCloned: { codes: "KEY_CLONED" },
  keyStopped: { codes: "KEY_STOPPED", screen: "neighbours/votes" },
  notAdmitted: { codes: "NOT_ADMITTED" },
  movedOut: { codes: "MEMBERSHIP_ENDED", screen: "admin" },
  admission: { codes: "ADMISSION_FAILED ADMISSION_LATE INVITER_UNREACHABLE" },
  needsUpdate: { codes: "RULES_UNKNOWN", screen: "updates" },
  declaredLost: { codes: "RECOVERY_DECLARED_LOST", screen: "admin/recovery" },
  recoveryWaiting: { codes: "RECOVERY_WAITING", screen: "admin/recovery" },
  recovery: { codes: "EPOCH_RENOUNCED", screen: "admin/recovery" },
  quorumLost: { codes: "QUORUM_LOST", screen: "admin/recovery" },
  notVoting: { codes: "VOTE_REFUSED", screen: "settings/report" },
  outboxFull: { codes: "OUTBOX_FULL" },
  tooFew: { codes: "PEERS_TOO_FEW", screen: "admin/recovery" },
  standstill: { codes: "LEDGER_STANDS", screen: "admin/recovery" },
  neighbourNotVoting: { codes: "NEIGHBOUR_NOT_VOTING" },
  awaitsHomes: { codes: "LEDGER_AWAITS_HOMES" },
  outboxFilling: { codes: "OUTBOX_FILLING" },
  searching: { codes: "NEIGHBOURS_UNKNOWN", screen: "backup" },
  awaiting: { codes: "NEIGHBOURS_AWAITED" },
  awaitingWitness: { codes: "NEIGHBOURS_WITNESS_AWAITED" },
  rejoining: { codes: "AMNESIA LEDGER_BEHIND_VOTES RULES_ON_TRIAL" },
  catchingUp: { codes: "LEDGER_CATCHES_UP" },
  noReserve: { codes: "PEERS_NO_RESERVE" },
  offline: { codes: "PEER_OFFLINE" },
  longAbsent: { codes: "PEER_LONG_ABSENT", screen: "admin" },
  neighbourAddress: { codes: "NEIGHBOUR_ADDRESS NEIGHBOUR_UNKNOWN" },
  neighbourCloned: { codes: "NEIGHBOUR_KEY_CLONED" },
  relay: { codes: "REACH_RELAY_AWAY REACH_RELAY_SILENT", screen: "settings/relay" },
  readingsLate: { codes: "REACH_READINGS_LATE", screen: "settings/relay" },
  newAddress: { codes: "REACH_NEW_ADDRESS", screen: "settings/automatic" },
  portClosed: { codes: "REACH_PORT_CLOSED", screen: "settings/automatic" },
  relayNeeded: { codes: "REACH_RELAY_NEEDED", screen: "settings/relay" },
  noIpv4: { codes: "REACH_NO_IPV4" },
  dhtSmall: { codes: "REACH_DHT_SMALL" },
  dhtAway: { codes: "REACH_DHT_AWAY" },
  noRoute: { codes: "REACH_NOBODY REACH_NEAR", screen: "settings/automatic" },
  oneRoute: { codes: "REACH_ONE_DOOR", screen: "settings/automatic" },
  oneHome: { codes: "REACH_ONE_HOME", screen: "settings/relay" },
  port: { codes: "REACH_PORT_REFUSED REACH_PORT_SILENT REACH_SHARED_ADDRESS", screen: "settings/automatic" },
  enrolment: { codes: "ENROLMENT_DIFFERS" },
  changeRefused: { codes: "CHANGE_REFUSED", screen: "changes" },
  changeStuck: { codes: "CHANGE_STUCK", screen: "changes" },
  changeDoubled: { codes: "CHANGE_DOUBLED", screen: "changes" },
  changesLost: { codes: "CHANGES_DAMAGED", screen: "admin" },
  adminKey: { codes: "ADMIN_KEY_REPLACED" },
  treasurer: { codes: "TREASURER_UNCONFIRMED", screen: "backup/accounts" },
  formerTreasurer: { codes: "TREASURER_FORMER", screen: "accounts" },
  backupNotHeld: { codes: "BACKUP_NOT_HELD", screen: "backup" },
  newerBackup: { codes: "BACKUP_COPY_NEWER", screen: "backup" },
  billingBlocks: { codes: "BILLING_BLOCKS_MISSING" },
  noPrices: { codes: "PRICES_NOT_SET POLICY_ENDED", screen: "prices" },
  pricesEnding: { codes: "POLICY_ENDING", screen: "prices" },
  priceService: { codes: "PRICES_SERVICE_DOWN PRICES_SERVICE_INVALID" },
  marketPrices: { codes: "PRICES_MISSING PRICES_NOT_FETCHED PRICES_NOT_LICENSED PRICES_NOT_PUBLISHER PRICES_PAST PRICES_QUEUE_FULL PRICES_TOO_FAR PRICES_NOT_DURABLE" },
  noBackupCode: { codes: "BACKUP_NO_CODE", screen: "backup" },
  noWitness: { codes: "BACKUP_NO_WITNESS" },
  stickMissing: { codes: "BACKUP_STICK_MISSING", screen: "backup" },
  stickFull: { codes: "BACKUP_STICK_FULL", screen: "backup" },
  stickFailed: { codes: "BACKUP_STICK_FAILED", screen: "backup" },
  stickNewer: { codes: "BACKUP_STICK_NEWER" },
  diskFilling: { codes: "DISK_FILLING" },
  switches: { codes: "SWITCH_FAILED SWITCH_DISOBEYS SWITCH_MISSING" },
  points: { codes: "POINTS_WAITING POINTS_UNREAD" },
  device: { codes: "DEVICE_NOT_READY" },
  offers: { codes: "OFFER_NOT_KEPT" },
  boostRelay: { codes: "BOOST_RELAY_FAILED", screen: "settings/heater" },
  evcc: { codes: "EVCC_UNREACHABLE EVCC_BAD_ANSWER", screen: "settings/evcc" },
  evccNotFetching: { codes: "EVCC_NOT_FETCHING", screen: "settings/evcc" },
  broker: { codes: "MQTT_", screen: "settings/home-assistant" },
  records: { codes: "RECORDS_DISK RECORDS_STORE" },
  update: { codes: "UPDATE_", screen: "updates" },
  systemUpdate: { codes: "UPDATE_SYSTEM_FAILED" },
  systemUpdateUndone: { codes: "UPDATE_SYSTEM_UNDONE", screen: "updates" },
  regionAway: { codes: "SENDER_UNREACHABLE SENDER_DNS" },
  region: { codes: "SENDER_" },
  regionSetting: { codes: "SENDER_FORBIDDEN SENDER_SETTING_UNUSED" },
  vote: { codes: "VOTE_DUE", screen: "neighbours/votes" },
  recordsAsked: { codes: "RECORDS_ASKED_FOR", screen: "data" },
  inquiry: { codes: "RECORDS_READ_BY_REGULATOR RECORDS_INQUIRY_MADE RECORDS_INQUIRY_COMING", screen: "data" },
  newSensors: { codes: "MQTT_NEW_SENSORS" },
  reports: { codes: "REPORTS_" },
  oldProtocol: { codes: "RULES_OUTDATED", screen: "updates" },
  wholeKwh: { codes: "METER_WHOLE_KWH" },
  hourly: { codes: "METER_HOURLY_COUNTERS" },
  asleep: { codes: "METER_ASLEEP" },
  peersTime: { codes: "CLOCK_FROM_PEERS" },
  connecting: { codes: "PEERS_CONNECTING" },
  /** A code of a newer agent, while the web UI has not been restarted after an update. */
  other: { codes: "", screen: "settings/report" },
} as const satisfies Readonly<Record<string, Definition>>;
type Kind = keyof typeof KINDS;

const DEFINITIONS = Object.entries<Definition>(KINDS) as readonly (readonly [Kind, Definition])[];
const KIND_OF_CODE = new Map(
  DEFINITIONS.flatMap(([kind, { codes }]) => codes.split(" ").map((code) => [code, kind] as const)),
);
const NOT_CONNECTED = ["network", "notAdmitted", "tooFew", "offline"] as const;
/** The known reasons for which running neighbours cannot be reached. */
const CUT_OFF = ["newAddress", "portClosed", "relayNeeded", "noIpv4", "dhtSmall"] as const;
const NOT_STORED = ["diskFull", "diskFailing"] as const;

/** The problems that each problem can follow from, most likely first. */
const FOLLOWS: Readonly<Partial<Record<Kind, readonly Kind[]>>> = {
  meterSilent: ["meterBus"],
  meterJumped: ["meterBus"],
  clock: ["network"],
  admission: ["network"],
  quorumLost: ["network", "recovery"],
  neighbourNotVoting: ["recovery", "quorumLost"],
  tooFew: ["network", "notAdmitted", ...CUT_OFF],
  standstill: [
    "network",
    "notAdmitted",
    "tooFew",
    "recovery",
    "quorumLost",
    "searching",
    "needsUpdate",
    "clock",
    ...NOT_STORED,
  ],
  rejoining: ["quorumLost", "searching", "tooFew", "standstill", ...NOT_STORED],
  catchingUp: ["network", "needsUpdate", "rejoining", ...NOT_STORED],
  offline: ["network", "notAdmitted", "tooFew", "awaitsHomes", "noReserve"],
  newAddress: ["network"],
  portClosed: ["network"],
  dhtAway: ["network"],
  relay: ["network", "notAdmitted"],
  readingsLate: ["network", "clock", "clockWrong", "adapter", "meterSilent", "meterOther", "relay"],
  noRoute: NOT_CONNECTED,
  oneRoute: NOT_CONNECTED,
  oneHome: ["network", "notAdmitted", "tooFew"],
  port: [...NOT_CONNECTED, "noRoute", "oneRoute"],
  connecting: NOT_CONNECTED,
  changeStuck: ["tooFew", "standstill", "recovery"],
  priceService: ["network"],
  marketPrices: ["network", "priceService"],
  evcc: ["network"],
  records: NOT_STORED,
  systemUpdate: ["network", ...NOT_STORED],
  regionAway: ["network"],
  reports: ["network"],
  peersTime: ["network"],
};
const WORST_FIRST = ["bad", "unusual", "well"] as const;

/** One cause with one action. The state `well` marks a note. */
export type Problem = {
  readonly kind: Kind;
  readonly screen: Screen | undefined;
  /** The worst state among the problem's own causes and its effects. */
  readonly state: FindingView["state"];
  readonly causes: FindingView["causes"];
  readonly effects: readonly Problem[];
};

export type ProblemText = Readonly<{ title: string; means: string; action: string }>;
/** `cutOff` replaces the text about offline neighbours if none is online, because the cause is then probably here. */
export type ProblemTexts = Readonly<Record<Kind | "cutOff", ProblemText>>;

/** Returns the problem that a code belongs to. */
export function kindOf(code: string): Kind {
  return KIND_OF_CODE.get(code) ?? KIND_OF_CODE.get(code.replace(/_.*/, "_")) ?? "other";
}

/** Returns the problems, worst first. Every cause is in exactly one problem or effect. */
export function problemsOf(findings: readonly FindingView[]): readonly Problem[] {
  // An agent that does not respond has the code of the failed request, if any, and reports no other fault.
  const silence = findings.find(({ part }) => part === "agent");
  if (silence)
    return [{ kind: "agent", screen: undefined, state: "bad", causes: silence.causes, effects: [] }];
  const all = findings.flatMap(({ causes }) => causes);
  const found = DEFINITIONS.flatMap(([kind, { screen }]): readonly Problem[] => {
    const causes = all.filter(({ code }) => kindOf(code) === kind);
    return causes.length === 0 ? [] : [{ kind, screen, state: worstOf(causes), causes, effects: [] }];
  });
  const rootOf = (problem: Problem): Problem => {
    const present = FOLLOWS[problem.kind]?.flatMap((cause) => found.filter(({ kind }) => kind === cause));
    return present?.[0] === undefined ? problem : rootOf(present[0]);
  };
  const roots = found
    .filter((one) => rootOf(one) === one)
    .map((root) => {
      const effects = found.filter((one) => one !== root && rootOf(one) === root);
      return { ...root, state: worstOf([root, ...effects]), effects };
    });
  return WORST_FIRST.flatMap((wanted) => roots.filter(({ state }) => state === wanted));
}

function worstOf(all: readonly Pick<Problem, "state">[]): Problem["state"] {
  return WORST_FIRST.find((wanted) => all.some(({ state }) => state === wanted)) ?? "well";
}
