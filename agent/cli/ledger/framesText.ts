/** Formats the raw frames of a reading for the terminal. */

import type { FramesView, FrameView } from "../../api/printed/ledger.ts";

export function framesText(view: FramesView): string {
  const verdict = view.equal ? "matches" : "does NOT match";
  return [
    `interval ${view.interval}, block ${view.height}`,
    ...view.frames.flatMap(frameText),
    `SHA-256 of ${view.frames.length} responses: ${view.framesHash}`,
    `${verdict} the hash in the signed reading: ${view.signedFramesHash}`,
    "",
  ].join("\n");
}

export function frameText(frame: FrameView): readonly string[] {
  const { boundary, meter, unit, receivedAt, request, response } = frame;
  return [
    `  ${boundary} · meter ${meter} · unit ${numberText(unit)} · function ${numberText(frame.function)} · ${receivedAt}`,
    `    request   ${request}`,
    `    response  ${response}`,
  ];
}

function numberText(value: number | null): string {
  return value === null ? "unknown" : String(value);
}
