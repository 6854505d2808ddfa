/**
 * The current transformers of an Enphase IQ Gateway or Envoy-S Metered. Their counters are in Wh. The yield of
 * a gateway without transformers is left out, because some firmware resets it or stops updating it.
 *
 * @source the list of known issues in the documentation of pyenphase/pyenphase
 */
import { type HttpDefinition, httpValue } from "../definition/httpDefinition.ts";

const TOKEN =
  "From firmware 7 on, use https:// and the owner's token from entrez.enphaseenergy.com. The token expires after a year.";
const READING = "readings.[eid={eid}]";

function transformer(type: string, id: string, measures: string) {
  const meter = `meters.[measurementType=${type}]`;
  return {
    kind: "http",
    id: `http-enphase-${id}`,
    maker: "Enphase",
    model: `IQ Gateway, ${measures}`,
    name: `Enphase IQ Gateway, ${measures}`,
    status: "confirmed",
    source: "Responses of firmware 4.2 to 8.3 in the tests of pyenphase/pyenphase",
    cautions: [TOKEN],
    serial: null,
    tcp: null,
    timing: { answerTimeoutMs: 10_000 },
    announcements: [{ service: "_enphase-envoy._tcp", scheme: "https" }],
    documents: [
      { name: "info", path: "/info", format: "xml" },
      { name: "meters", path: "/ivp/meters" },
      { name: "readings", path: "/ivp/meters/readings" },
    ],
    recognisedBy: { at: "info.pn", is: /^800-\d+/ },
    login: { scheme: "bearer" },
    serialAt: [{ at: "info.sn" }],
    channels: 1,
    variables: { eid: `${meter}.eid` },
    requires: [
      {
        at: `${meter}.state`,
        is: /^enabled$/,
        otherwise: `the gateway has no enabled transformer for ${measures}: ask the installer to fit or enable one`,
      },
    ],
    // The states are those of CtMeterStatus in pyenphase.
    warnings: [
      {
        at: `${meter}.meteringStatus`,
        is: /^check-wiring$/,
        says: `the device doubts the wiring of its transformer for ${measures}: ask the installer to check its direction and phases`,
      },
      {
        at: `${meter}.meteringStatus`,
        is: /^not-metering$/,
        says: `the device reports that its transformer for ${measures} is not measuring: ask the installer to check its connection`,
      },
    ],
    stepWh: 0.001,
  } as const;
}

const DRAWN = [
  httpValue("activeEnergyImport", `${READING}.actEnergyDlvd`),
  httpValue("activeEnergyExport", `${READING}.actEnergyRcvd`),
  httpValue("activePower", `${READING}.activePower`),
  httpValue("frequency", `${READING}.freq`),
];

/** The definitions for the three transformers that measure a whole home. */
export const enphaseMeters: readonly HttpDefinition[] = [
  // In most published responses, the totals are the sums of the phases' counters.
  { ...transformer("net-consumption", "grid", "net consumption"), netsPhases: false, values: DRAWN },
  {
    ...transformer("production", "production", "production"),
    values: [
      httpValue("activeEnergyExport", `${READING}.actEnergyDlvd`),
      httpValue("activeEnergyImport", `${READING}.actEnergyRcvd`),
      httpValue("activePower", `${READING}.activePower`, -1),
      httpValue("frequency", `${READING}.freq`),
    ],
  },
  { ...transformer("total-consumption", "consumption", "total consumption"), values: DRAWN },
];
