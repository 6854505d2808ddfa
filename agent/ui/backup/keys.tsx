/** Shows the state of the admin key and the spare key, and names a new spare key. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { KeysView } from "../../web/recovery/recoveryViews.ts";
import { drawSpareKey, KeepWords, type NewSpareKey, numberOf, spareTexts } from "../adminKey/spareWords.tsx";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { SummaryList } from "../prices/priceSummary.tsx";
import { Form, FormEnd, Notice } from "../shared/form.tsx";
import { inOwnWords, texts } from "./messages.ts";
import { FinishReplacement, type Replacement, StartReplacement } from "./replaceKey.tsx";

type Page = PageData<KeysView>;

const t = texts.keys;

export function Keys(page: Page): VNode {
  const [drawn, setDrawn] = useState<NewSpareKey | null>(null);
  const [replacement, setReplacement] = useState<Replacement | null>(null);
  if (drawn !== null) return <NameSpareKey {...page} spare={drawn} onEnd={() => setDrawn(null)} />;
  if (replacement !== null)
    return <FinishReplacement {...page} replacement={replacement} onEnd={() => setReplacement(null)} />;

  const { adminKey, spareKey, spare, isRegulatorPending } = page.value;
  const isNamed = spare === "named" && spareKey !== null;
  const isSettled = spare === "none" || isNamed;
  const rows = [
    [t.admin, [spareTexts.number(numberOf(adminKey))]],
    [t.spare, [t.states[spare], ...(isNamed ? [spareTexts.number(numberOf(spareKey))] : [])]],
  ] as const;
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      <div role="status">
        <SummaryList rows={rows} />
      </div>
      {isRegulatorPending && spare === "none" && <Notice title={t.pending} text={t.pendingText} />}
      {isSettled && (
        <Form onSubmit={async () => void setDrawn(await drawSpareKey())}>
          {isNamed && <p class="quiet">{t.replaceText}</p>}
          <FormEnd kind={isNamed ? "plain" : "main"} submitText={isNamed ? t.replace : t.create} />
        </Form>
      )}
      {isSettled && <StartReplacement street={page.value.street} onCreated={setReplacement} />}
    </>
  );
}

function NameSpareKey({ value, send, spare, onEnd }: Page & { spare: NewSpareKey; onEnd(): void }): VNode {
  const adminKey = useAdminKey();
  const name = async (key: KeyFields) => {
    const { fault } = await send("recovery/keys/name", { spareKey: spare.publicKey, ...key });
    if (fault === null) onEnd();
    return inOwnWords(fault);
  };
  return (
    <KeepWords
      street={value.street}
      spare={spare}
      submitText={t.name}
      onKept={() => adminKey.sign(name)}
      onCancel={onEnd}
    >
      <section>
        <p>{t.sign}</p>
      </section>
      {adminKey.fields}
    </KeepWords>
  );
}
