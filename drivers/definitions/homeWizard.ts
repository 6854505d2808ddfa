/** HomeWizard's P1 and kWh meters, through version 1 of their local API. Their counters are in kWh. */
import { WH_PER_KWH } from "../definition/definition.ts";
import { type HttpDefinition, httpValue, phaseValues } from "../definition/httpDefinition.ts";

const HOMEWIZARD = {
  kind: "http",
  maker: "HomeWizard",
  status: "confirmed",
  source: "Responses in the tests of homewizard/python-homewizard-energy",
  serial: null,
  tcp: null,
  timing: { answerTimeoutMs: 3_000 },
  documents: [
    { name: "device", path: "/api" },
    { name: "data", path: "/api/v1/data" },
  ],
  login: null,
  whenDisabled:
    "the device's local API is off: switch on Local API in the meter's settings in the HomeWizard app",
  channels: 1,
  requires: [],
  stepWh: 1,
} as const;

const ENABLE_API = "Switch on Local API in the meter's settings in the HomeWizard app.";
const PHASES = ["l1", "l2", "l3"] as const;

const ofType = (type: RegExp) =>
  ({
    announcements: [{ service: "_hwenergy._tcp", txt: { product_type: type }, scheme: "http" }],
    recognisedBy: { at: "device.product_type", is: type },
  }) as const;

/** Old firmware has no totals, only the counters of the tariffs. */
function valuesWith(tariffs: readonly string[]) {
  const counter = (quantity: "activeEnergyImport" | "activeEnergyExport", key: string) => [
    httpValue(quantity, `data.${key}_kwh`, WH_PER_KWH),
    httpValue(
      quantity,
      tariffs.map((tariff) => `data.${key}_${tariff}_kwh`),
      WH_PER_KWH,
    ),
  ];
  return [
    ...counter("activeEnergyImport", "total_power_import"),
    ...counter("activeEnergyExport", "total_power_export"),
    httpValue("activePower", "data.active_power_w"),
    ...phaseValues("activePower", PHASES, (phase) => `data.active_power_${phase}_w`),
    ...phaseValues("voltage", PHASES, (phase) => `data.active_voltage_${phase}_v`),
    httpValue("voltageL1", "data.active_voltage_v"),
    httpValue("frequency", "data.active_frequency_hz"),
  ];
}

/** The definitions for HomeWizard's meters. */
export const homeWizardMeters: readonly HttpDefinition[] = [
  {
    ...HOMEWIZARD,
    ...ofType(/^HWE-P1$/),
    id: "http-homewizard-p1",
    model: "P1 Meter",
    name: "HomeWizard P1 Meter",
    cautions: [ENABLE_API, "The serial number is that of the utility's meter, if the meter sends one."],
    // The counters belong to the utility's meter, so a new meter behind the same P1 Meter is another meter.
    serialAt: [{ at: "data.unique_id", isHexText: true }, { at: "device.serial" }],
    mayLackExport: true,
    values: valuesWith(["t1", "t2"]),
  },
  {
    ...HOMEWIZARD,
    ...ofType(/^(HWE-KWH[13]|SDM[26]30-wifi)$/),
    id: "http-homewizard-kwh",
    model: "kWh Meter, one or three phases",
    name: "HomeWizard kWh Meter",
    cautions: [ENABLE_API],
    // @source https://github.com/homewizard/api-documentation/issues/91
    netsPhases: false,
    serialAt: [{ at: "device.serial" }],
    values: valuesWith(["t1"]),
  },
];
