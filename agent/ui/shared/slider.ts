/** Keyboard control for a chart whose columns can be selected. */

import type { SVGAttributes } from "preact";

const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** The selected column, the range of columns, and the function that selects another. */
export type Selection = {
  readonly chosen: number;
  readonly first: number;
  readonly last: number;
  choose(at: number): void;
};

/**
 * Returns the props that let the user select a column with the arrow keys.
 *
 * @param said a description of the selected column for screen readers
 */
export function sliderProps(
  label: string,
  said: string,
  { chosen, first, last, choose }: Selection,
): Omit<SVGAttributes<SVGElement>, "ref"> {
  const onKeyDown = (event: Event) => {
    const step = KEY_STEPS[(event as KeyboardEvent).key];
    if (step !== undefined) choose(Math.max(first, Math.min(last, chosen + step)));
  };
  return {
    role: "slider",
    tabindex: 0,
    "aria-label": label,
    "aria-valuemax": last - first,
    "aria-valuenow": chosen - first,
    "aria-valuetext": said,
    onKeyDown,
  };
}
