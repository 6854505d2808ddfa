/** What is told of a failure of this gateway: its command line, files, disk, keys, meters and lines. */

/** What is told of a code. */
export type FailureText = { readonly exit: number; readonly what: string; readonly next: string };

export const CHECK_DISK = "check free space, permissions and the health of the disk";
/** For a ledger that cannot be trusted any more. */
export const QUARANTINE =
  "start the agent: it sets the ledger aside and fetches it from its neighbours again; keep what it sets aside";
const CHECK_CONFIG = "run `edso config check` and mend each line it names";
const STOP_AGENT = "ask the running agent instead, or stop it first";
const UPDATE = "install that release or a later one, with `sudo edso update FILE`; delete nothing";

/** By code, or by area where all codes of it are alike. */
export const GATEWAY_FAILURES: Readonly<Record<string, FailureText>> = {
  CLI_USAGE: { exit: 64, what: "the command line is not understood", next: "see `edso --help`" },
  CLI_FILE_EXISTS: {
    exit: 73,
    what: "a file is there already",
    next: "name another place; nothing was overwritten",
  },
  CLI_FILE_MISSING: { exit: 66, what: "a file is missing", next: "check the path" },
  CLI_FILE_UNREADABLE: { exit: 66, what: "a file cannot be read", next: "check its permissions" },
  CLI_FILE_UNWRITABLE: { exit: 73, what: "a file cannot be written", next: CHECK_DISK },
  CONFIG: { exit: 78, what: "the configuration cannot be used", next: CHECK_CONFIG },
  CONFIG_MISSING: {
    exit: 66,
    what: "there is no configuration",
    next: "name it with --config FILE, or make one with `edso init`",
  },
  CONFIG_TOO_LARGE: {
    exit: 78,
    what: "the configuration is longer than 256 KiB",
    next: "check that it is the right file",
  },
  DEFINITION: { exit: 65, what: "the meter definition cannot be used", next: "mend each line that is named" },
  DEFINITION_MISSING: { exit: 66, what: "there is no such meter definition", next: "check the path" },
  DEFINITION_UNREADABLE: {
    exit: 66,
    what: "the meter definition cannot be read",
    next: "check its permissions",
  },
  DEFINITION_TOO_LARGE: {
    exit: 65,
    what: "the meter definition is longer than 256 KiB",
    next: "check that it is the right file",
  },
  API_UNREACHABLE: { exit: 69, what: "no agent answers", next: "start it with `edso start --config FILE`" },
  API_REFUSED: { exit: 69, what: "the agent refused to answer", next: "see its log" },
  API_MALFORMED: {
    exit: 65,
    what: "the answer is not an edso agent's",
    next: "check the socket, and that both are of the same version",
  },
  API_LINE_LENT: { exit: 75, what: "another command has the line", next: "wait until it has ended" },
  PAGE_PORT_TAKEN: {
    exit: 75,
    what: "another program listens on the port",
    next: "choose another with --port",
  },
  PAGE_PORT_FORBIDDEN: {
    exit: 77,
    what: "this port belongs to the system",
    next: "use one from 1024 with --port, or let systemd open it: `systemctl start edso-page.socket`",
  },
  PAGE_MEMORY_UNWRITABLE: { exit: 73, what: "the data directory cannot be written", next: CHECK_DISK },
  API_SOCKET_BUSY: {
    exit: 75,
    what: "another agent runs on this socket",
    next: "stop it first, or set another api.socket",
  },
  API_SOCKET_UNUSABLE: {
    exit: 73,
    what: "the socket cannot be made",
    next: "set api.socket to a path that edso may write to",
  },
  STORE: { exit: 74, what: "the ledger on disk cannot be used", next: CHECK_DISK },
  STORE_LOCKED: { exit: 75, what: "another process has the ledger open", next: STOP_AGENT },
  STORE_DAMAGED: { exit: 65, what: "the stored ledger is damaged", next: QUARANTINE },
  STORE_FORMAT: {
    exit: 65,
    what: "this gateway needs an update: a newer release wrote its ledger",
    next: UPDATE,
  },
  JOURNAL_FORMAT: {
    exit: 65,
    what: "this gateway needs an update: a newer release wrote its journal",
    next: UPDATE,
  },
  STATEMENTS: { exit: 74, what: "the files of own statements cannot be used", next: CHECK_DISK },
  STATEMENTS_DAMAGED: {
    exit: 65,
    what: "a file of own statements is damaged, or of another street",
    next: "put back a copy of it, or move it out of the data directory; the ledger and the other files do not need it",
  },
  STATEMENTS_NEWER: {
    exit: 65,
    what: "this gateway needs an update: a newer release wrote a file of own statements",
    next: UPDATE,
  },
  JOURNAL: { exit: 74, what: "the journal cannot be used", next: CHECK_DISK },
  JOURNAL_DAMAGED: {
    exit: 65,
    what: "the journal is damaged",
    next: "keep a copy of it; the agent must not sign with it",
  },
  DRIVER: { exit: 69, what: "a meter or its line fails", next: "try `edso meter read`" },
  DRIVER_OPTION: { exit: 64, what: "a line or a unit is not named as it should be", next: "see --help" },
  DRIVER_NO_MODEL: {
    exit: 69,
    what: "the device has no such SunSpec model",
    next: "compare what it has with `edso meter list`; switch SunSpec on in the device",
  },
  DRIVER_WRONG_MODEL: { exit: 69, what: "the SunSpec models of the device have moved", next: "try again" },
  DRIVER_NOT_TAKEN: {
    exit: 69,
    what: "the device does not take the command",
    next: "switch on power control over Modbus in the device",
  },
  DRIVER_UNKNOWN_METER: {
    exit: 78,
    what: "there is no such kind of meter",
    next: "`edso meter list` names them",
  },
  DRIVER_NO_TTY: {
    exit: 69,
    what: "meters cannot be simulated on this system",
    next: "run the demo on a 64-bit system, with edso installed without --omit=optional; gateways run here all the same",
  },
  METER_NOT_CONFIGURED: {
    exit: 78,
    what: "an enrolled meter is not configured",
    next: "add it to lines with its enrolled serial and role",
  },
  METER_OTHER: {
    exit: 65,
    what: "another meter answers where the enrolled one is expected; none of its readings is signed",
    next: "put the cable to the enrolled meter, or tell the swap with `edso meter swap`",
  },
  METER_UNREADABLE: { exit: 69, what: "the meter cannot be read", next: "check wiring and settings" },
  METER_REVERSED: {
    exit: 78,
    what: "the meter counts the other way round than its role needs",
    next: "set `invert` of the meter in the configuration, or turn its wiring round",
  },
  METER_SWAP_REFUSED: {
    exit: 65,
    what: "the swap of the meter was not taken",
    next: "compare roles and serial numbers with `edso status`",
  },
  PROFILE_NOT_KEPT: {
    exit: 66,
    what: "this gateway keeps no profile",
    next: "set `profile.everySeconds` in the configuration and start the agent again",
  },
  METER_SIGN_CONTRADICTS: {
    exit: 65,
    what: "the meter's power and its counters contradict each other",
    next: "check the measuring mode in the meter's own settings",
  },
  UPDATE_NO_PACKAGE: {
    exit: 69,
    what: "this edso did not come as a Debian package",
    next: "update it the way it was installed",
  },
  UPDATE_NOT_ROOT: { exit: 77, what: "only root can update edso", next: "run the same command with sudo" },
  UPDATE_BUSY: {
    exit: 75,
    what: "another update runs",
    next: "wait until it has ended; `edso status` tells how",
  },
  UPDATE_ENDED: {
    exit: 70,
    what: "the update was ended from outside",
    next: "see `journalctl -u edso-return`: a version that had not proved itself is taken back",
  },
  KEY_FILE: { exit: 77, what: "the keys cannot be used", next: "check owner and mode of the keys directory" },
  KEY_FILE_MISSING: { exit: 66, what: "there are no keys", next: "make them with `edso init`" },
  KEY_FILE_MALFORMED: { exit: 65, what: "a key file is malformed", next: "restore it from the backup" },
  KEY_FILE_EXISTS: {
    exit: 73,
    what: "there are keys already",
    next: "name another directory; nothing was overwritten",
  },
  KEY_FILE_IO: { exit: 74, what: "the keys cannot be read or written", next: CHECK_DISK },
  TRANSPORT_LISTEN: {
    exit: 69,
    what: "an address to listen on cannot be used",
    next: "stop what listens there, or set another one in listen",
  },
  TRANSPORT_ADDRESS: {
    exit: 78,
    what: "an address of the genesis or the configuration is wrong",
    next: CHECK_CONFIG,
  },
  TRANSPORT_PEER_ID: {
    exit: 78,
    what: "a peer id of the genesis is wrong",
    next: "get the genesis from the GridAdmin again",
  },
  DEMO: { exit: 70, what: "the demo cannot go on", next: "run it again with --verbose" },
  DEMO_DATA: { exit: 73, what: "the demo cannot go on", next: "run it again with --verbose" },
};
