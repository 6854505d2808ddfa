/** Creates a spare admin key, lets the user save it, and then has the admin key name it. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import { BACKUP_CODE_BYTES, backupCodeOf } from "../../core/membership/backupCode.ts";
import type { NewSpareKey } from "../../web/recovery/recoveryViews.ts";
import { keyFileText } from "../adminKey/keyFile.ts";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import { act, Secret } from "../gateway.ts";
import type { GatewayFault } from "../refusals.ts";
import { FileField } from "../shared/fields.tsx";
import { Form, FormEnd, LinkRow } from "../shared/form.tsx";
import { ShownCode } from "./makeBackup.tsx";
import { inOwnWords, recoveryFault, texts } from "./messages.ts";

type Props = {
  readonly street: string;
  /** True if the street already has a spare key. */
  readonly replaces: boolean;
  /** Posts the request that names the key. */
  onName(body: object): Promise<GatewayFault | null>;
};
type Created = NewSpareKey & { readonly passphrase: string };

const t = texts.keys;

/** The passphrase is generated, so that a forgotten passphrase of the admin key does not lock the spare key too. */
export function CreateSpareKey(props: Props): VNode {
  const [created, setCreated] = useState<Created | null>(null);
  if (created !== null) return <NameSpareKey {...props} created={created} onDone={() => setCreated(null)} />;
  const create = async () => {
    const passphrase = drawPassphrase();
    const answer = await act<NewSpareKey>("recovery/keys/create", { passphrase: new Secret(passphrase) });
    if (answer.kind === "done") setCreated({ ...answer.value, passphrase });
    return recoveryFault(answer);
  };
  return (
    <Form onSubmit={create}>
      {props.replaces && <p class="quiet">{t.replaceText}</p>}
      <FormEnd kind={props.replaces ? "plain" : "main"} submitText={props.replaces ? t.replace : t.create} />
    </Form>
  );
}

/** Returns the digits by which a person tells keys apart. The first two of a public key are nearly constant. */
export function numberOf(publicKey: string): string {
  return publicKey.slice(2, 10);
}

function NameSpareKey(props: Props & { readonly created: Created; onDone(): void }): VNode {
  const { file, publicKey, passphrase } = props.created;
  const adminKey = useAdminKey("naming-passphrase");
  const [saved, setSaved] = useState<File | null>(null);
  const name = async (key: KeyFields) => {
    // Only this page has the key, and naming it ends the former spare key.
    if (saved === null || (await keyFileText(saved)) !== file) return { text: t.savedMissing };
    const fault = await props.onName({ spareKey: publicKey, ...key });
    if (fault === null) props.onDone();
    return inOwnWords(fault);
  };
  const fileName = `${props.street}-spare-key-${numberOf(publicKey)}.edso`;
  return (
    <Form onSubmit={() => adminKey.sign(name)}>
      <ShownCode title={t.passphrase} code={passphrase} text={t.passphraseText} />
      <LinkRow href={`data:application/octet-stream;base64,${file}`} download={fileName} text={t.download} />
      <FileField id="saved-spare" label={t.saved} onChange={setSaved} />
      <section>
        <p>{t.sign}</p>
      </section>
      {adminKey.fields}
      <FormEnd submitText={t.name} />
    </Form>
  );
}

/** A random code can have so few different characters that the gateway would refuse it. */
function drawPassphrase(): string {
  const code = backupCodeOf(crypto.getRandomValues(new Uint8Array(BACKUP_CODE_BYTES)));
  return passphraseWeakness(code, "") === null ? code : drawPassphrase();
}
