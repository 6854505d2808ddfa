/** The English texts of the settings. */

type ByName = Readonly<Record<string, string>>;

export const en = {
  title: "Connections",
  groups: {
    connections: "Servers",
    neighbours: "Connections to neighbours",
    surplus: "Use the street’s surplus",
    more: "Support",
  },
  links: {
    notifications: { title: "Notifications", text: "Get a message when something fails." },
    "home-assistant": { title: "Home Assistant", text: "Show your energy and costs there." },
    automatic: { title: "Automatic connections", text: "Reach neighbours who have their own routers." },
    address: { title: "Address of a neighbour", text: "Enter it if it has changed." },
    relay: {
      title: "Relay server",
      text: "Use a relay or an open port if automatic connections do not work.",
    },
    evcc: { title: "Car charging with evcc", text: "Charge with your neighbours’ solar power." },
    heater: { title: "Water heater or heat pump", text: "Switch it with a relay board." },
    devices: { title: "Other devices", text: "Switch them with Home Assistant or another program." },
    report: { title: "Support report", text: "Download a file for whoever helps you." },
  },
  inUse: (what: string) => `Set up: ${what}`,
  lacksSecret: "Not working: enter its password or token again",
  test: "Test",
  save: "Save",
  saved: "The settings are saved.",
  turnOff: "Turn off",
  turnedOff: "It is turned off.",
  more: "More settings",
  details: "Technical details",
  restarts:
    "Saving restarts the gateway’s software. No metered energy is lost, but the current interval is settled later.",
  download: (file: string) => `Download ${file}`,
  once: "This contains a key and is shown only now.",
  ownerOnly: "The household does this step, signed in with its password.",
  usualDevice: "heater",
  deviceName: "Name of the device",
  gatewayUrl: {
    label: "Address of this gateway",
    hint: "evcc and some other programs cannot find .local names. Use the IP address, and reserve it in your router.",
  },
  invalid: {
    title: "The configuration file cannot be used",
    text: "Ask your installer to run “sudo edso config check” on the gateway. Until then, connections cannot be changed here.",
  },
  unregistered: {
    title: "No device runs on surplus yet",
    text: "Your street is not registered with the grid operator, so your neighbours’ power costs the grid price. Devices get it once the street is registered.",
  },
  readOnly: {
    title: "Connections cannot be changed here",
    text: (file: string) =>
      `This page may not write to ${file}. Ask your installer, who can use “sudo edso config set”.`,
  },
  overridden: {
    title: "Your installer has fixed these settings",
    text: (variables: string) =>
      `${variables} on the gateway takes precedence over this page. Ask your installer to change it.`,
  },
  waiting: {
    title: "The last change is not in use yet",
    text: "The gateway’s software takes it over when it has started, and undoes it if it cannot start with it.",
  },
  undone: {
    title: "The last change was undone",
    text: "The gateway could not start with it, and runs with the previous settings. Show the technical details to your installer.",
    causes: {
      TRANSPORT_LISTEN:
        "The gateway could not open its network port with it, and runs with the previous settings. Choose a port that no other program uses.",
      METER_NOT_CONFIGURED:
        "One of the home’s meters was missing from it, so the gateway runs with the previous settings. Change meters under Meters.",
      SETTINGS_START_INTERRUPTED:
        "Three starts with it were interrupted, so the gateway runs with the previous settings. Check the gateway’s power supply, and try again.",
    } as ByName,
  },
  password: {
    label: "Password",
    none: "",
    stored: "A password is stored. Leave this empty to keep it.",
    missing: "The password is missing, for example after a restore. Type it again.",
    remove: "Use no password",
  },
  token: {
    label: "Access token",
    none: "Leave this empty unless the server needs one.",
    stored: "A token is stored. Leave this empty to keep it.",
    missing: "The token is missing, for example after a restore. Type it again.",
    remove: "Use no token",
  },
  notifications: {
    lead: "The gateway tells you when a fault lasts, when it ends, when credit runs low, when a vote is due and when a change is refused. The messages are in English.",
    format: "Service",
    formats: { ntfy: "The ntfy app on a phone", webhook: "A webhook, such as a chat’s" },
    address: "Address",
    hints: {
      ntfy: "Subscribe to this topic in the ntfy app before you save. Anybody who knows it can read the messages, so it is not shown again.",
      webhook: "Anybody who knows this address can use it, so it is not shown again.",
    } as ByName,
    stored: (server: string) => `An address at ${server} is stored. Leave this empty to keep it.`,
    suggest: "Suggest a topic on the public server ntfy.sh",
    afterMinutes: "Minutes that a fault must last",
    tested: "The server accepted a test message. Check that it has arrived.",
  },
  homeAssistant: {
    lead: "The gateway sends your home’s energy, costs and prices to the MQTT broker that Home Assistant uses. Home Assistant cannot control it.",
    url: "Address of the broker",
    urlHint: "For example mqtt://homeassistant.local. Only mqtts:// encrypts the password and your data.",
    username: "User name",
    certificate: "Certificate authority of the broker",
    certificates: {
      none: "With mqtts://, choose its PEM file if the broker has no publicly trusted certificate.",
      stored: "A certificate is stored.",
      missing: "The certificate is missing, for example after a restore. Choose it again.",
    },
    noCertificate: "Remove the stored certificate",
    discoveryPrefix: "Discovery prefix",
    tested: "The broker accepted the gateway and its messages.",
  },
  autoConnect: {
    lead: "With automatic connections, gateways behind different routers find each other, also after an address has changed. Nobody has to set up a router. Every home must turn them on for itself.",
    strangers:
      "Automatic connections use a public network that others run, where strangers can learn that the homes’ IP addresses belong together, but no names or readings.",
    isOn: "Use automatic connections",
    untested:
      "They have been tested only in a laboratory. If your street has an open port or a relay server, keep it.",
    state: "Turned on",
  },
  neighbourAddress: {
    lead: "If a neighbour’s gateway is running but yours cannot find it, enter its address. The neighbour finds it under Health, or in the router.",
    name: "Neighbour",
    address: "Address",
    hint: "For example 203.0.113.20:4001, or a dynamic DNS name. Empty the field to remove the address.",
    none: "Your gateway lists no neighbours at the moment.",
  },
  relay: {
    lead: "If no home of the street can be reached from the internet, a relay server passes the encrypted messages on. Each home enters the same address.",
    address: (number: number) => `Address of relay ${number}`,
    hint: "You get it from whoever runs the relay. Empty a field to remove its relay.",
    openPort: "Allow this gateway to open a port on the router",
    openPortHint: "Neighbours can then reach it without a relay.",
    tested:
      "The relay answers, and has the right key. After you save, Health shows whether it accepts this gateway.",
  },
  consent: {
    title: "Your devices may not claim power yet",
    text: "If you allow it, every home in the street can learn when one of your devices wants power, how much, and whether it runs. That can show when your car is at home. You can turn it off under My data.",
    allow: "Allow claims",
    fixed: "Your installer has turned claims off in the gateway’s configuration.",
  },
  evcc: {
    lead: "The gateway asks evcc whether a car is waiting, and tells it how much of the street’s surplus it may use.",
    url: "Address of evcc",
    urlHint: "For example http://evcc.local:7070",
    tested: "evcc answers.",
    settings: "Set up evcc",
    newKey: "evcc needs a key for this gateway. Creating the settings again makes the earlier key invalid.",
    create: "Create evcc’s settings",
    devices: {
      meter: "In evcc’s configuration, add a smart consumer. Choose “User-defined device”, and paste this:",
      grid: "Add a user-defined tariff for grid import with this:",
      feedin: "Add a user-defined tariff for feed-in with this:",
      planner:
        "For charging plans, add a user-defined planner tariff. Leave it out if you use a price limit in evcc.",
    } as ByName,
    restart: "Then restart evcc, and choose its solar mode.",
    orFile:
      "If you keep evcc’s settings in evcc.yaml, merge this file into it instead, and keep your other meters and tariffs.",
  },
  heater: {
    lead: "An electrician connects the device to a Modbus relay board. The gateway only adds running time, so keep the device’s own time switch.",
    ratedW: "Power of the device in W",
    ratedHint: "Enter the electrical power, and not a heat pump’s heat output.",
    port: "Connection of the board",
    board: "Type of the board",
    boards: { waveshare: "Waveshare Modbus RTU Relay", "no-timer": "Other (stays on if the gateway fails)" },
    unitId: "Modbus unit id of the board",
    unitHint: "It must differ from those of the meters on the same connection.",
    tested: "The board responds. The test has not switched the relay.",
    coil: "Relay on the board, counted from 0",
    minRunSeconds: "Shortest run in seconds",
    minRestSeconds: "Shortest rest in seconds",
    states: {
      on: { title: "The relay is on", text: "The device can run on the street’s surplus." },
      off: {
        title: "The relay is off",
        text: "It rests after each start, and then waits for enough surplus.",
      },
      failed: {
        title: "The board does not respond as expected",
        text: "Check its power supply, its connection and its unit id.",
      },
    },
  },
  devices: {
    lead: "A program can switch a heater, a pool pump or a similar device whenever the street has power to spare.",
    homeAssistant: "Automations for Home Assistant",
    connectFirst: "Connect Home Assistant first",
    notOnSite: "In a building with one gateway, each flat’s program uses a device key instead.",
    replaces: "An earlier key for a device of this name stops working.",
    switchEntity: { label: "Entity id of the switch", hint: "For example switch.heater" },
    powerEntity: { label: "Entity id of its power sensor", hint: "For example sensor.heater_power" },
    create: "Create automations",
    install: (file: string) =>
      `Save the file as packages/${file} in Home Assistant’s configuration folder, and restart Home Assistant. It contains a key and is offered only now.`,
    keys: "Device keys",
    keysText: "With a device key, a program can claim power for one device and read the prices.",
    keyDevice: "Device that gets a new key",
    createKey: "Create device key",
    remove: "Remove",
  },
  report: {
    lead: "The report describes the gateway’s state for somebody who helps you. It has no keys, names, addresses, energy or money, and the gateway sends it nowhere.",
    create: "Create report",
    read: "Read the report",
    preview: (english: string) => english,
    noLog:
      "The report has no log lines, because this page may not read the system’s log. “sudo edso report” includes them.",
  },
  refusals: {
    CONNECTION_ANSWER:
      "Something answers at this address, but not as expected. Check the whole address, including its beginning and its port.",
    CONNECTION_BOARD:
      "The board does not respond as expected. Check its power supply, its connection and its unit id.",
    CONNECTION_EVCC_INCOMPLETE:
      "evcc has no charging point or no grid meter. Add it in evcc, and restart evcc.",
    CONNECTION_EVCC_ONE_WAY:
      "evcc answers, but does not ask this gateway for the surplus. Create evcc’s settings below, put them into evcc, restart it, and test again after a minute.",
    CONNECTION_OTHER_STREET: "This relay does not serve your street. Ask whoever runs it to add the street.",
    CONNECTION_TOPIC:
      "The broker accepts the login, but discards the gateway’s messages. In its access list, allow this user to read and write edso/# and homeassistant/#, or your own discovery prefix.",
    CONNECTION_UNCONFIRMED:
      "The broker accepts the login, but the test could not confirm that it passes the gateway’s messages on. Save, and look for the gateway in Home Assistant. If it is missing, check the broker’s access list.",
    CONNECTION_LOGIN: "The server refused the login. Check the user name and the password or token.",
    CONNECTION_REFUSED:
      "The computer at this address refuses the connection. Check the port, and that the server is running.",
    CONNECTION_TIMEOUT: "Nothing answered in time. Check the address, and that the server is switched on.",
    CONNECTION_TLS:
      "The encrypted connection failed. Check that the server uses TLS on this port, and that its certificate is valid for this address.",
    CONNECTION_UNKNOWN_HOST: "The server’s name is unknown. Check its spelling, or use its IP address.",
    SETTINGS_BUSY: "Another change is being saved. Try again in a moment.",
    SETTINGS_OUTDATED:
      "The settings were changed on another device. The form now shows them. Make your change again.",
    SETTINGS_SECRET_NEEDED:
      "Enter this again. A stored password or token is never sent to another server, and no backup contains it.",
    SETTINGS_UNDONE:
      "The gateway could not start with this change, and has undone it. The top of this page says why.",
    SETTINGS_UNEDITABLE: "This page cannot edit that part of the configuration file. Ask your installer.",
    SETTINGS_UNWRITABLE: "The gateway could not save the settings. Open Health to check its storage.",
    PAGE_BUSY: "Another test is still running. Try again in a moment.",
    PAGE_JOB_ENDED: "The test ended without a result. Try again.",
    API_UNREACHABLE: "The gateway’s software is not running. Wait a minute, and try again.",
    OWNER_TOO_MANY_KEYS: "The gateway cannot hold more keys. Remove one first.",
  } as ByName,
  invalidFields: {
    address: "Enter the whole address, such as https://ntfy.sh/my-topic.",
    afterMinutes: "Enter a whole number of minutes from 1 to 1440.",
    token: "A token has no spaces or accented letters. Copy it again.",
    url: "Enter only the server’s name or IP address, and its port if necessary. Leave out the user name and password.",
    username: "Enter the user name that belongs to the password.",
    password: "A password cannot contain a line break. Type it again.",
    certificate: "Choose a certificate in PEM format, and begin the address with mqtts://.",
    discoveryPrefix: "Use only letters, digits, hyphens and slashes for the discovery prefix.",
    neighbourAddress: "Enter an IP address or a name, such as 203.0.113.20:4001 or anna.example.org.",
    relays: "Paste the relay’s whole address. It begins with /ip4/ or /dns4/, and ends in a long key.",
    port: "The board cannot use this connection. Choose one with Modbus meters, or plug in another adapter.",
    device: "Use up to 32 lower-case letters, digits and hyphens, and a name that no other device has.",
    ratedW: "Enter a whole number of watts from 100 to 44000.",
    unitId: "Enter a number from 1 to 247 that no meter on this connection has.",
    coil: "The relay’s number must be from 0 to 255.",
    minRunSeconds: "The shortest run must be from 60 to 3600 seconds.",
    minRestSeconds: "The shortest rest must be from 60 to 3600 seconds.",
    switchEntity: "Enter an entity id that begins with “switch.”.",
    powerEntity: "Enter an entity id that begins with “sensor.”.",
    gatewayUrl: "Enter an address such as http://192.168.1.20.",
  } as ByName,
};
