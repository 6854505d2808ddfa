/** The screen that sets the password with the owner code or the recovery code, and the question about the logins. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { recoveryCodeOf, SHORT_CODE_BYTES } from "../../core/membership/shortCode.ts";
import { endSignIn, owner, refreshOwner } from "../frame/session.ts";
import { act, Secret } from "../gateway.ts";
import { Title } from "../home/components.tsx";
import { t } from "../home/messages.ts";
import { actAsOwner, faultOf, signOut } from "../home/owner.ts";
import { type Fault, useAction } from "../shared/action.ts";
import { Checkbox, Field, RadioOption, useFields } from "../shared/fields.tsx";
import { Button, Form, FormEnd, FormFault, Submit } from "../shared/form.tsx";
import { loadStyle } from "../shared/loadStyle.ts";
import { useHeadingFocus, useTitle } from "../shared/route.ts";
import { translated } from "../shared/translated.ts";
import { continueAt, showRecoveryCode } from "./recoveryCode.tsx";
import { OtherLinks } from "./signIn.tsx";
import { de, en } from "./texts.ts";

const { first, recovery, logins, password: passwordLabel } = translated({ en, de });

const LOGIN_TIMES = ["closed", "always"] as const;
type LoginChoice = (typeof LOGIN_TIMES)[number];

export const NEW_PASSWORD = { type: "password", autocomplete: "new-password" } as const;

/** `linkedCode` is the owner code from the link, or empty. */
export function SetPassword({ linkedCode }: { readonly linkedCode: string }): VNode {
  const fields = useFields({ code: linkedCode, password: "", again: "" });
  // A forgotten password keeps the household's choice. Before the first password, the choice was not its own.
  const [isOpen, setOpen] = useState(owner.value.hasPassword && owner.value.choices?.isOpen === true);
  const [loginTimes, setLoginTimes] = useState<LoginChoice>();
  const { isSite, asksLoginTimes } = owner.value;
  // After the first password, the same form replaces a forgotten one.
  const [texts] = useState(owner.value.hasPassword ? recovery : first);
  const claim = async () => {
    const { code, password, again } = fields.values;
    if (password !== again) return { text: t.door.differs };
    if (asksLoginTimes && loginTimes === undefined) return { text: logins.missing };

    const fault = await sendWithRecoveryCode("claim", { password, code }, { isOpen, loginTimes });
    if (fault === null) continueAt(isSite ? "#/accounts" : texts === first ? "#/compare" : "#/now");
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
        label={passwordLabel}
        hint={t.door.passwordHint}
      />
      <Field {...fields.bind("again")} {...NEW_PASSWORD} label={t.door.again} />
      <Checkbox label={t.door[isSite ? "isOpenOnSite" : "isOpen"]} isChecked={isOpen} onChange={setOpen} />
      {asksLoginTimes && <LoginQuestion chosen={loginTimes} onChoose={setLoginTimes} />}
      <FormFault />
      <Submit>{t.door.choose}</Submit>
      <OtherLinks />
    </Form>
  );
}

/** Asks a household that has set its password without a choice about the logins. */
export function ChooseLoginsPage(): VNode {
  const [loginTimes, setLoginTimes] = useState<LoginChoice>();
  const action = useAction();
  useTitle(logins.title);
  useHeadingFocus(logins.title);

  const save = async () => {
    if (loginTimes === undefined) return { text: logins.missing };
    return faultOf(await act("owner/parties/logins", { loginTimes }).finally(refreshOwner));
  };
  return (
    <main class="sign-in">
      <Form action={action} onSubmit={save}>
        <Title>{logins.title}</Title>
        <LoginQuestion chosen={loginTimes} onChoose={setLoginTimes} />
        <FormEnd submitText={logins.save}>
          <Button onClick={() => action.run(signOut)}>{t.signOut}</Button>
        </FormEnd>
      </Form>
    </main>
  );
}

function LoginQuestion(props: {
  readonly chosen: LoginChoice | undefined;
  onChoose(choice: LoginChoice): void;
}): VNode {
  useEffect(() => void loadStyle("/setup.css"), []);
  return (
    <fieldset class="question">
      <legend>{logins.question}</legend>
      {LOGIN_TIMES.map((value) => (
        <RadioOption
          {...logins[value]}
          name="loginTimes"
          value={value}
          isChosen={value === props.chosen}
          onChoose={() => props.onChoose(value)}
        />
      ))}
      <p class="quiet">{logins.later}</p>
    </fieldset>
  );
}

/**
 * Sends secrets together with a new recovery code, and shows that code if they are accepted. The browser draws it,
 * because a proxy gets the gateway's responses in clear.
 */
export async function sendWithRecoveryCode(
  action: string,
  typed: Readonly<{ password: string; code?: string; current?: string }>,
  facts: object = {},
): Promise<Fault | null> {
  const code = recoveryCodeOf(crypto.getRandomValues(new Uint8Array(2 * SHORT_CODE_BYTES)));
  const secrets = Object.entries({ recoveryCode: code, ...typed }).map(([name, text]) => [
    name,
    new Secret(text),
  ]);
  const fault = faultOf(await actAsOwner(action, { ...facts, ...Object.fromEntries(secrets) }));
  if (fault !== null) return fault;
  // A held password is outdated now, and an installer may have handed this browser to the household.
  endSignIn();
  void showRecoveryCode(code, typed.password);
  return null;
}
