/** The form that adds a home on this network to an existing street, using its setup code and the admin key. */

import type { VNode } from "preact";
import type { Neighbour } from "../../ports/founding.ts";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import { CODE_FIELD } from "../pageParts.tsx";
import { Field, type Option, Select, useFields } from "../shared/fields.tsx";
import { Form, FormFault, Submit } from "../shared/form.tsx";
import { type AddingProps, AdminKeyFields, adminKeyOf } from "./adminKeyFields.tsx";
import { perform } from "./setupState.ts";

type Props = AddingProps & { readonly newcomers: readonly Neighbour[] };

/** Shows the form, or says that no home is waiting. */
export function Admission({ newcomers, adminKey, action }: Props): VNode {
  const { values, bind, reset } = useFields({ "admit-name": "", "admit-code": "" });
  const waiting = newcomers.filter(({ isConfirmed }) => !isConfirmed).map(({ name }) => name);
  const name = waiting.find((one) => one === values["admit-name"]) ?? waiting[0];
  const options = waiting.map((one): Option => [one, one]);
  const admit = async () => {
    const key = await adminKeyOf(adminKey.value);
    const code = values["admit-code"];
    if (key === null || code === "") return { text: t.settled.admitMissing };
    return perform("street/admit", { name, code: new Secret(code), ...key }, reset);
  };
  return (
    <details>
      <summary>{t.settled.admit}</summary>
      <div role="status">
        {newcomers.map((home) => home.isConfirmed && <p class="right">{t.settled.admitted(home.name)}</p>)}
      </div>
      <p class="quiet">{name === undefined ? t.neighbours.emptyText : t.settled.admitText}</p>
      {name !== undefined && (
        <Form action={action} onSubmit={admit}>
          {waiting.length > 1 && (
            <Select {...bind("admit-name")} value={name} label={t.settled.admitName} options={options} />
          )}
          <Field {...CODE_FIELD} {...bind("admit-code")} label={t.neighbours.code(name)} />
          <AdminKeyFields adminKey={adminKey} fileId="key-file" id="admit-passphrase" />
          <FormFault />
          <Submit>{t.neighbours.confirm}</Submit>
        </Form>
      )}
    </details>
  );
}
