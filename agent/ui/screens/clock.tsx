/** The screen that offers this device's time to a gateway whose clock has not been set. */

import type { ComponentChildren } from "preact";
import type { ClockState } from "../../web/pageState.ts";
import { bothTimes } from "../clockParts.ts";
import { t } from "../messages.ts";
import { form, quiet } from "../shared/formControls.tsx";
import { faultOf, submit } from "../stepParts.tsx";
import { perform, type Ui } from "../ui.ts";

const ACTION = "gateway/clock";

/**
 * Renders the screen. It disappears by itself if a time server answers.
 *
 * @param leave the button that leaves the screen without setting the clock
 */
export function clock(ui: Ui, state: ClockState, leave: ComponentChildren): ComponentChildren {
  return form(
    () => void perform(ACTION, { nowMs: Date.now() }),
    <h1 tabindex={-1} key="clock">
      {t.clock.title}
    </h1>,
    <p class="lead">{t.clock.lead}</p>,
    bothTimes(state),
    quiet(t.clock.text),
    faultOf(ui, ACTION),
    <p class="buttons">
      {submit(ui, t.clock.use, ACTION)}
      {leave}
    </p>,
  );
}
