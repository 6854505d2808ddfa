/** The state of the admin key and the spare key, and the takeover with the spare key. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { KeysView } from "../../web/recovery/recoveryViews.ts";
import { forgetSecrets } from "../adminKey/heldKey.ts";
import { typedKey } from "../adminKey/useAdminKey.tsx";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { SummaryList } from "../prices/priceSummary.tsx";
import { Field, FileField, useFields } from "../shared/fields.tsx";
import { Form, FormEnd, Notice } from "../shared/form.tsx";
import { inOwnWords, texts } from "./messages.ts";
import { CreateSpareKey, numberOf } from "./spareKey.tsx";

const t = texts.keys;

export function Keys(page: PageData<KeysView>): VNode {
  const { street, adminKey, spareKey, spare, isRegulatorPending } = page.value;
  const isNamed = spare === "named" && spareKey !== null;
  const rows = [
    [t.admin, [t.begins(numberOf(adminKey))]],
    [t.spare, [t.states[spare], ...(isNamed ? [t.begins(numberOf(spareKey))] : [])]],
  ] as const;
  const name = async (body: object) => (await page.send("recovery/keys/name", body)).fault;
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      <div role="status">
        <SummaryList rows={rows} />
      </div>
      {isRegulatorPending && spare === "none" && <Notice title={t.pending} text={t.pendingText} />}
      {(spare === "none" || isNamed) && <CreateSpareKey street={street} replaces={isNamed} onName={name} />}
      {isNamed && <TakeOver {...page} />}
    </>
  );
}

function TakeOver({ send }: PageData<KeysView>): VNode {
  const [file, setFile] = useState<File | null>(null);
  const { values, bind } = useFields({ "spare-passphrase": "" });
  const takeOver = async () => {
    const key = await typedKey({ file, secret: values["spare-passphrase"] }, "key-file");
    if ("text" in key) return key;
    // The spare key replaces the one that this tab may hold.
    forgetSecrets();
    return inOwnWords((await send("recovery/keys/take-over", key)).fault);
  };
  return (
    <details>
      <summary>{t.lost}</summary>
      <Form onSubmit={takeOver}>
        <p class="quiet">{t.lostText}</p>
        <FileField id="spare-file" label={t.file} onChange={setFile} />
        <Field {...bind("spare-passphrase")} type="password" label={t.passphrase} />
        <FormEnd kind="plain" submitText={t.takeOver} />
      </Form>
    </details>
  );
}
