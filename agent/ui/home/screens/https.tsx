/** The part of the access screen in which the owner changes to HTTPS, requires it and installs a certificate. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { HttpsView } from "../../../web/https/httpsRoutes.ts";
import { act } from "../../gateway.ts";
import { useAction } from "../../shared/action.ts";
import { FileField } from "../../shared/fields.tsx";
import { Button, Form, FormFault, LinkButton, Submit } from "../../shared/form.tsx";
import { dateText } from "../../shared/format.ts";
import { fingerprintText, httpsAddress } from "../../shared/httpsAddress.ts";
import { Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { faultOf } from "../owner.ts";
import { SwitchRow } from "../switchRow.tsx";

type Props = HttpsView & { onChanged(): Promise<unknown> };

/** The gateway refuses more than this in all. */
const MAX_FILE_BYTES = 8_192;
const dayText = dateText({ dateStyle: "long" });

export function Https({ isInUse, isRequired, certificate, onChanged }: Props): VNode {
  const texts = laterTexts.access.https;
  const action = useAction();
  const [files, setFiles] = useState<Readonly<Record<string, File | null>>>({});
  const send = async (route: string, body: object) => {
    const fault = faultOf(await act(`https/${route}`, body), texts.refusals);
    await onChanged();
    return fault;
  };
  const install = async () => {
    const chosen = Object.values(files).filter((file) => file !== null);
    if (chosen.some(({ size }) => size > MAX_FILE_BYTES))
      return { text: texts.refusals.OWNER_CERTIFICATE_INVALID };
    return send("certificate", { pem: (await Promise.all(chosen.map((file) => file.text()))).join("\n") });
  };
  const fileField = (id: "chain" | "key") => (
    <FileField id={id} label={texts[id]} onChange={(file) => setFiles({ ...files, [id]: file })} />
  );
  if (certificate === null) return <p class="notice">{texts.unavailable}</p>;
  return (
    <Section title={texts.title}>
      <p class="quiet">{certificate.isOwners ? texts.owners(dayText(certificate.untilMs)) : texts.own}</p>
      <code>{fingerprintText(certificate.fingerprint)}</code>
      <FormFault action={action} />
      {location.protocol === "http:" && (
        <LinkButton href={`${httpsAddress(location)}#/access`} text={texts.open} />
      )}
      {isInUse && (
        <>
          <ul class="rows">
            <SwitchRow
              id="https"
              {...texts.required}
              isOn={isRequired}
              onToggle={() => action.run(() => send("require", { isRequired: !isRequired }))}
            />
          </ul>
          <details>
            <summary>{texts.other}</summary>
            <Form action={action} onSubmit={install}>
              {fileField("chain")}
              {fileField("key")}
              <Submit kind="plain">{texts.install}</Submit>
            </Form>
            {certificate.isOwners && (
              <Button onClick={() => action.run(() => send("certificate", { pem: null }))}>
                {texts.remove}
              </Button>
            )}
          </details>
        </>
      )}
    </Section>
  );
}
