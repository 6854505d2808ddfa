/** The My data screen. It shows the privacy settings first, and then the data that is always shared. */

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { owner, refreshOwner, right } from "../../frame/session.ts";
import { type Action, useAction } from "../../shared/action.ts";
import { Field, useFields } from "../../shared/fields.tsx";
import { Button, Form, FormFault, LinkButton, LinkRow, Submit } from "../../shared/form.tsx";
import { isolateName } from "../../shared/format.ts";
import { Head, Item, Section, type ValueRow, Values } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { age, t } from "../messages.ts";
import { actAsOwner, faultOf } from "../owner.ts";
import { SwitchRow } from "../switchRow.tsx";
import { Records } from "./records.tsx";
import { SurplusSwitches } from "./surplusConsent.tsx";
import { Uploads } from "./uploads.tsx";

type ActionProps = { readonly action: Action };

export function MyData({ status }: { readonly status: LastEvent | null }): VNode {
  const texts = laterTexts.data;
  const isOwner = right.value === "change";
  const action = useAction();
  useLayoutEffect(() => void refreshOwner(), []);
  return (
    <>
      <Head screen="data" />
      <p class="lead">{texts.lead}</p>
      <FormFault action={action} />
      <div class="columns">
        <div class="stack">
          <Choices action={action} />
          {status?.home?.uploads && <Uploads {...status.home.uploads} action={action} />}
          {status?.home?.surplus && <SurplusSwitches {...status.home.surplus} action={action} />}
          {isOwner && status?.home?.keepsRecords && <Records status={status} action={action} />}
          {isOwner && <ApiKeys action={action} />}
        </div>
        <div class="stack">
          <Section title={texts.must}>
            <ul class="rows">
              {texts.shared.map(([who = "", what = ""]) => (
                <Item name={who} text={what} />
              ))}
            </ul>
            <p class="quiet">{texts.mustText}</p>
          </Section>
          {isOwner && status !== null && <RecentAccess {...status} />}
        </div>
      </div>
    </>
  );
}

function Choices({ action }: ActionProps): VNode {
  const texts = laterTexts.data;
  const { choices, isSite, hasPassword, hasRecoveryCode } = owner.value;
  const open = isSite ? "isOpenOnSite" : "isOpen";
  const send = (name: string, facts = {}) => action.run(async () => faultOf(await actAsOwner(name, facts)));
  const bind = (id: "isOpen" | "keepsProfile") => {
    const isOn = choices?.[id] === true;
    return { id, isOn, onToggle: () => send("choices", { [id]: !isOn }) };
  };
  return (
    <Section title={texts.yours}>
      <ul class="rows">
        <SwitchRow {...bind("isOpen")} name={t.door[open]} text={texts[open]} />
        <SwitchRow {...bind("keepsProfile")} {...texts.keepsProfile} />
      </ul>
      {hasRecoveryCode === false && <p class="notice">{laterTexts.access.noCode}</p>}
      {right.value === "change" ? (
        <LinkRow href="#/access" text={laterTexts.access.title} />
      ) : (
        <LinkButton kind="main" href="#/sign-in" text={hasPassword ? texts.signIn : t.door.choose} />
      )}
    </Section>
  );
}

function ApiKeys({ action }: ActionProps): VNode {
  const texts = laterTexts.data;
  const fields = useFields({ program: "" });
  const [newKey, setNewKey] = useState<string>();
  const send = async (path: "keys" | "keys/remove", name: string) => {
    if (name === "") return { text: texts.nameless };
    const answer = await actAsOwner(path, { name });
    if (answer.kind !== "done") return faultOf(answer);
    setNewKey(answer.value.newKey);
    fields.reset();
    // The pressed button disappears with its key.
    if (path === "keys/remove") document.getElementById("program")?.focus();
    return null;
  };
  return (
    <Section title={texts.programs}>
      <p class="quiet">{texts.programsText}</p>
      <ul class="rows">
        {owner.value.keys.map((key) => (
          <li key={key.name}>
            <div>
              {isolateName(key.name)}
              <small>{texts.rights[key.right]}</small>
            </div>
            <Button onClick={() => action.run(() => send("keys/remove", key.name))}>{texts.remove}</Button>
          </li>
        ))}
      </ul>
      <div role="status">
        {newKey && <code>{newKey}</code>}
        {newKey && <p class="quiet">{texts.once}</p>}
      </div>
      <Form action={action} onSubmit={() => send("keys", fields.values.program.trim())}>
        <Field {...fields.bind("program")} label={texts.program} maxlength={60} />
        <Submit>{texts.make}</Submit>
      </Form>
    </Section>
  );
}

function RecentAccess({ nowMs, seconds }: LastEvent): VNode {
  const rows = owner.value.visits.map(
    ({ as, name, address, atMs }): ValueRow => [
      <>
        {as === "key" ? isolateName(name ?? "") : laterTexts.data.visitors[as]}
        <small>{address}</small>
      </>,
      age((nowMs - atMs) / 1_000 + seconds),
    ],
  );
  return (
    <Section title={laterTexts.data.looked}>
      <Values rows={rows} />
    </Section>
  );
}
