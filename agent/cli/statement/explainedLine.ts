/** Formats the result of `edso explain` as text. */

import type { ExplainedLine, FramesVerdict, MeterProof, ReadingProof } from "../../api/printed/statement.ts";
import { coinsText, unitName } from "../../core/market/coins.ts";
import { paymentText } from "../../core/market/payment.ts";
import { isNeverRead } from "../../core/metering/generatorBase.ts";
import { wh } from "../../core/units.ts";
import { frameText } from "../ledger/framesText.ts";

const FRAMES: Readonly<Record<FramesVerdict, string>> = {
  equal: "stored here; their SHA-256 matches the signed reading",
  differ: "do NOT match the signed reading: the files have been changed",
  "not-kept": "no longer stored",
  "kept-by-its-gateway":
    "stored only on that member's gateway: run `edso explain` there with the same reference",
  none: "none: this reading is derived from the registers of the adjacent readings",
};

export function explainedText({
  reference,
  currency,
  block,
  lines,
  pricing,
  readings,
}: ExplainedLine): string {
  return [
    `${reference}`,
    `  block    ${block.height}, proposed by ${block.dso} in term ${block.term}, hash ${block.blockHash}`,
    `           ${block.isBound ? "the block hash covers the data below; `edso ledger verify` checks the consensus votes" : "the block hash does NOT match the data below"}`,
    ...(block.isDropped
      ? [
          "           the block was pruned: only this household's part and its proof remain, without the neighbours' readings",
        ]
      : []),
    ...lines.flatMap((line) => lineText(line, unitName(currency))),
    ...(pricing?.why ?? []).map((text, index) => `  ${index === 0 ? "why" : "   "}      ${text}`),
    ...readings.flatMap(readingText),
    "",
  ].join("\n");
}

function lineText(line: ExplainedLine["lines"][number], unit: string): readonly string[] {
  const energy = [
    ...(line.receivedWh === 0 ? [] : [`${line.receivedWh} Wh in`]),
    ...(line.givenWh === 0 ? [] : [`${line.givenWh} Wh out`]),
  ].join(", ");
  const fuels = line.fuels.map(({ fuel, wh }) => `${fuel} ${wh} Wh`).join(", ");
  const price =
    line.priceMicroCoinsPerKwh === null ? "" : `${coinsText(line.priceMicroCoinsPerKwh)} ${unit}/kWh`;
  const parts = [
    `amount ${coinsText(line.amountMicroCoins)}`,
    ...(line.feeMicroCoins === "0" ? [] : [`fee ${coinsText(line.feeMicroCoins)}`]),
    ...(line.carbonMicroCoins === "0" ? [] : [`carbon ${coinsText(line.carbonMicroCoins)}`]),
  ].join(", ");
  return [
    `  ${line.member}: ${line.kind}${line.counterparty === null ? "" : `, ${line.counterparty}`}; interval ${line.interval}, starting ${line.start}`,
    `           ${[energy, fuels, price, line.payment ? paymentText(line.payment, BigInt(line.amountMicroCoins)) : ""].filter((part) => part !== "").join("; ")}`,
    `           ${line.cause ? "difference" : "balance change"} ${coinsText(line.changeMicroCoins)} ${unit}: ${parts}`,
    line.directMicroCoins === undefined
      ? ""
      : `           with the household's own supplier about ${coinsText(line.directMicroCoins)} ${unit}, which is not part of the balance`,
    (line.savedMicroCoins ?? "0") === "0"
      ? ""
      : `           saved ${coinsText(line.savedMicroCoins ?? "0")} ${unit} compared with the supplier alone`,
  ].filter((text) => text.trim() !== "");
}

function readingText(reading: ReadingProof): readonly string[] {
  const { member, sequence, boot, time, kind, framesHash, frames } = reading;
  const energy =
    reading.positionWh === null
      ? kind
      : `generated ${reading.generatedWh} Wh − consumed ${reading.consumedWh} Wh = ${reading.positionWh} Wh`;
  return [
    `  reading from ${member}: ${energy}`,
    `           sequence ${sequence}, boot ${boot}, clock ${time}, signature ${reading.isSignatureValid ? "valid" : "NOT valid"}`,
    ...reading.meters.map(meterText),
    ...(kind === "spanning"
      ? ["           after a meter swap, the end value continues the old meter's count"]
      : []),
    `           frames ${FRAMES[frames.verdict]}`,
    ...(framesHash === null ? [] : [`           SHA-256 ${framesHash}`]),
    ...frames.kept.flatMap(frameText).map((text) => `         ${text}`),
  ];
}

function meterText({ serial, role, fuel, startWh, endWh, isUnread }: MeterProof): string {
  const what = fuel === null ? role : `${role}, ${fuel}`;
  if (isNeverRead(endWh.map((value) => wh(BigInt(value)))))
    return `           meter ${serial} (${what}): has never responded`;
  return `           meter ${serial} (${what}): ${startWh.join(" / ")} → ${endWh.join(" / ")} Wh${isUnread ? ", start or end value was not read" : ""}`;
}
