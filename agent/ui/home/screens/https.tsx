/** The part of the access screen in which the owner sees the certificate for HTTPS, and can install another. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { HttpsView } from "../../../web/https/httpsRoutes.ts";
import { act } from "../../gateway.ts";
import { useAction } from "../../shared/action.ts";
import { FileField } from "../../shared/fields.tsx";
import { Button, Form, FormFault, Submit } from "../../shared/form.tsx";
import { dateText } from "../../shared/format.ts";
import { Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { faultOf } from "../owner.ts";

type Props = HttpsView & { onChanged(): Promise<unknown> };

/** The gateway refuses more than this in all. */
const MAX_FILE_BYTES = 8_192;
const dayText = dateText({ dateStyle: "long" });

export function Https({ isInUse, certificate, onChanged }: Props): VNode {
  const texts = laterTexts.access.https;
  const action = useAction();
  const [files, setFiles] = useState<Readonly<Record<string, File | null>>>({});
  const send = async (pem: string | null) => {
    const fault = faultOf(await act("https/certificate", { pem }), texts.refusals);
    await onChanged();
    return fault;
  };
  const install = async () => {
    const chosen = Object.values(files).filter((file) => file !== null);
    if (chosen.some(({ size }) => size > MAX_FILE_BYTES))
      return { text: texts.refusals.OWNER_CERTIFICATE_INVALID };
    return send((await Promise.all(chosen.map((file) => file.text()))).join("\n"));
  };
  const fileField = (id: "chain" | "key") => (
    <FileField id={id} label={texts[id]} onChange={(file) => setFiles({ ...files, [id]: file })} />
  );
  if (certificate === null) return <p class="notice">{texts.unavailable}</p>;
  return (
    <Section title={texts.title}>
      <p class="quiet">{certificate.isOwners ? texts.owners(dayText(certificate.untilMs)) : texts.own}</p>
      <code>{certificate.fingerprint.replaceAll(":", " ")}</code>
      <FormFault action={action} />
      {isInUse && (
        <details>
          <summary>{texts.other}</summary>
          <Form action={action} onSubmit={install}>
            {fileField("chain")}
            {fileField("key")}
            <Submit kind="plain">{texts.install}</Submit>
          </Form>
          {certificate.isOwners && (
            <Button onClick={() => action.run(() => send(null))}>{texts.remove}</Button>
          )}
        </details>
      )}
    </Section>
  );
}
