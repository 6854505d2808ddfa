/** The generated parts of docs/reference/supported-meters.md. */
import { provenanceOf, type TestedWith } from "../../../drivers/definition/provenance.ts";
import { METER_KINDS } from "../../../drivers/registry.ts";

type Kind = (typeof METER_KINDS)[number];

const TESTED_WITH: Readonly<Record<TestedWith, string>> = {
  capture: "a capture",
  "other-map": "another map",
  built: "built responses",
};

/** Returns the text of each generated part, by the name in the comments that enclose it. */
export function meterTables(): Readonly<Record<string, string>> {
  const separate = METER_KINDS.filter(({ netsPhases }) => netsPhases === false);
  return {
    meters: [
      "| Definition | Manufacturer | Model | Factory bus settings | Factory unit id | Status | Tested with |",
      "|---|---|---|---|---|---|---|",
      ...METER_KINDS.map(row),
    ].join("\n"),
    phases: separate.map(({ id }) => `- \`${id}\``).join("\n"),
  };
}

function row(kind: Kind): string {
  const { id, maker, model, serial, tcp, status } = kind;
  const parity = serial?.parity.charAt(0).toUpperCase();
  const network = tcp === null ? "n/a" : `TCP ${tcp.port}`;
  const line = serial === null ? network : `${serial.baudRate} ${serial.dataBits}${parity}${serial.stopBits}`;
  const unitId = (serial ?? tcp)?.unitId ?? "n/a";
  const tested = TESTED_WITH[provenanceOf(kind).testedWith];
  return `| \`${id}\` | ${maker} | ${model} | ${line} | ${unitId} | ${status} | ${tested} |`;
}
