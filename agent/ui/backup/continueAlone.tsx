/** Asks a restored gateway's user whether it is still the only gateway. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { act } from "../gateway.ts";
import { Checkbox } from "../shared/fields.tsx";
import { Form, FormFault, Notice, Submit } from "../shared/form.tsx";
import { recoveryFault, texts } from "./messages.ts";

export function ContinueAlone({ view }: { readonly view: RecoveryView }): VNode | null {
  const [isSure, setSure] = useState(false);
  if (!view.seemsAlone) return null;
  const t = view.isSite ? texts.aloneOnSite : texts.alone;
  return (
    <Notice title={t.title} text={t.text}>
      <Form onSubmit={async () => recoveryFault(await act("recovery/alone"))}>
        <Checkbox label={t.isAlone} isChecked={isSure} onChange={setSure} />
        {isSure && <p class="warning">{t.warning}</p>}
        <FormFault />
        {isSure && <Submit kind="plain">{t.submit}</Submit>}
      </Form>
    </Notice>
  );
}
