/** The form that signs a user in with one secret: a password, a code or a token. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren, VNode } from "preact";
import type { Action, Fault } from "./action.ts";
import { Field, type FieldProps } from "./fields.tsx";
import { type Children, Form, Submit } from "./form.tsx";

type Props = Children &
  Omit<FieldProps, "value" | "onChange" | "fault"> & {
    /** Stands above the field. The children stand below the button. */
    readonly header?: ComponentChildren;
    readonly submitText: string;
    /** The fault for an empty secret. */
    readonly emptyText?: string;
    readonly action?: Action;
    onSignIn(secret: string): Promise<Fault | null | undefined>;
  };

/** The props of a field for a setup code. */
export const CODE_FIELD = { type: "text", class: "code", maxlength: 32, autocomplete: "off" } as const;

/** Shows a fault below the field. An empty secret is not sent, because it would count as a wrong attempt. */
export function SignInForm(props: Props): VNode {
  const { header, submitText, emptyText, action, onSignIn, children, ...field } = props;
  const secret = useSignal("");
  const submit = async () => {
    if (secret.value === "") return emptyText ? { text: emptyText, field: field.id } : null;
    const fault = await onSignIn(secret.value).catch((error: Error) => ({ text: error.message }));
    return fault && { text: fault.text, field: field.id };
  };
  return (
    <Form action={action} onSubmit={submit}>
      {header}
      <Field
        type="password"
        autocomplete="current-password"
        {...field}
        value={secret.value}
        onChange={(text) => (secret.value = text)}
      />
      <Submit>{submitText}</Submit>
      {children}
    </Form>
  );
}
