/** The screen that offers this device's time to a gateway whose clock has not been set. */
import type { ClockState } from "../../web/pageState.ts";
import { bothTimes } from "../clockParts.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { form, quiet } from "../shared/formControls.ts";
import { faultOf, submit } from "../stepParts.ts";
import { perform, type Ui } from "../ui.ts";

const ACTION = "gateway/clock";

/**
 * Renders the screen. It disappears by itself if a time server answers.
 *
 * @param leave the button that leaves the screen without setting the clock
 */
export function clock(ui: Ui, state: ClockState, leave: Child): Child {
  return form(
    () => void perform(ACTION, { nowMs: Date.now() }),
    h("h1", { tabindex: "-1", key: "clock" }, t.clock.title),
    h("p", { class: "lead" }, t.clock.lead),
    bothTimes(state),
    quiet(t.clock.text),
    faultOf(ui, ACTION),
    h("p", { class: "buttons" }, submit(ui, t.clock.use, ACTION), leave),
  );
}
