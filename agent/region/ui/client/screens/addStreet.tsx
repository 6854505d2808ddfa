/** Adds a street from its genesis file. The browser removes the members' names and any readings before it sends the file. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { MAX_GENESIS_FILE_BYTES, openGenesisFile } from "../../../../core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../../../core/region/upload.ts";
import { verifySignature } from "../../../../core/signature.ts";
import type { Fault } from "../../../../ui/shared/action.ts";
import { Field, FileField, useFields } from "../../../../ui/shared/fields.tsx";
import { Form, FormFault, Submit } from "../../../../ui/shared/form.tsx";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { AddStreetsRequest, AddStreetsResult } from "../../../streets/streetsApi.ts";
import { ask, valueOrThrow } from "../api.ts";
import { BackLink, Head } from "../components.tsx";
import { t } from "../messages.ts";
import { linkTo, parameter } from "../route.ts";
import { refreshSession } from "../session.ts";

export function AddStreetScreen({ areas }: Pick<SessionView, "areas">): VNode {
  const { values, bind } = useFields({ name: "", area: parameter("area") });
  const [file, setFile] = useState<File | null>(null);
  return (
    <>
      <BackLink to="streets" />
      <Head title={t.add.title} />
      <Form onSubmit={() => add(file, values.area.trim(), values.name.trim())}>
        <p class="quiet">{t.add.lead}</p>
        <FileField id="genesis" label={t.add.file} onChange={setFile} />
        <Field {...bind("area")} label={t.area} hint={t.add.areaHint(areas.slice(0, 8).join(", "))} />
        <Field {...bind("name")} label={t.add.name} hint={t.add.nameHint} />
        <FormFault />
        <Submit>{t.add.submit}</Submit>
      </Form>
      <div class="quiet">
        {t.add.many}
        <code>edso region street add --area AREA FILE…</code>
      </div>
    </>
  );
}

/** Opens the street's screen if it was added. Returns the reason if it was not. */
async function add(file: File | null, area: string, name: string): Promise<Fault | null> {
  if (file === null || area === "") return { text: t.add.incomplete };
  if (file.size > MAX_GENESIS_FILE_BYTES) return { text: t.add.notGenesis };
  const opened = openGenesisFile(new Uint8Array(await file.arrayBuffer()), verifySignature);
  if (opened.kind !== "accept") return { text: `${t.add.notGenesis} (${opened.code})` };
  const genesis = btoa(
    Array.from(publicGenesisFile(opened.value), (byte) => String.fromCharCode(byte)).join(""),
  );
  const request: AddStreetsRequest = { area, streets: [{ genesis, name: name === "" ? undefined : name }] };
  const { streets } = valueOrThrow(await ask<AddStreetsResult>("streets", "POST", request));
  for (const street of streets) {
    if (street.result === "refused") return { text: `${t.failures.other(street.message)} (${street.code})` };
    // The street may be the first of a new area.
    await refreshSession();
    location.assign(linkTo(`streets/${street.id}`, { result: street.result }));
  }
  return null;
}
