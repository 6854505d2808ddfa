/** The keyboard control and the scale that the bar chart and the price chart share. */
import type { Props } from "../../dom.ts";
import { change, view } from "../view.ts";

const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/**
 * Returns the props that let the user select one of a chart's `count` columns with the arrow keys.
 *
 * @param said a description of the selected column for screen readers
 */
export function slider(label: string, count: number, said: string): Props {
  const onkeydown = (event: Event) => {
    const step = KEY_STEPS[(event as KeyboardEvent).key];
    if (step !== undefined) change({ chosen: Math.max(-1, Math.min(count - 1, view.chosen + step)) });
  };
  return {
    role: "slider",
    tabindex: 0,
    "aria-label": label,
    "aria-valuemax": count,
    "aria-valuenow": view.chosen + 1,
    "aria-valuetext": said,
    onkeydown,
  };
}

/** Returns the smallest step of 1, 2 or 5 times a power of ten that divides a range into at most `most` parts. */
export function tickStep(range: number, most: number): number {
  const power = 10 ** Math.floor(Math.log10(range / most));
  return power * ([1, 2, 5].find((factor) => factor * power >= range / most) ?? 10);
}
