/** The screen that offers this device's time to a gateway whose clock has not been set. */

import type { VNode } from "preact";
import { t } from "../messages.ts";
import { BothTimes, Title } from "../pageParts.tsx";
import { type Children, Form, FormEnd } from "../shared/form.tsx";
import { perform, type StepProps } from "./setupState.ts";

/** The screen disappears by itself if a time server answers. Its child is the button that leaves it. */
export function SetClock({ state, children }: StepProps & Children): VNode {
  return (
    <Form onSubmit={() => perform("gateway/clock", { nowMs: Date.now() })}>
      <Title text={t.clock.title} />
      <p class="lead">{t.clock.lead}</p>
      <BothTimes clock={state.clock} />
      <p class="quiet">{t.clock.text}</p>
      <FormEnd submitText={t.clock.use}>{children}</FormEnd>
    </Form>
  );
}
