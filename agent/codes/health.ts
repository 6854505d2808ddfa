/** Error codes for problems that stop a gateway from taking part in its street. */
import { DISK_ERROR_ADVICE } from "./advice.ts";

const SET_CLOCK =
  "compare `date` with the actual time, and correct the clock that is wrong or its time server (see docs/guides/installer/clock.md)";
const SET_PRICES =
  "ask the administrator to set prices with `edso tariff set` or in the web UI (see docs/get-started/set-prices.md)";
const OTHER_RELAY =
  "contact the relay's operator, or configure a different relay (see docs/guides/installer/networking.md)";

// biome-ignore format: a row a code
export const HEALTH = {
  AGENT_SILENT: { what: "the agent is not running or not responding", next: "find the cause with `edso logs --level error`, fix it, then run `sudo systemctl restart edso`" },
  AGREEMENT_CERTIFIED_INVALID: { what: "a quorum has certified a block that this gateway considers invalid", next: "do not change the data directory, and inform the GridAdmin" },
  AMNESIA: { what: "this gateway may have lost the record of its earlier consensus votes, because its disk is new or restored or its journal is damaged", next: "no action is needed: the gateway automatically asks to vote again, and a quorum of the other gateways grants that; without a quorum, the street must be recovered (see `edso recover --help`)" },
  CLOCK_APART: { what: "The clock differs from the neighbours' clocks by 20 s or more.", next: SET_CLOCK },
  CLOCK_BEFORE_LEDGER: { what: "The gateway is not signing readings, because its clock shows a time that the ledger has already settled.", next: `${SET_CLOCK}. If the clock is correct and a site's ledger is ahead of it, run \`edso clock rewind\`` },
  CLOCK_DIFFERS: { exit: 65, what: "the clock does not match the time that you are confirming", next: "set the clock with `sudo date --set TIME`, then run the command again" },
  CLOCK_JUMPED: { what: "The clock has jumped far ahead. This gateway will not use it to sign readings or close intervals until the time is confirmed.", next: "compare `date` with the actual time. If the clock is wrong, correct it or its time server. If it is correct, run `edso clock confirm --time TIME` (see docs/guides/installer/clock.md)" },
  CLOCK_NOT_SET: { what: "The clock has not been synchronised since boot, so the gateway is not signing readings.", next: "make sure that the gateway can reach a time server (`chronyc tracking`, `sudo systemctl restart chrony`); without one, set the clock and run `edso clock confirm --time TIME` (see docs/guides/installer/clock.md)" },
  CONFIG_NOT_IN_USE: { what: "the running agent does not match its configuration file", next: "if you changed the configuration, run `sudo systemctl restart edso`; otherwise check again in a minute" },
  DATA_OTHER_OWNER: { what: "files in the data directory are owned by another user", next: "restore the ownership with `sudo chown -R edso: /var/lib/edso`" },
  DISK_FILLING: { what: "less than 256 MiB of disk space is free", next: "remove files that do not belong to edso, or shrink the system log with `sudo journalctl --vacuum-size=20M`; do not delete keys, ledger, statements or *.journal" },
  DISK_READ_ONLY: { what: "the disk is read-only, so consensus votes and readings cannot be stored", next: DISK_ERROR_ADVICE },
  DISK_SPACE_LOW: { what: "less than 64 MiB of disk space is free, so this gateway has stopped voting", next: "free up disk space; the agent resumes voting automatically when 80 MiB is free" },
  DISK_UNREADABLE: { what: "the status of the disk cannot be read", next: DISK_ERROR_ADVICE },
  DOCTOR_FOUND_FAULTS: { exit: 69, what: "one or more checks failed", next: "fix the first failed check, then run `edso doctor` again" },
  EPOCH_RENOUNCED: { what: "`edso recover renounce` was run on this gateway", next: "replace the genesis file with the GridAdmin's genesis for the next epoch, then restart the agent" },
  KEY_CLONED: { what: "another device is signing with this gateway's keys", next: "find the other device that uses this gateway's keys and stop it; then give this gateway new keys" },
  LEDGER_BEHIND_VOTES: { what: "the ledger has lost blocks that this gateway voted on", next: "no action is needed: the gateway fetches the blocks and resumes voting automatically. If no gateway has these blocks, restore the ledger from a backup" },
  NEIGHBOUR_ADDRESS: { what: "A neighbour is offline, and the addresses that it enrolled cannot be connected to.", next: "if its gateway is running, add its address under `neighbours` in edso.yaml (see docs/guides/installer/networking.md)" },
  NEIGHBOUR_KEY_CLONED: { what: "Two gateways are using the same neighbour's key.", next: "tell that household to stop one of the two gateways" },
  NEIGHBOUR_UNKNOWN: { what: "The configuration has an address for a neighbour that is not a member.", next: "correct or remove the entry under `neighbours` in edso.yaml; `edso street-info` lists the members" },
  NOT_ADMITTED: { what: "This gateway is waiting for the GridAdmin to admit it. Until then, its neighbours refuse its connections and it signs no readings.", next: "give this gateway's enrolment.cbor to the GridAdmin, who runs `edso admin admit`; if member voting is enabled, also ask the households to vote. Once admitted, the gateway joins automatically when it reaches a neighbour" },
  LEDGER_CATCHES_UP: { what: "this gateway's ledger is behind its neighbours", next: "no action is needed while it is catching up; if it stays behind, check `edso logs sync`" },
  LEDGER_STANDS: { what: "intervals have ended but are not being settled", next: "settlement needs a quorum, so run `edso doctor` on the other voters too; the meters are still being read" },
  LISTEN_LOOPBACK: { what: "the agent listens only on the loopback interface, so other computers cannot connect to it", next: "set `listen` to /ip4/0.0.0.0/tcp/4001" },
  MQTT_FILE: { what: "the password file or CA certificate for the MQTT broker cannot be read", next: "fix `mqtt.passwordFile` or `mqtt.caFile`, then restart the agent" },
  MQTT_REFUSED: { what: "the MQTT broker rejected this gateway's login", next: "fix `mqtt.username` and the password, then restart the agent" },
  MQTT_UNREACHABLE: { what: "the gateway cannot connect to the MQTT broker", next: "check `mqtt.url` and the broker's certificate, and that the broker is running and supports MQTT 5; the agent keeps retrying" },
  NOT_A_VOTER: { what: "this gateway is not a voter: it is a guest, is suspended or has not been admitted", next: "a suspended gateway automatically asks to be reinstated; otherwise contact the GridAdmin" },
  PEERS_TOO_FEW: { what: "fewer voters are online than a quorum needs", next: "run `edso peers` to see which gateways are offline, and bring them back online" },
  PEER_NOT_LINKED: { what: "a neighbour's port is open, but no connection to its gateway is established", next: "wait a minute; then compare the chain id in `edso status` on both gateways, and check that the address still belongs to that gateway" },
  PEER_NO_ADDRESS: { what: "a neighbour has no known address, or its host name cannot be resolved", next: "run `edso doctor` on that gateway; it must connect to this one, either directly or through a publicly reachable gateway or a relay" },
  PEER_REFUSES: { what: "a neighbour's computer responds, but nothing is listening on its port", next: "start its agent by running `sudo systemctl restart edso` on that gateway" },
  PEER_SILENT: { what: "a neighbour's computer is not responding", next: "check its power and network cable, and any routers and firewalls in between" },
  PORT_NAME_UNSTABLE: { what: "the adapter's device name has a number that can change when it is plugged in again", next: "set `port` to the adapter's path under /dev/serial/by-id" },
  POWER_LOW: { what: "the board's supply voltage is too low, which corrupts bus traffic and damages SD cards", next: "use the power supply that the board's manufacturer recommends, with a short cable" },
  POLICY_ENDED: { what: "The street's latest policy has expired.", next: SET_PRICES },
  POLICY_ENDING: { what: "The street's latest policy expires within two weeks.", next: SET_PRICES },
  PRICES_NOT_SET: { what: "The street has no prices, so energy is metered but not charged.", next: SET_PRICES },
  REACH_ALL: { what: "This gateway is connected to all of its neighbours.", next: "no action is needed" },
  REACH_NEAR: { what: "This gateway can only reach neighbours on its own LAN.", next: "open TCP port 4001 on the router of one home in the street, or set up a relay (see docs/guides/installer/networking.md)" },
  REACH_NOBODY: { what: "This gateway cannot reach any neighbour.", next: "check its internet connection; if no gateway in the street is publicly reachable, open TCP port 4001 on one home's router or set up a relay (see docs/guides/installer/networking.md)" },
  REACH_ONE_DOOR: { what: "All traffic depends on a single reachable gateway or relay.", next: "open TCP port 4001 on the router of a second home (see docs/guides/installer/networking.md)" },
  REACH_OPEN: { what: "Neighbours can reach this gateway from the internet.", next: "no action is needed" },
  REACH_PORT_REFUSED: { what: "The gateway asked the router to open a port, but the router has not done so.", next: "allow automatic port forwarding for this device in the router; if the router is behind another router, make another home's gateway publicly reachable instead (see docs/guides/installer/networking.md)" },
  REACH_PORT_SILENT: { what: "The router reports that the port is open, but no neighbour has connected through it.", next: "check the port forwarding and firewall settings in the router (see docs/guides/installer/networking.md)" },
  REACH_READINGS_LATE: { what: "This gateway's readings are missing from recent blocks, because they reach the street late or not at all.", next: "check this gateway's clock; if it is correct, add another publicly reachable gateway or a relay (see docs/guides/installer/networking.md)" },
  REACH_RELAY_AWAY: { what: "A relay is not accepting this gateway.", next: OTHER_RELAY },
  REACH_RELAY_SILENT: { what: "A relay responds, but is not forwarding traffic.", next: OTHER_RELAY },
  REACH_SHARED_ADDRESS: { what: "The router has opened the port, but it has no public address because it is behind another router.", next: "this cannot be fixed in this home; make another home's gateway publicly reachable (see docs/guides/installer/networking.md)" },
  REACH_THROUGH: { what: "This gateway cannot be reached from the internet, so it communicates through other gateways or a relay.", next: "no action is needed" },
  RULES_ON_TRIAL: { what: "blocks of a newer protocol version are not stored until the update has passed its health check", next: "no action is needed: the gateway catches up automatically after the check" },
  RULES_OUTDATED: { what: "the street still uses an older protocol version, which settles some energy incorrectly", next: "update every gateway, then ask the GridAdmin to run `edso admin upgrade` on one of them (see docs/reference/protocol/versions.md)" },
  RULES_UNKNOWN: { what: "the street uses a protocol version that this release does not support", next: "install a newer release with `edso update`; until then, this gateway's meters are still read and its energy is still settled" },
  VOTE_NOT_DURABLE: { what: "a consensus vote could not be stored, so it was not cast", next: DISK_ERROR_ADVICE },
};
