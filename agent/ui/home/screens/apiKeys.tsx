/** Lists the API keys with what each may read, and creates a key. It proposes one that reads only this home. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { owner } from "../../frame/session.ts";
import type { Action } from "../../shared/action.ts";
import { Checkbox, Field, useFields } from "../../shared/fields.tsx";
import { Button, Form, Submit } from "../../shared/form.tsx";
import { isolateName } from "../../shared/format.ts";
import { Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { t } from "../messages.ts";
import { actAsOwner, faultOf } from "../owner.ts";

export function ApiKeys({ action }: { readonly action: Action }): VNode {
  const texts = laterTexts.apiKeys;
  const fields = useFields({ program: "" });
  const [readsStreet, setReadsStreet] = useState(false);
  const [newKey, setNewKey] = useState<string>();

  const create = async () => {
    const name = fields.values.program.trim();
    if (name === "") return { text: texts.nameless };
    const answer = await actAsOwner("keys", { name, scope: readsStreet ? "street" : "home" });
    if (answer.kind !== "done") return faultOf(answer, { ...t.refusals, OWNER_KEY_NAME_TAKEN: texts.taken });

    setNewKey(answer.value.newKey);
    setReadsStreet(false);
    fields.reset();
    return null;
  };

  const remove = async (name: string) => {
    const answer = await actAsOwner("keys/remove", { name });
    if (answer.kind !== "done") return faultOf(answer);

    setNewKey(undefined);
    // The pressed button disappears with its key.
    document.getElementById("program")?.focus();
    return null;
  };

  const allow = (name: string, allowsHttp: boolean) =>
    action.run(async () => faultOf(await actAsOwner("keys/http", { name, allowsHttp })));

  return (
    <Section title={texts.title}>
      <p class="quiet">{texts.lead}</p>
      <ul class="rows">
        {owner.value.keys.map(({ name, right, scope, allowsHttp }) => (
          <li key={name}>
            <div>
              {isolateName(name)}
              <small>{texts.rights[right === "change" ? right : scope]}</small>
              <Checkbox
                label={texts.allowsHttp}
                isChecked={allowsHttp}
                onChange={(isOn) => allow(name, isOn)}
              />
            </div>
            <Button onClick={() => action.run(() => remove(name))}>{texts.remove}</Button>
          </li>
        ))}
      </ul>
      <div role="status">
        {newKey && <code>{newKey}</code>}
        {newKey && <p class="quiet">{texts.once}</p>}
      </div>
      <Form action={action} onSubmit={create}>
        <Field {...fields.bind("program")} label={texts.program} maxlength={60} />
        <Checkbox label={texts.readsStreet} isChecked={readsStreet} onChange={setReadsStreet} />
        <Submit>{texts.make}</Submit>
      </Form>
    </Section>
  );
}
