/** The screen that sets the password with the owner code, and the sign-in screen. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { owner, right } from "../../frame/session.ts";
import { Secret } from "../../gateway.ts";
import { Checkbox, Field, useFields } from "../../shared/fields.tsx";
import { type Children, Form, FormFault, Submit } from "../../shared/form.tsx";
import { SignInForm } from "../../shared/signInForm.tsx";
import { Title } from "../components.tsx";
import { t } from "../messages.ts";
import { actAsOwner, faultOf, sendWithRecoveryCode } from "../owner.ts";
import { continueAt } from "./recoveryCode.tsx";

export const NEW_PASSWORD = { type: "password", autocomplete: "new-password" } as const;

/** `linkedCode` is the owner code from the link, or empty. */
export function SetPassword({ linkedCode }: { readonly linkedCode: string }): VNode {
  const fields = useFields({ code: linkedCode, password: "", again: "" });
  const [isOpen, setOpen] = useState(false);
  const { isSite } = owner.value;
  // After the first password, the same form replaces a forgotten one.
  const [texts] = useState(owner.value.hasPassword ? t.door.recovery : t.door.first);
  const claim = async () => {
    const { code, password, again } = fields.values;
    if (password !== again) return { text: t.door.differs };
    const fault = await sendWithRecoveryCode("claim", { password, code }, { isOpen });
    if (fault === null) continueAt(isSite ? "#/accounts" : texts === t.door.first ? "#/compare" : "#/now");
    return fault;
  };
  return (
    <Form onSubmit={claim}>
      <Title>{texts.title}</Title>
      <p class="lead">{texts.lead}</p>
      <Field
        {...fields.bind("code")}
        label={texts.code}
        hint={texts.codeHint}
        class="code"
        autocomplete="one-time-code"
      />
      <Field
        {...fields.bind("password")}
        {...NEW_PASSWORD}
        label={t.door.password}
        hint={t.door.passwordHint}
      />
      <Field {...fields.bind("again")} {...NEW_PASSWORD} label={t.door.again} />
      <Checkbox label={t.door[isSite ? "isOpenOnSite" : "isOpen"]} isChecked={isOpen} onChange={setOpen} />
      <FormFault />
      <Submit>{t.door.choose}</Submit>
      <OtherLinks />
    </Form>
  );
}

export function SignIn(): VNode {
  const signIn = async (password: string) => {
    const fault = faultOf(await actAsOwner("sign-in", { password: new Secret(password) }));
    if (fault === null && location.hash === "#/sign-in") location.replace("#/data");
    return fault;
  };
  return (
    <SignInForm
      id="password"
      label={t.door.password}
      header={<Title>{t.door.signIn}</Title>}
      submitText={t.door.enter}
      onSignIn={signIn}
    >
      <OtherLinks>
        <a href="#/start">{t.door.forgotten}</a>
      </OtherLinks>
    </SignInForm>
  );
}

function OtherLinks({ children }: Children): VNode {
  return (
    <p class="ways-out">
      {children}
      {right.value !== null && <a href="#/now">{t.door.look}</a>}
      <a href="#code=">{t.door.installer}</a>
    </p>
  );
}
