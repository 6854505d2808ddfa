/** Examples for `--help`, the man pages and the command reference. A test parses each with the real commands. */

/** A command line, and what it does. */
export type Example = readonly [line: string, purpose: string];

export const EXAMPLES: readonly Example[] = [
  ["edso demo", "Run four simulated gateways until Ctrl-C."],
  [
    "edso demo --grid-tied --gateways 7 --intervals 10",
    "Run a grid-connected street of seven for ten intervals.",
  ],
  ["edso page --data ./gateway --port 8080", "Serve the setup wizard for a new gateway."],
  [
    "edso init --name oak-1 --data ./gateway --line /dev/ttyUSB0 --meter consumption:eastron-sdm630:2:20239881",
    "Set up a gateway with one consumption meter at unit id 2.",
  ],
  ["edso changes", "List what became of the changes that this gateway accepted."],
  ["edso changes sign --all --admin-key admin.key", "Review the refused changes, and sign them again."],
  ["edso board list", "List the supported HATs and real-time clocks."],
  [
    "edso board enable rs485-can-hat",
    "Set up the Raspberry Pi's serial port for this HAT. Run it with sudo.",
  ],
  ["edso board disable rs485-can-hat", "Restore config.txt and cmdline.txt. Run it with sudo."],
  ["edso board check --boot /media/bootfs", "Check the boot files of an SD card in another computer."],
  ["edso meter scan --port /dev/ttyUSB0 --baud 9600 --units 1-10", "Find the meters on a bus."],
  ["edso meter scan --network", "List the meters that announce themselves on the local network."],
  ["edso meter test", "Test the wiring and direction of every configured meter."],
  ["edso meter read --port /dev/ttyUSB0 --definition eastron-sdm630 --unit 2", "Read one meter once."],
  [
    "edso meter swap --role consumption --old 20239881 --new 20239991 --old-end 5246.64 --new-start 0.00",
    "Report a meter replacement, with both meter readings in kWh.",
  ],
  ["edso street find", "List the gateways on this network that are waiting to join a street."],
  ["edso street confirm oak-2 K7QM-2X9F --street oak-road", "Confirm a neighbour by its setup code."],
  [
    "edso street create --street oak-road --admin-key ./grid-admin.sealed --currency EUR --supplier-sells 0.32 --supplier-buys 0.08 --sharing joint",
    "Create the street with the confirmed neighbours and its first prices.",
  ],
  ["edso street invite oak-5 --admin-key ./grid-admin.sealed", "Invite a home on another network."],
  [
    "edso street region connect https://region.example.org --admin-key admin.sealed",
    "Connect the street to a region, and let the region set its prices.",
  ],
  [
    "edso upload --answer /media/usb/oak-road.answer --out /media/usb/uploads",
    "Submit the region's transactions, and write the blocks that it lacks.",
  ],
  ["edso consent give region.example.org", "Let this regional service get totals that expose this home."],
  ["edso site demo", "Run a simulated building with tenants."],
  ["edso site accounts", "List the tenants' accounts."],
  ["edso start --data ./gateway", "Run the gateway that `edso init` set up in this directory."],
  ["edso status", "Show the state of the installed service."],
  ["edso status --data ./gateway --json", "Print the state of another gateway for a script."],
  ["edso doctor", "Run every check. The exit status is 69 if one fails."],
  ["edso top", "Watch the gateway. Press ? for help."],
  ["edso peers", "See which homes are offline or have a fault."],
  ["edso fleet https://fleet.example.org", "List all your gateways, with the worst first."],
  ["edso logs --level warn --since 2h", "Show the warnings and errors of the last two hours."],
  ["edso logs meter --follow", "Follow the log lines about meters."],
  ["edso codes DRIVER_CRC", "Explain one error code."],
  ["edso codes METER", "Explain every code that begins with METER."],
  ["edso selftest", "Test the hardware of a running gateway, and write a report to send in."],
  ["edso report", "Review a support report, then save it."],
  ["edso support config", "Print the entry with which ssh reaches oak-1.edso."],
  ["edso config check", "Check edso.yaml after editing it."],
  ["edso config show --origin", "Show every setting and where its value comes from."],
  ["edso config set log.level debug", "Change a setting of the running gateway."],
  [
    "edso config set mqtt.url mqtt://ha.local mqtt.username edso mqtt.password -",
    "Connect to an MQTT broker. The command asks for the password.",
  ],
  ["edso config unset mqtt", "Stop publishing to the broker."],
  ["edso clock confirm --time 2027-03-01T14:05:00+01:00", "Confirm the clock against your own watch."],
  ["edso owner code", "Print a new owner code, to replace a forgotten password."],
  ["edso update edso_0.2.0_arm64.edso-update", "Install an update from a file. Run this as root."],
  [
    "edso backup --of oak-2 --out oak-2.backup",
    "Fetch the encrypted backup of a neighbour whose gateway has failed.",
  ],
  ["edso backup --out oak-1.backup", "Back up keys and configuration. The command asks for a passphrase."],
  ["edso restore oak-1.backup --data /var/lib/edso", "Restore a backup on a replacement gateway."],
  ["edso reset --data /var/lib/edso", "Prepare a gateway for another household."],
  ["edso tariff show", "Show the current and the scheduled prices."],
  [
    "edso tariff set --currency EUR --supplier-sells 0.32 --supplier-buys 0.08 --sharing joint --admin-key ./street.key",
    "Set a street's first prices. Neighbours trade halfway between the two.",
  ],
  [
    "edso tariff set --supplier-sells 22:00-06:00=0.24 --trade halfway --from 2027-07-01 --admin-key ./street.key",
    "Add a night price from July, and keep the other terms.",
  ],
  [
    "edso tariff dated --zone AT --supplier-sells 'market * 1.2 + 0.15' --admin-key ./street.key",
    "Follow Austria's day-ahead prices, with 20 % VAT and a markup.",
  ],
  ["edso tariff import prices.csv --unit MWh", "Publish the market prices in a file."],
  ["edso statement --summary", "Show today's energy and money."],
  [
    "edso statement --summary --from 2026-11 --to 2026-12 --csv",
    "Export November as CSV, with one row per day.",
  ],
  ["edso explain 1-359541139-t0", "Trace the statement line with this reference."],
  ["edso trades --last 4", "List the trades of the last four intervals."],
  ["edso accounts", "Show all balances."],
  [
    "edso estimate homes.csv --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08 --currency EUR",
    "Show what each home would have saved at these prices.",
  ],
  [
    "edso estimate august.xlsx --scheme at --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08",
    "Apply Austria's rule to the readings in a grid operator's workbook.",
  ],
  [
    "edso estimate oak-1=import.csv oak-1=export.csv oak-2.csv --policy policy.yaml --out report.html",
    "Write a report from the downloads of two homes.",
  ],
  ["edso pay statement.xml --preview", "Show which payments in a bank file would be recorded."],
  ["edso dues --month 2026-11", "Show the dues for November."],
  [
    "edso bill --all --from 2026-11 --to 2026-12 --draft --out ./bills",
    "Preview November's bills without issuing them.",
  ],
  ["edso mail bills --from 2026-11 --to 2026-12", "Send November's bills by e-mail."],
  ["edso books items 0031", "Show the bills and payments of an account, and what is open."],
  ["edso sepa debits --out ./bank", "Create the direct debits for the newest bills."],
  [
    "edso community serve --data oak --scheme at",
    "Start an Austrian community, and do its accounts in a browser.",
  ],
  ["edso policy check policy.yaml", "Check a policy file and show its prices."],
  [
    "edso surplus on --share-power",
    "Let devices here use the neighbours' spare power, and share this home's power.",
  ],
  ["edso surplus evcc", "Print the settings with which evcc charges on the street's surplus."],
  [
    "edso surplus home-assistant --switch switch.heater --power-sensor sensor.heater_power --watts 2000",
    "Print the automations with which Home Assistant runs a heater on it.",
  ],
  ["edso vote yes 1", "Vote for proposal 1."],
  ["edso ledger verify", "Recompute every stored block and check its signatures."],
];

/** Returns the examples of a command, given by its full name, including those of its subcommands. */
export function examplesOf(path: string, all = EXAMPLES): readonly Example[] {
  return path === "edso" ? [] : all.filter(([line]) => `${line} `.startsWith(`${path} `));
}
