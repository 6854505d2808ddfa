/** The My data screen. It shows the privacy settings first, and then the data that is always shared. */

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { owner, refreshOwner, right } from "../../frame/session.ts";
import { type Action, useAction } from "../../shared/action.ts";
import { FormFault, LinkButton, LinkRow } from "../../shared/form.tsx";
import { isolateName } from "../../shared/format.ts";
import { Head, Item, Section, type ValueRow, Values } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { age, t } from "../messages.ts";
import { actAsOwner, faultOf } from "../owner.ts";
import { SwitchRow } from "../switchRow.tsx";
import { ApiKeys } from "./apiKeys.tsx";
import { Parties } from "./parties.tsx";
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
          {isOwner ? <Parties /> : <p class="quiet">{laterTexts.access.servers.signIn}</p>}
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
