/**
 * The round timer of release b4f8edfa, which ignores the size of the street and of the block. It never runs longer
 * than today's timer, so a simulated gateway that has both behaves like that release.
 */
import type { InstanceOutput, InstanceState } from "../../../../agent/core/consensus/instanceState.ts";
import type { Gateway } from "../gateway.ts";
import type { Board } from "./board.ts";

const DELAYS_KEPT = 64;

/** Returns a listener for the outputs of one gateway's core, which runs the timer on `board`. */
export function fixedTimer(
  board: Board,
  intervalMs: number,
): (at: Gateway, output: InstanceOutput, before: InstanceState) => void {
  let delaysMs: readonly number[] = [];
  let begunMs = 0;
  return (at, output, { config, hasBegun }) => {
    if (output.kind === "judge" && output.round === 0 && hasBegun)
      delaysMs = [...delaysMs, board.nowMs - begunMs].slice(-DELAYS_KEPT);
    if (output.kind !== "set-timer") return;
    const { round } = output;
    begunMs = board.nowMs;
    const baseMs = Math.max(Math.min(Math.max(intervalMs / 5, 1_000), 3_000), 4 * Math.max(0, ...delaysMs));
    board.after(Math.min(baseMs * 1.5 ** round, 60_000, intervalMs), () => {
      const { consensus } = at.life;
      if (consensus.instance.config.height === config.height) consensus.give({ kind: "timeout", round });
    });
  };
}
