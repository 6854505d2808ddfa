/** `edso admin close-gap`: settles an open gap in a member's readings from its closing meter readings. */
import { Command } from "commander";
import { chargeOfClosing, closingOf } from "../../app/admin/closeGap.ts";
import { ledgerOf } from "../../app/admin/signingStreet.ts";
import { usageError } from "../../app/failures/appError.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import type { StreetInfo } from "../../config/stored/streetInfoFile.ts";
import { isAgentError } from "../../core/errors.ts";
import type { OpenGap } from "../../core/ledger/reports/openGaps.ts";
import { openGapsText } from "../../core/ledger/reports/openGaps.ts";
import type { Closing } from "../../core/ledger/state/closing.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import { coinsWithUnit } from "../../core/market/coins.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { MAX_METERS, METER_SERIAL } from "../../core/membership/enrolment.ts";
import { wh } from "../../core/units.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { collect, registersOption } from "../shared/options/values.ts";
import {
  type AdminFlags,
  type AdminSigning,
  adminOf,
  memberOf,
  signDecision,
  withSigning,
} from "./signing.ts";

type Flags = AdminFlags & { readonly meter?: readonly string[] };

export function closeGapCommand(dependencies: CliDependencies): Command {
  const command = new Command("close-gap")
    .description("settle missing energy from closing meter readings")
    .argument("<member>", "name or address; offline signing needs --street-info")
    .option(
      "--meter <serial=kWh>",
      "closing reading (import,export for a grid meter); repeat for each meter",
      collect,
    );
  return withSigning(command).action((name: string, flags: Flags) => closeGap(name, flags, dependencies));
}

/** Returns the lines that show the signer of a `revoke` or `rekey` which energy would stay unsettled. */
export function openGapLines({ members, hasGaps }: StreetInfo, member: MemberId): readonly string[] {
  if (!hasGaps)
    return [
      "open gaps  unknown; to see them, pass the current output of `edso street-info --json` with --street-info",
    ];
  const gaps = members.find(({ address }) => address === member)?.openGaps ?? [];
  if (gaps.length === 0) return ["open gaps  none"];
  return [
    `open gaps  ${openGapsText(gaps)}`,
    "           A removed meter's energy can only be estimated. Submit `edso admin close-gap` first.",
  ];
}

async function closeGap(name: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const typed = (flags.meter ?? []).map(meterOption);
  if (typed.length > MAX_METERS)
    throw usageError(`--meter was given ${typed.length} times`, `a member has at most ${MAX_METERS} meters`);
  const signing = await adminOf(flags, dependencies);
  const member = memberOf(signing.charter, name);
  const gap = gapToClose(signing.charter, member.id, typed.length > 0);
  const closing = closingOf(signing.context.genesis, member.id, gap.to, typed);
  await signDecision(signing, {
    content: closing,
    what: `closing meter readings of ${name}`,
    shown: [
      `member     ${member.shown}`,
      `gap        ${openGapsText([gap])}`,
      ...typed.map(({ serial, registers }) => `meter      ${serial}, ${registers.join(" and ")} Wh`),
      ...(await chargeLines(signing, closing)),
    ],
    outcome: "the member's statement then shows the correction",
  });
}

/** Shows what the closing readings would cost the member. It needs a running gateway, which also reports any refusal. */
async function chargeLines(
  { gateway, context, charter }: AdminSigning,
  closing: Closing,
): Promise<readonly string[]> {
  if (gateway === null) return [];
  try {
    const state = await headState({ source: ledgerOf(gateway), context });
    const charge = chargeOfClosing({ next: contextOfNext(context, state), state }, closing);
    return [`charge     ${coinsWithUnit(charge, charter.currency)}`];
  } catch (error) {
    if (isAgentError(error)) return [];
    throw error;
  }
}

function meterOption(text: string) {
  const at = text.lastIndexOf("=");
  const serial = text.slice(0, Math.max(at, 0));
  if (!METER_SERIAL.test(serial))
    throw usageError(
      `invalid --meter ${JSON.stringify(text)}`,
      "use the form SERIAL=KWH, such as 21004711=12345.67",
    );
  return { serial, registers: registersOption("--meter", text.slice(at + 1)).map((one) => wh(BigInt(one))) };
}

/**
 * Selects the gap to close. Closing readings apply to the gap that is still growing. Without them, the oldest
 * gap whose boundary registers are both known is selected.
 */
function gapToClose(
  { members, hasGaps, source }: StreetInfo,
  member: MemberId,
  hasRegisters: boolean,
): OpenGap {
  if (!hasGaps)
    throw usageError(
      `${source} has no information about gaps`,
      "save the output of `edso street-info --json` and pass it with --street-info",
    );
  const gaps = members.find(({ address }) => address === member)?.openGaps ?? [];
  const gap = gaps.find(({ hasBothEnds }) => hasBothEnds !== hasRegisters);
  if (gap !== undefined) return gap;
  if (gaps.length === 0)
    throw usageError(`${source} shows no open gap for that member`, "nothing needs to be closed");
  throw hasRegisters
    ? usageError("the ledger already has the meter readings at both ends of the gap", "omit --meter")
    : usageError(
        "the ledger has no meter readings at the end of the gap",
        "add --meter SERIAL=KWH for every meter",
      );
}
