/** The screen on which a tenant signs in with the account number and the tenant code. */

import type { VNode } from "preact";
import { act, Secret } from "../gateway.ts";
import { useAction } from "../shared/action.ts";
import { ContinueWithHttps } from "../shared/continueWithHttps.tsx";
import { Field, useFields } from "../shared/fields.tsx";
import { Form, Submit } from "../shared/form.tsx";
import { errorText, siteMessages } from "./siteMessages.ts";

type Props = {
  /** True if visitors may see the building's totals. */
  readonly isOpen: boolean;
  onSignedIn(): Promise<void>;
};

export function SiteSignIn({ isOpen, onSignedIn }: Props): VNode {
  const { values, bind } = useFields({ account: "", password: "" });
  const action = useAction();
  const submit = async () => {
    const { account, password } = values;
    // An empty secret would count as a wrong attempt.
    if (account === "" || password === "") {
      document.getElementById(account === "" ? "account" : "password")?.focus();
      return { text: siteMessages.incomplete };
    }
    const answer = await act("site/sign-in", { account, password: new Secret(password) });
    return answer.kind === "done" ? onSignedIn() : { text: errorText(answer) };
  };
  const totals = isOpen && <a href="#/totals">{siteMessages.totals}</a>;
  if (!isSecureContext)
    return (
      <>
        <ContinueWithHttps />
        {totals}
      </>
    );
  return (
    <Form action={action} onSubmit={submit}>
      <h1>{siteMessages.tenantDoor}</h1>
      <Field {...bind("account")} label={siteMessages.account} autocomplete="username" />
      <Field {...bind("password")} label={siteMessages.code} />
      <Submit>{siteMessages.signIn}</Submit>
      <a href="/#/accounts">{siteMessages.asManager}</a>
      {totals}
      {action.fault && (
        <p class="notice" role="alert">
          {action.fault.text}
        </p>
      )}
    </Form>
  );
}
