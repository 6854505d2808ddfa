/** The screen for the server through which bills and reminders are sent. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { JobView } from "../../../web/accounts/accountsViews.ts";
import { owner } from "../../frame/session.ts";
import { act, Secret } from "../../gateway.ts";
import { Field, Select, useFields } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { type AccountsProps, Head } from "../components.tsx";
import { ChangeForm, useChangeFields } from "../forms.tsx";
import { followJob, resultOf } from "../jobs.ts";
import { t } from "../messages.ts";
import { refresh } from "../session.ts";

const SUBMISSION_PORT = 587;

export function MailServer({ accounts: { mailServer: stored } }: AccountsProps): VNode {
  const actions = useContext(Actions);
  const texts = t.mail.server;
  const { host = "", port = SUBMISSION_PORT, security = "auto", user = "", from = "" } = stored ?? {};
  const saved = { host, port: `${port}`, security, user, from, mailPassword: "" };
  const { values, bind, reset } = useChangeFields({ ...saved, password: "" });
  const entry = (id: keyof typeof saved) => ({ ...bind(id), label: texts.labels[id], maxlength: 254 });
  const isSaved = Object.entries(saved).every(([id, value]) => values[id as keyof typeof saved] === value);
  // A community's server runs on this computer, and has neither a password nor a key for secrets.
  const isLocal = owner.value.isCommunity === true;
  const save = () =>
    actions.run(async () => {
      const { mailPassword, password, ...server } = values;
      const secrets = isLocal
        ? { mailPassword }
        : { mailPassword: new Secret(mailPassword), password: new Secret(password) };
      const asked = { server: server.host.trim() === "" && stored !== null ? null : server, ...secrets };
      await followJob(resultOf(await act<JobView>("accounts/mail-server", asked)), () => {});
      await refresh();
      reset();
      actions.done.value = [t.saved];
    });
  return (
    <>
      <Head title={texts.title}>
        <LinkButton href="#/accounts/settings" text={t.back} />
      </Head>
      <p class="quiet">{texts.text}</p>
      {stored?.needsPassword && <p class="notice bad">{t.refusals.MAIL_PASSWORD_NEEDED}</p>}
      {stored !== null && isSaved && <TestMail from={from} />}
      <ChangeForm submitText={t.save} onSubmit={save}>
        <div class="fields">
          <Field {...entry("from")} type="email" />
          <Field {...entry("host")} hint={stored === null ? texts.hostHint : texts.removeHint} />
          <Field {...entry("port")} inputmode="decimal" />
          <Select {...entry("security")} options={Object.entries(texts.securities)} />
        </div>
        <div>{values.security === "none" && <p class="notice bad">{texts.unencrypted}</p>}</div>
        <div class="fields">
          <Field {...entry("user")} />
          <Field
            {...entry("mailPassword")}
            type="password"
            autocomplete="new-password"
            hint={user && texts.passwordHint}
          />
          {!isLocal && (
            <Field
              {...bind("password")}
              label={t.sign.password}
              hint={texts.ownerHint}
              type="password"
              autocomplete="current-password"
            />
          )}
        </div>
      </ChangeForm>
    </>
  );
}

function TestMail({ from }: { readonly from: string }): VNode {
  const actions = useContext(Actions);
  const texts = t.mail.server;
  const { values, bind } = useFields({ to: "" });
  const to = values.to.trim();
  return (
    <>
      <Field {...bind("to")} label={texts.testTo} hint={texts.testHint} type="email" maxlength={254} />
      <p class="buttons">
        <Button onClick={() => actions.save("mail-test", { to }, texts.tested(to || from))}>
          {texts.test}
        </Button>
      </p>
    </>
  );
}
