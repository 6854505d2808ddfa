/** The screen on which the owner changes the password, ends sessions and reads the audit log. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { AccessView } from "../../../web/access/accessView.ts";
import { owner, refreshOwner } from "../../frame/session.ts";
import { askHousehold } from "../../gateway.ts";
import { useAction } from "../../shared/action.ts";
import { Field, useFields } from "../../shared/fields.tsx";
import { Button, Form, FormFault, Submit } from "../../shared/form.tsx";
import { dateText, isolateName } from "../../shared/format.ts";
import { NEW_PASSWORD, sendWithRecoveryCode } from "../../signIn/setPassword.tsx";
import { Section, Title } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { t } from "../messages.ts";
import { actAsOwner, faultOf } from "../owner.ts";
import { Https } from "./https.tsx";

const CURRENT_PASSWORD = { type: "password", autocomplete: "current-password" } as const;
const timeText = dateText({ dateStyle: "medium", timeStyle: "short" });

export function Access(): VNode {
  const texts = laterTexts.access;
  const action = useAction();
  const [view, setView] = useState<AccessView | null>(null);
  const load = async () => {
    const answer = await askHousehold<AccessView>("/page/v1/owner/access");
    if (answer.kind === "done") setView(answer.value);
    else await refreshOwner();
    return faultOf(answer);
  };
  const end = (ids: readonly string[]) =>
    action.run(async () => faultOf(await actAsOwner("sessions/end", { ids })) ?? load());
  useEffect(() => void action.run(load), []);
  return (
    <>
      <div class="head">
        <Title>{texts.title}</Title>
        <a class="aside" href="#/data">
          {t.screens.data}
        </a>
      </div>
      <FormFault action={action} />
      <div class="columns">
        <div class="stack">
          <PasswordForm />
          <RecoveryForm />
          {view && <Https {...view.https} onChanged={load} />}
        </div>
        <div class="stack">
          {view && <Sessions sessions={view.sessions} onEnd={end} />}
          {view && <AuditLog entries={view.entries} />}
        </div>
      </div>
    </>
  );
}

function PasswordForm(): VNode {
  const texts = laterTexts.access.password;
  const { values, bind } = useFields({ current: "", password: "", again: "" });
  const change = async () => {
    const { current, password, again } = values;
    if (current === "") return { field: "current", text: laterTexts.access.missing };
    return password === again
      ? sendWithRecoveryCode("password", { password, current })
      : { text: t.door.differs };
  };
  return (
    <Section title={texts.title}>
      <p class="quiet">{texts.text}</p>
      <Form onSubmit={change}>
        <Field {...bind("current")} {...CURRENT_PASSWORD} label={texts.current} />
        <Field {...bind("password")} {...NEW_PASSWORD} label={texts.next} hint={t.door.passwordHint} />
        <Field {...bind("again")} {...NEW_PASSWORD} label={t.door.again} />
        <FormFault />
        <Submit>{texts.change}</Submit>
      </Form>
    </Section>
  );
}

function RecoveryForm(): VNode {
  const { recovery: texts, noCode, missing } = laterTexts.access;
  const { values, bind } = useFields({ proof: "" });
  const create = async () =>
    values.proof === ""
      ? { field: "proof", text: missing }
      : sendWithRecoveryCode("recovery-code", { password: values.proof });
  return (
    <Section title={texts.title}>
      <p class="quiet">{owner.value.hasRecoveryCode ? texts.text : noCode}</p>
      <Form onSubmit={create}>
        <Field {...bind("proof")} {...CURRENT_PASSWORD} label={texts.password} />
        <FormFault />
        <Submit kind="plain">{texts.create}</Submit>
      </Form>
    </Section>
  );
}

function Sessions({
  sessions,
  onEnd,
}: Pick<AccessView, "sessions"> & { onEnd(ids: readonly string[]): void }): VNode {
  const { sessions: texts, roles } = laterTexts.access;
  const others = sessions.filter(({ isCurrent }) => !isCurrent).map(({ id }) => id);
  return (
    <Section title={texts.title}>
      <ul class="rows">
        {sessions.map(({ id, role, account = "", device, address, sinceMs, isCurrent }) => (
          <li key={id}>
            <div>
              {isCurrent ? texts.current : device || texts.unknown}
              <small>{[`${roles[role]} ${account}`.trim(), address, timeText(sinceMs)].join(" · ")}</small>
            </div>
            {!isCurrent && <Button onClick={() => onEnd([id])}>{texts.end}</Button>}
          </li>
        ))}
      </ul>
      {others.length > 1 && <Button onClick={() => onEnd(others)}>{texts.endAll}</Button>}
    </Section>
  );
}

function AuditLog({ entries }: Pick<AccessView, "entries">): VNode {
  const { log: texts, roles } = laterTexts.access;
  return (
    <Section title={texts.title}>
      <p class="quiet">{texts.text}</p>
      <ul class="rows">
        {entries.map(({ action, role, subject, address, atMs }) => (
          <li>
            <div>
              {texts.actions[action]}
              <small>
                {[role && roles[role], subjectText(action, subject), address, timeText(atMs)]
                  .filter(Boolean)
                  .join(" · ")}
              </small>
            </div>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** The subject of a changed setting is an English identifier, which only `edso owner log` prints. */
function subjectText(action: string, subject: string | undefined): string | undefined {
  return subject && action !== "settings-changed" ? isolateName(subject) : undefined;
}
