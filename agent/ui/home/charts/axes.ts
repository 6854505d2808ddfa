/** The keyboard control that the bar chart and the price chart share. */

import type { SVGAttributes } from "preact";
import { sliderProps } from "../../shared/slider.ts";
import { change, view } from "../view.ts";

/**
 * Returns the props that let the user select one of a chart's `count` columns with the arrow keys.
 *
 * @param said a description of the selected column for screen readers
 */
export function slider(label: string, count: number, said: string): Omit<SVGAttributes<SVGElement>, "ref"> {
  const choose = (chosen: number) => change({ chosen });
  return sliderProps(label, said, { chosen: view.chosen, first: -1, last: count - 1, choose });
}
