/** Error codes of the surplus signal. */

// biome-ignore format: a row a code
export const SURPLUS = {
  API_BAD_CLAIM: { exit: 65, what: "the claim is malformed or out of range", next: "send the fields that the message names" },
  API_BAD_CONSENT: { exit: 65, what: "the request names neither choice of the surplus signal", next: "set `claims`, `sharesPower` or both to true or false" },
  BOOST_RELAY_FAILED: { what: "the relay of the water heater or heat pump does not answer or does not switch as commanded", next: "check the board's power supply and connection, and its `board`, `unitId` and `coil` in edso.yaml" },
  EVCC_BAD_ANSWER: { what: "evcc's state cannot be used, so evcc gets no power from the street", next: "check that `surplus.evcc.url` is the address of evcc; if evcc was updated, update edso too" },
  EVCC_NOT_FETCHING: { what: "evcc does not fetch its grant from this gateway, so it uses no power from the street", next: "create evcc's settings again with `edso surplus evcc` or under Settings, with this gateway's IP address; put them into evcc, and restart it" },
  EVCC_UNREACHABLE: { what: "evcc does not answer, so it gets no power from the street", next: "check that evcc is running, and `surplus.evcc.url` in edso.yaml" },
  NOTE_ABSURD: { what: "a note of the surplus signal gives an impossible power or claim, and was dropped", next: "if this repeats, ask the member that the log names to check its gateway" },
  NOTE_FORGED: { what: "a note of the surplus signal is not signed by the member that it names, and was dropped", next: "no action is needed; the gateway that delivered it loses gossip score" },
  NOTE_OFF_CLOCK: { what: "a note of the surplus signal is more than a minute old or ahead, and was ignored", next: "if this repeats, compare the clocks with `edso peers`" },
  NOTE_TOO_OFTEN: { what: "a member sent two notes of the surplus signal within 50 seconds, and the second was ignored", next: "no action is needed; this can happen once after that gateway restarts" },
  NOTE_UNKNOWN_MEMBER: { what: "a note of the surplus signal names no gateway of the roster, and was ignored", next: "no action is needed; this gateway may not have the block that admits it yet" },
  PAGE_DEVICE_KEY: { what: "this API key is valid only for one device's claim on the surplus, its advice and the rates", next: "use the device's name from `edso owner key --device`, or create another key" },
  SURPLUS_CLAIMS_OFF: { exit: 77, what: "the household has not allowed its devices to claim the street's surplus", next: "allow claims on the dashboard, or run `edso surplus on`" },
  SURPLUS_CONSENT_FIXED: { exit: 78, what: "the configuration sets this choice of the surplus signal, so nothing was changed", next: "change or remove the setting under `surplus` in edso.yaml, and restart the agent" },
  SURPLUS_TOO_MANY_DEVICES: { exit: 65, what: "a gateway holds the claims of at most 64 devices", next: "give each device one name, and withdraw the claims that are not needed" },
  SURPLUS_UNKNOWN_POINT: { exit: 65, what: "the claim's `point` is no flat of this site, or its device is not named after that flat", next: "name the device and its key after the flat, such as `flat-7` or `flat-7_car`, as the site's list of meters spells it" },
} as const;
