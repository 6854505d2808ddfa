/** The codes of what keeps a gateway from doing its part. */
import { DISK_REFUSES } from "./advice.ts";

const SET_CLOCK =
  "compare `date` with a watch, and put the wrong clock or its time server right: docs/clock.md";
const NEXT_POLICY =
  "have the Regulator sign the next one, and the GridAdmin deploy it: docs/policy.md says how";
const OTHER_RELAY = "ask whoever runs it, or name another relay: docs/routers.md says how";

// biome-ignore format: a row a code
export const HEALTH = {
  AGENT_SILENT: { what: "the agent does not run, or hangs", next: "`edso logs --level error` says why; mend that, then `sudo systemctl restart edso`" },
  AGREEMENT_CERTIFIED_INVALID: { what: "a quorum has certified a block that this gateway finds wrong", next: "keep the data directory as it is, and tell the GridAdmin" },
  AMNESIA: { what: "votes of an earlier run may be lost: a new or restored disk, a damaged journal", next: "nothing: it asks for its vote back by itself, and a quorum of the others gives it; without one the street has to be recovered (edso recover --help)" },
  CLOCK_APART: { what: "The clock differs from the neighbours' by 20 s or more.", next: SET_CLOCK },
  CLOCK_BEFORE_LEDGER: { what: "No reading is signed: the clock shows a time that the ledger has closed already.", next: SET_CLOCK },
  CLOCK_DIFFERS: { exit: 65, what: "the clock does not show the time that you vouch for", next: "set it with `sudo date --set TIME`, then vouch again" },
  CLOCK_NOT_SET: { what: "No reading is signed: nothing has said since the boot that the clock is right.", next: "let it reach a time server (`chronyc tracking`, `sudo systemctl restart chrony`); without one, set the clock and run `edso clock vouch --time TIME`: docs/clock.md" },
  CONFIG_NOT_IN_USE: { what: "the agent does not do what its configuration says", next: "if that was changed: `sudo systemctl restart edso`; else look again in a minute" },
  DATA_OTHER_OWNER: { what: "files in the data directory belong to another user", next: "give them back: `sudo chown -R edso: /var/lib/edso`" },
  DISK_FILLING: { what: "less than 256 MiB are free", next: "move away what is not edso's, or free the log's room: `sudo journalctl --vacuum-size=20M`; leave keys, ledger, statements and *.journal" },
  DISK_READ_ONLY: { what: "the disk is read-only: no vote can be kept, and no reading", next: DISK_REFUSES },
  DISK_SPACE_LOW: { what: "less than 64 MiB are free: this gateway does not vote", next: "make room until 80 MiB are free; the agent votes again by itself then" },
  DISK_UNREADABLE: { what: "the disk cannot be looked at", next: DISK_REFUSES },
  DOCTOR_FOUND_FAULTS: { exit: 69, what: "this gateway is not well", next: "mend the first line that fails, then run `edso doctor` again" },
  EPOCH_RENOUNCED: { what: "`edso recover renounce` was run here", next: "put the GridAdmin's genesis of the next epoch in the place of this one, then start again" },
  KEY_CLONED: { what: "somebody else signs with this gateway's keys", next: "find out who else runs with this gateway's keys and stop it; then this gateway needs new keys" },
  LEDGER_BEHIND_VOTES: { what: "the ledger has lost blocks that this gateway voted on", next: "nothing: it votes again by itself. While no gateway has these blocks, put a backup of the ledger back" },
  NEIGHBOUR_ADDRESS: { what: "A neighbour is away, and has enrolled what cannot be called.", next: "if its gateway runs, put its address under `neighbours` in edso.yaml: docs/routers.md says how" },
  NEIGHBOUR_KEY_CLONED: { what: "Two gateways use the key of one neighbour.", next: "tell that household: one of the two has to be stopped" },
  NEIGHBOUR_UNKNOWN: { what: "The configuration has an address of somebody who is no member.", next: "correct or remove it under `neighbours` in edso.yaml; `edso charter` lists the members" },
  NOT_ADMITTED: { what: "This gateway waits for the GridAdmin to admit it; until then no neighbour lets it in, and no reading is signed.", next: "give its enrolment.cbor to the GridAdmin, for `edso admin admit`, and where the households decide ask them to vote; once admitted it joins by itself, as soon as it reaches a neighbour" },
  LEDGER_CATCHES_UP: { what: "the neighbours have more blocks", next: "nothing while the number shrinks; else see `edso logs sync`" },
  LEDGER_STANDS: { what: "intervals have ended, and no block settles them", next: "a quorum has to vote: run `edso doctor` on the other voters, too; meters are read on" },
  LISTEN_LOOPBACK: { what: "the agent listens on loopback only, where no other computer can call it", next: "set `listen` to /ip4/0.0.0.0/tcp/4001" },
  MQTT_FILE: { what: "the broker's password or certificate cannot be read", next: "mend `mqtt.passwordFile` or `mqtt.caFile`, and start the agent again" },
  MQTT_REFUSED: { what: "the broker does not let this gateway in", next: "mend `mqtt.username` and the password, and start the agent again" },
  MQTT_UNREACHABLE: { what: "there is no connection with the broker", next: "check `mqtt.url`, its certificate, and that it runs and speaks MQTT 5; the agent keeps trying" },
  NOT_A_VOTER: { what: "this gateway has no vote: it is a guest, suspended, or not admitted", next: "a suspended gateway asks for its vote back by itself; else ask the GridAdmin" },
  PEERS_TOO_FEW: { what: "fewer voters are in reach than a decision takes", next: "bring back those that `edso peers` shows as away" },
  PEER_NOT_LINKED: { what: "a neighbour's port answers, but no link comes about", next: "wait a minute; then compare the chain in `edso status` of both, and whether the address is still that gateway's" },
  PEER_NO_ADDRESS: { what: "no address of a neighbour is known, or its name is not found", next: "run `edso doctor` there: it has to call, or come through a door or relay" },
  PEER_REFUSES: { what: "a neighbour's computer answers, but nothing listens on its port", next: "start its agent: `sudo systemctl restart edso` there" },
  PEER_SILENT: { what: "a neighbour's computer does not answer", next: "check its power and cable, and routers and firewalls on the way" },
  PORT_NAME_UNSTABLE: { what: "an adapter is named by a number that may change when it is plugged in again", next: "set `port` to its name below /dev/serial/by-id" },
  POWER_LOW: { what: "the board gets too little voltage, which garbles lines and damages cards", next: "fit the supply that the board's maker names, with a short cable" },
  POLICY_ENDED: { what: "The street's last policy has ended.", next: NEXT_POLICY },
  POLICY_ENDING: { what: "The street's last policy ends within two weeks.", next: NEXT_POLICY },
  REACH_ALL: { what: "This gateway is connected with every neighbour.", next: "nothing" },
  REACH_NEAR: { what: "This gateway reaches neighbours on its own network only.", next: "one home of the street has to allow a port, or the street needs a relay: docs/routers.md says how" },
  REACH_NOBODY: { what: "This gateway reaches no neighbour.", next: "check its internet connection; where no home of the street can be called from outside, one has to allow a port, or the street needs a relay: docs/routers.md says how" },
  REACH_ONE_DOOR: { what: "The street hangs on one door or relay.", next: "one more home should allow a port: docs/routers.md says how" },
  REACH_OPEN: { what: "Neighbours can reach this gateway from outside.", next: "nothing" },
  REACH_PORT_REFUSED: { what: "The router was asked to open a port, and has not.", next: "allow it in the router for this device; behind a second router another home has to be the door: docs/routers.md says how" },
  REACH_PORT_SILENT: { what: "The router says the port is open, but no neighbour came through.", next: "look into the router whether port and firewall are open: docs/routers.md says how" },
  REACH_READINGS_LATE: { what: "The last blocks lack this gateway's readings: they reach the street late or never.", next: "check its clock; else the street needs another door or relay: docs/routers.md says how" },
  REACH_RELAY_AWAY: { what: "A relay does not let this gateway in.", next: OTHER_RELAY },
  REACH_RELAY_SILENT: { what: "A relay answers, but passes nothing on.", next: OTHER_RELAY },
  REACH_SHARED_ADDRESS: { what: "The router opens its port, but has no address of its own outside: another router stands before it.", next: "nothing here helps; another home has to be the door: docs/routers.md says how" },
  REACH_THROUGH: { what: "Nobody outside can reach this gateway; it talks through others.", next: "nothing" },
  RULES_ON_TRIAL: { what: "nothing is stored under newer rules before the update has proved itself", next: "nothing: it catches up by itself then" },
  RULES_UNKNOWN: { what: "the street computes by rules that this release does not have", next: "install a newer release (edso update); until then its meters are read and its energy is settled" },
  VOTE_NOT_DURABLE: { what: "a vote could not be stored, and was not cast", next: DISK_REFUSES },
};
