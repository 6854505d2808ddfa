/** A form for an action that needs the household's password, once there is one. */

import type { ComponentChildren, VNode } from "preact";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import type { Answer } from "../gateway.ts";
import { Field, useFields } from "../shared/fields.tsx";
import { Form, FormEnd } from "../shared/form.tsx";
import { recoveryFault, texts } from "./messages.ts";

type Props = {
  /** The id of the password's field. */
  readonly id: string;
  readonly view: RecoveryView;
  readonly submitText: string;
  readonly children?: ComponentChildren;
  onSubmit(password: string | undefined): Promise<Answer<unknown>>;
};

const t = texts.backup;

export function PasswordForm({ id, view: { hasPassword }, submitText, children, onSubmit }: Props): VNode {
  const { values, bind, reset } = useFields({ [id]: "" });
  const submit = async () => {
    if (hasPassword && values[id] === "") return { field: id, text: t.passwordMissing };

    const fault = recoveryFault(await onSubmit(hasPassword ? values[id] : undefined));
    if (fault === null) reset();
    return fault;
  };
  return (
    <Form onSubmit={submit}>
      {children}
      {hasPassword && (
        <Field {...bind(id)} type="password" autocomplete="current-password" label={t.password} />
      )}
      <FormEnd kind="plain" submitText={submitText} />
    </Form>
  );
}
