/** The English texts for the wizard's meter screen. */

export const enMeters = {
  title: "Set up the meters",
  noPort: "No meter adapter found",
  noPortText:
    "Plug the meter’s adapter into the gateway. It is detected automatically. A meter on the network appears here if it announces itself. Otherwise, enter its address below. An RS-485 HAT must first be enabled with “sudo edso board enable”.",
  search: "Scan for meters",
  searching: "Scanning for meters",
  asked: (asked: number, all: number) => `${asked} of ${all} addresses scanned`,
  left: (seconds: number) =>
    seconds < 100 ? `about ${Math.max(1, seconds)} s left` : `about ${Math.ceil(seconds / 60)} min left`,
  stop: "Stop scan",
  found: (count: number) => (count === 1 ? "1 meter found" : `${count} meters found`),
  none: "No meters found",
  noneText:
    "Check that the meter’s display is on and that wires A and B are not swapped at the meter or the adapter. Then scan again, or run a full scan.",
  again: "Scan again",
  full: "Run full scan",
  fullText: "A full scan tries every baud rate and address. It takes about 17 minutes per adapter.",
  missing: "Is a meter missing?",
  network: "Network meter address",
  networkHint:
    "For example, 192.168.1.20. For a serial-to-network converter, add its port: 192.168.1.20:8899",
  networkSearch: "Scan this address",
  networkFull: "Try every unit id",
  networkClosed: (address: string) =>
    `The gateway cannot connect to ${address}. Check the address, and that Modbus TCP is enabled on the device.`,
  networkSilent: (address: string) => `${address} accepts the connection, but no meter responds there.`,
  devices: {
    title: (count: number) => `Devices on the network (${count})`,
    lead: "Choose only a device that measures this home. On a shared network, your neighbours’ devices are listed too.",
    use: "Read this device",
    again: "Try again",
    logIn: "Sign in to the device",
    password: "Device password",
    token: "Access token",
    invalid: "This text is too long for a password or a token, or has invisible characters.",
    states: {
      "needs-password": "Enter the password that protects this device’s own web page.",
      "needs-token":
        "Enter an access token for this device. Its owner creates one at entrez.enphaseenergy.com.",
      "wrong-password": "The device has refused this password.",
      "wrong-token": "The device has refused this token. It may have expired, or belong to another device.",
      "api-disabled":
        "The device’s local API is switched off. In the HomeWizard Energy app, open Settings, then Meters, and select this meter. Switch on Local API, and try again.",
      "no-counter":
        "This device has no energy counter that edso can use. A Tasmota script must name its counters Total_in and Total_out.",
      unknown: "Something responds at this address, but it is not a supported meter.",
      unreachable: "The device does not respond. Check that it is switched on and on this network.",
    },
  },
  parts: {
    "http-shelly-gen1-3em": "Sum of the three phases",
    "http-enphase-production": "Generation",
    "http-enphase-grid": "Grid connection",
    "http-enphase-consumption": "Consumption",
  } as Readonly<Record<string, string>>,
  channel: (channel: number) => `Channel ${channel}`,
  key: {
    needed: "This meter encrypts its data. Enter the key that the utility gave the household.",
    encryption: "Encryption key",
    encryptionHint: "32 characters (0 to 9, A to F). It may be called GUEK or GPK.",
    authentication: "Authentication key",
    authenticationHint: "Only if you were given a second key. It may be called GAK.",
    show: "Show keys",
    check: "Check key",
    checking: "Waiting for the meter’s next telegram …",
    accepted: "The key is correct.",
    faults: {
      wrong: "This key does not decrypt the meter’s data. Compare it with the utility’s letter.",
      "authentication-missing":
        "The encryption key is correct, but this meter also needs its authentication key.",
      "authentication-unused": "This meter does not use an authentication key. Leave that field empty.",
      "authentication-wrong": "The encryption key is correct, but the authentication key is not.",
    },
  },
  address: (unit: number) => `Address ${unit}`,
  unread: (english: string) => english,
  unknownKind: "Unsupported device",
  media: {
    electricity: "Unreadable electricity meter",
    heat: "Heat meter (not used)",
    cooling: "Cooling meter (not used)",
    water: "Water meter (not used)",
    gas: "Gas meter (not used)",
  } as Readonly<Record<string, string>>,
  firmware:
    "The unit of this inverter’s counters depends on its firmware. Look up the version on its display, and choose the model.",
  tariffs:
    "Look at the meter's label to see whether T2 is a second tariff or counts export, and choose the model.",
  kind: "Meter model",
  noPower: (kwh: number) => `The meter reads ${kwh} kWh. It does not report its power.`,
  serial: "Serial number",
  serialHint: "This meter does not report its serial number. Enter the number printed on it.",
  serialOf: (serial: string) => `Serial number ${serial}`,
  role: "What does this meter measure?",
  roles: {
    none: "Do not use this meter",
    consumption: "Home consumption",
    generation: "Generation (such as solar)",
    grid: "Grid meter (import/export)",
  },
  fuel: "Energy source",
  feedIn: "Where does the generator feed in?",
  feedIns: { behind: "Behind this meter", separate: "Separate grid connection" },
  fuels: {
    solar: "Solar",
    wind: "Wind",
    hydro: "Hydro",
    biogas: "Biogas",
    diesel: "Diesel",
    battery: "Battery",
    "grid-mix": "Grid mix",
  },
  reading: "Reading the meter …",
  silent: "The meter has stopped responding.",
  uses: "consumption",
  gives: "generation",
  takes: "grid import",
  feeds: "grid export",
  kettle:
    "To check the direction, turn on a kettle. The reading should rise, or fall if it shows export. With three phases, repeat this on each phase.",
  rose: (power: string) => `Direction OK: the load rose by ${power}.`,
  generates: "Direction OK: the meter shows generation.",
  dark: "Nothing is being generated right now. Check the direction again when generation starts.",
  roleQuestions: {
    consumption: {
      text: "This meter is exporting, which a home’s consumption never does. If it measures the grid connection or a generator, select that above.",
      confirm: "It measures only the home’s consumption",
    },
    generation: {
      text: "This meter is importing. If it measures the grid connection or the home’s consumption, select that above. If a battery is charging, wait until it stops.",
      confirm: "It measures only a generator that is producing now",
    },
  },
  reversed: "The meter reads backwards (CT or wiring reversed).",
  turn: "Reverse direction",
  turnBack: "Undo reversal",
  fell: "Wrong way? Reverse direction",
  counters: {
    unusable:
      "A meter does not provide the counter that is needed for what it measures. Check its settings and your selection, or use another meter.",
    scale:
      "A meter’s counter advances by much more or much less than its power implies. Check the model and its firmware version.",
    agrees: "The counter agrees with the power.",
    "no-power": "The counter cannot be checked without a power value. Compare it with the meter’s display.",
    later:
      "The counter could not be compared with the power yet. The gateway keeps checking after the setup.",
  },
  contradicts:
    "The meter’s power and energy readings contradict each other. Set the meter to count import and export separately.",
  findings: {
    "other-master":
      "Another device, such as an inverter, is querying this bus. A bus can have only one master. Read the meter through that device, or install a second meter.",
    setting: "A setting in this meter makes it count wrongly for what it measures.",
    "impossible-value":
      "The meter reports values that cannot be true. Check the model, and switch the meter off and on.",
    "unsettled-export":
      "This meter shows export that would not be paid for. A home with generation needs a grid meter that counts export.",
    "unsettled-import":
      "This meter shows import that would not be charged. A load or a battery behind it needs a grid meter.",
  },
  phases: {
    "phase-dead": (phase: string) =>
      `Phase ${phase} carries a current but has no voltage. Check its voltage connection and its fuse.`,
    "phase-reversed": (phase: string) =>
      `Phase ${phase} draws power while another phase generates. Check the direction of its CT or wiring.`,
    "phase-exports": (phase: string) =>
      `Phase ${phase} is exporting. That is right if a generator or a battery feeds in there. Otherwise its CT or wiring is reversed.`,
  },
  modelNotes: "Notes on this model",
  set: {
    installation: "One meter would count wrongly as it is installed. Follow the note at that meter.",
    empty: "Select what each meter measures.",
    wrong:
      "These meters cannot be combined. Use either consumption meters or grid meters, but not both. You can add generation meters, up to four meters in total.",
    battery: "A battery requires a bidirectional grid meter. Install one and select it here.",
    importOnly:
      "A home with generation requires a bidirectional grid meter. Select one as the grid meter, or install one.",
    key: "Enter the meter’s key, and wait until it is accepted.",
    unread: "One meter has not been read yet. Wait for its first reading, or select what it measures.",
    serial: "Enter the missing serial number.",
    name: "Enter a name for this home.",
    rating: "Choose the rating of the main fuse.",
    shortName: "Enter a short name with letters (a to z) or digits.",
    reversed: "The power of one meter does not fit what it measures. Follow the note at that meter.",
    twoWay:
      "Several meters count in both directions, and one may belong to a battery. Select what each measures.",
  },
  name: "Name of this home",
  nameHint: "Your neighbours will see this name. You can change it later.",
  nameLetters: "The name must contain letters (a to z) or digits.",
  nameSeen: (name: string) => `Your neighbours will see it as \u2068${name}\u2069.`,
  openPort: "Allow this gateway to open a port on the router",
  openPortHint:
    "Ask the owner first. A street needs this only if its homes have their own routers and do not use automatic connections. Only the street’s gateways and invited gateways are admitted.",
  rating: "Main fuse rating",
  chooseRating: "Choose…",
  ratingHint:
    "Energy that the home feeds in above this rating is paid only after the treasurer’s decision. If you are unsure, choose the larger fuse.",
  done: "Save and continue",
  shortName: "Short name",
  shortNameHint:
    "Use letters (a to z), digits and hyphens. It identifies this home permanently, and must match its invitation.",
};
