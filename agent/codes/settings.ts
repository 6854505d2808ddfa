/** Error codes for the gateway's settings. */

// biome-ignore format: a row a code
export const SETTINGS = {
  CONNECTION_ANSWER: { what: "the server at that address did not answer as this kind of server does", next: "check the whole address, including its beginning and its port" },
  CONNECTION_BOARD: { what: "the relay board did not report the state of its relay, or refused a command", next: "check its power supply, its connection, its Modbus settings and the number of the relay" },
  CONNECTION_EVCC_INCOMPLETE: { what: "evcc has no loadpoint or no grid meter, so it cannot use the street's surplus", next: "add it in evcc's configuration, and restart evcc" },
  CONNECTION_EVCC_ONE_WAY: { what: "evcc answers, but has not fetched its grant from this gateway in the last five minutes", next: "put the settings of `edso surplus evcc` into evcc, restart it, and test again after a minute" },
  CONNECTION_LOGIN: { what: "the server refused the user name, the password or the token", next: "type them again, and check that they have the necessary rights on the server" },
  CONNECTION_OTHER_STREET: { what: "the relay has the right key, but does not serve this street", next: "give the street's genesis to whoever runs the relay" },
  CONNECTION_REFUSED: { what: "the computer at that address accepts no connection on that port", next: "check the port, and that the server is running" },
  CONNECTION_TIMEOUT: { what: "the server cannot be reached, or did not answer in time", next: "check the address, and that the server is switched on and no firewall blocks it" },
  CONNECTION_TLS: { what: "no encrypted connection to the server could be made", next: "check that the server uses TLS on that port, and that its certificate is valid for that name" },
  CONNECTION_TOPIC: { what: "the broker accepts the login, but discards the gateway's messages", next: "allow this user the topics that docs/reference/home-assistant.md lists in the broker's access list" },
  CONNECTION_UNCONFIRMED: { what: "the broker accepts the login, but the test could not confirm that it passes the gateway's messages on", next: "save the settings and look for the device in Home Assistant; if it is missing, check the broker's access list against docs/reference/home-assistant.md" },
  CONNECTION_UNKNOWN_HOST: { what: "the server's name is unknown", next: "check its spelling, or use the server's IP address" },
  SETTINGS_BUSY: { exit: 75, what: "another change of the settings is being saved", next: "try again in a moment" },
  SETTINGS_FIELD: { what: "a field of the form has a value that cannot be used", next: "correct the field that the detail names" },
  SETTINGS_FIXED: { exit: 64, what: "this setting cannot be changed by a command", next: "stop the agent, edit edso.yaml, and start the agent again" },
  SETTINGS_OUTDATED: { exit: 75, what: "the settings were changed elsewhere in the meantime", next: "look at the current settings, and make the change again" },
  SETTINGS_OVERRIDDEN: { what: "an environment variable overrides these settings", next: "change or remove the variable where the service sets it" },
  SETTINGS_READ_ONLY: { exit: 77, what: "this user may not change the configuration file", next: "run `sudo edso config set` on the gateway" },
  SETTINGS_SECRET_NEEDED: { what: "the stored password or token is missing, or belongs to another address", next: "type it again" },
  SETTINGS_START_INTERRUPTED: { what: "three starts with the changed settings were interrupted", next: "run `edso logs` to see how far they got" },
  SETTINGS_UNDONE: { exit: 78, what: "the agent could not start with the change, so it runs with the previous settings", next: "remove the cause, and make the change again" },
  SETTINGS_UNEDITABLE: { exit: 65, what: "the change does not fit the structure of the configuration file", next: "check the setting's name and index with `edso config show`; a value that a YAML alias shares must be changed in an editor" },
  SETTINGS_UNWRITABLE: { exit: 73, what: "the settings cannot be saved", next: "check the free disk space, and run `edso doctor`" },
};
