/**
 * Converts readings to the Open Charge Metering Format. There is one data set for each register and each
 * unbroken series of its values.
 *
 * @source S.A.F.E., OCMF-en.md, "JSON based OCMF Format"
 */

import { toHex } from "../../core/bytes.ts";
import { periodOfReading } from "../../core/ledger/proofs/shownFacts.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { MeterRole } from "../../core/membership/meterRoles.ts";
import { NOT_READ } from "../../core/metering/energy.ts";
import { isNeverRead } from "../../core/metering/generatorBase.ts";
import type { Reading, TimeStatus } from "../../core/metering/reading.ts";
import { signatureDer } from "../../core/signature.ts";

/** A meter as a person sees it on its label and its display. */
export type LabelledMeter = { readonly serial: string; readonly role: MeterRole; readonly invert: boolean };

/** The gateway that issues the data sets. */
export type OcmfGateway = {
  readonly id: MemberId;
  readonly version: string;
  readonly intervalMs: number;
  /** Returns the meter that was at this index of the enrolment during the interval. */
  readonly meterAt: (place: number, interval: number) => LabelledMeter;
};

type Sample = { readonly time: string; readonly wh: bigint };
type Run = {
  readonly serial: string;
  readonly obis: string;
  readonly page: number;
  readonly begin: Sample;
  end: Sample;
};

const IMPORT = "1-b:1.8.0";
const EXPORT = "1-b:2.8.0";

/**
 * OCMF's codes for the clock status. Time from the neighbours counts as informative. OCMF's own code for
 * "relative" is not used, because it would claim a calibrated clock.
 */
const CLOCK: Readonly<Record<TimeStatus, string>> = { synchronised: "S", peers: "I", relative: "U" };

/**
 * Returns the payload sections, which are signed exactly as they are.
 *
 * @param readings the readings of one member, in time order
 */
export function ocmfPayloads(readings: readonly Reading[], gateway: OcmfGateway): readonly string[] {
  const runs: Run[] = [];
  for (const next of readings.flatMap((reading) => runsOf(reading, gateway))) {
    const before = runs.findLast(({ serial, obis }) => serial === next.serial && obis === next.obis);
    if (before !== undefined && before.end.wh === next.begin.wh) before.end = next.end;
    else runs.push(next);
  }
  return runs.map((run) => payloadOf(run, gateway));
}

/** Joins a signed payload and its signature (r‖s) into a data set. */
export function ocmfDataSet(payload: string, signature: Uint8Array): string {
  return `OCMF|${payload}|${JSON.stringify({ SA: "ECDSA-secp256r1-SHA256", SD: toHex(signatureDer(signature)) })}`;
}

/**
 * Returns the XML file that transparency software opens.
 *
 * @param publicKey DER in hexadecimal
 */
export function ocmfXml(dataSets: readonly string[], publicKey: string): string {
  const values = dataSets.map(
    (dataSet) => `  <value>
    <publicKey encoding="hex">${publicKey}</publicKey>
    <signedData format="OCMF" encoding="plain">${dataSet}</signedData>
  </value>\n`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n<values>\n${values.join("")}</values>\n`;
}

function runsOf(reading: Reading, { intervalMs, meterAt }: OcmfGateway): readonly Run[] {
  const { content, sequence: page } = reading;
  if (content.kind === "missing") return [];
  const { from, to } = periodOfReading(reading);
  const isMeasured = content.kind === "measured";
  const time = (boundary: number, offsetMs: number) =>
    new Date(boundary * intervalMs + offsetMs)
      .toISOString()
      .replace(/\.(\d+)Z/, `,$1+0000 ${CLOCK[reading.time]}`);
  const begun = time(from, isMeasured ? content.startOffsetMs : 0);
  const ended = time(to, isMeasured ? content.endOffsetMs : 0);
  return content.meters.flatMap(({ meter, start, end, resolutionMilliWh }) => {
    const { serial, role, invert } = meterAt(meter, from);
    const isSwapped = meterAt(meter, to).serial !== serial;
    if (isSwapped || isNeverRead(start) || (isMeasured && resolutionMilliWh === NOT_READ)) return [];
    return start.map((first, register) => ({
      serial,
      obis: (role === "generation" || register === 1) === invert ? IMPORT : EXPORT,
      page,
      begin: { time: begun, wh: first },
      end: { time: ended, wh: end[register] ?? first },
    }));
  });
}

function payloadOf({ serial, obis, page, begin, end }: Run, { id, version }: OcmfGateway): string {
  // S.A.F.E.'s software checks a transaction as a charging session, and fails one without an import register.
  // Export is therefore stated as fiscal readings, which belong to no transaction.
  const isTransaction = obis === IMPORT;
  const read = (TX: string, { time, wh }: Sample) => ({
    TM: time,
    ...(isTransaction && { TX }),
    RV: Number(wh),
    RI: obis,
    RU: "Wh",
    ST: "G",
  });
  const payload = {
    FV: "1.0",
    GI: "edso",
    GS: id,
    GV: version,
    PG: `${isTransaction ? "T" : "F"}${page}`,
    MS: serial,
    IS: false,
    IT: "NONE",
    RD: [read("B", begin), read("E", end)],
  };
  // A serial number may contain the section separator or characters that are special in XML.
  return JSON.stringify(payload).replace(/[|<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}
