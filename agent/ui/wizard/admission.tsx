/** The form that adds a home on this network to an existing street, using its setup code and the admin key. */

import type { VNode } from "preact";
import type { Neighbour } from "../../ports/founding.ts";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import type { Action } from "../shared/action.ts";
import { Field, type Option, Select, useFields } from "../shared/fields.tsx";
import { Form, FormFault, Submit } from "../shared/form.tsx";
import { CODE_FIELD } from "../shared/signInForm.tsx";
import { perform } from "./setupState.ts";

type Props = {
  readonly action: Action;
  readonly newcomers: readonly Neighbour[];
};

export function Admission({ newcomers, action }: Props): VNode {
  const adminKey = useAdminKey("admit-passphrase");
  const { values, bind, reset } = useFields({ "admit-name": "", "admit-code": "" });
  const waiting = newcomers.filter(({ isConfirmed }) => !isConfirmed).map(({ name }) => name);
  const name = waiting.find((one) => one === values["admit-name"]) ?? waiting[0];
  const options = waiting.map((one): Option => [one, one]);
  const admit = async (key: KeyFields) => {
    const code = values["admit-code"];
    if (code === "") return { text: t.settled.admitMissing };
    return perform("street/admit", { name, code: new Secret(code), ...key }, reset);
  };
  return (
    <details>
      <summary>{t.settled.admit}</summary>
      <div role="status">
        {newcomers.map((home) => home.isConfirmed && <p class="right">{t.settled.admitted(home.name)}</p>)}
      </div>
      {name !== undefined && (
        <Form action={action} onSubmit={() => adminKey.sign(admit)}>
          <p class="quiet">{t.settled.admitText}</p>
          {waiting.length > 1 && (
            <Select {...bind("admit-name")} value={name} label={t.settled.admitName} options={options} />
          )}
          <Field {...CODE_FIELD} {...bind("admit-code")} label={t.neighbours.code(name)} />
          {adminKey.fields}
          <FormFault />
          <Submit>{t.neighbours.confirm}</Submit>
        </Form>
      )}
    </details>
  );
}
