/** Error codes for the street's administration. */

// biome-ignore format: a row a code
export const ADMINISTRATION = {
  CONNECT_CA_FILE: { exit: 65, what: "the file is not the certificate of a region's CA", next: "ask the region's GridAdmin for a PEM file that has only that certificate" },
  CONNECT_NEEDS_REGULATOR: { exit: 77, what: "a delegation also needs the signature of this street's Regulator, who has a separate key", next: "run `edso street region connect` with --keys, or connect without a delegation" },
  CONNECT_NEEDS_UPGRADE: { exit: 65, what: "the street must adopt protocol version 6 before it can connect to a region or forbid uploads", next: "update every gateway, run `edso admin upgrade`, and wait until the new version is in force" },
  CONNECT_NO_KEYS: { exit: 65, what: "the region has published no keys, so nothing can be delegated to it", next: "ask its GridAdmin to run `edso region publish-keys`, or connect with --no-delegation" },
  CONNECT_UNCHANGED: { exit: 65, what: "this would change nothing in the street's connection to a region", next: "check the connection with `edso street region`" },
  CONNECT_URL: { exit: 65, what: "this is not the URL of a regional service", next: "use https://HOST, with an optional :PORT and path, and no user name or password" },
  HOME_UNKNOWN: { exit: 65, what: "the street has no such home, or the home is already leaving", next: "open the list of homes again" },
  INVITATION_NOT_OPEN: { exit: 65, what: "this gateway has no open invitation for that home", next: "check the list of homes; if the home has joined, end its membership instead" },
  RESET_KEY_UNSAVED: { exit: 65, what: "the data directory still has the street's admin key, so nothing was deleted", next: "save the key in the setup wizard, or move that file out of the data directory, and reset again" },
  RESET_REFUSED: { exit: 65, what: "the web UI cannot reset this gateway, so nothing was deleted", next: "follow the advice on the page; usually the membership has to end first" },
  RESET_UNFINISHED: { exit: 78, what: "the owner has requested a reset of this gateway, which is not finished", next: "start the web UI, or run `edso reset`" },
};
