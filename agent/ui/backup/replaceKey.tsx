/** Replaces a lost admin key. The user enters the spare key, saves the new key file and keeps the new words. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import type { KeysView, NewAdminKey } from "../../web/recovery/recoveryViews.ts";
import { forgetSecrets } from "../adminKey/heldKey.ts";
import { keyFileText } from "../adminKey/keyFile.ts";
import {
  drawSpareKey,
  KeepWords,
  type NewSpareKey,
  numberOf,
  typedWords,
  WordsField,
} from "../adminKey/spareWords.tsx";
import { typedKey } from "../adminKey/useAdminKey.tsx";
import { act, Secret } from "../gateway.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import type { Fault } from "../shared/action.ts";
import { Checkbox, Field, FileField, useFields } from "../shared/fields.tsx";
import { Button, Form, FormEnd, LinkRow } from "../shared/form.tsx";
import { inOwnWords, recoveryFault, texts } from "./messages.ts";

/** `spare` has the words, or the passphrase of `spareFile`. */
type GivenSpare = { readonly spareFile?: string | undefined; readonly spare: Secret };
export type Replacement = NewAdminKey & { readonly proof: GivenSpare & { readonly passphrase: Secret } };
type FinishProps = PageData<KeysView> & { readonly replacement: Replacement; onEnd(): void };

const t = texts.keys;

export function StartReplacement(props: {
  readonly street: string;
  onCreated(one: Replacement): void;
}): VNode {
  const spare = useGivenSpare();
  const { values, bind } = useFields({ first: "", second: "" });
  const create = async () => {
    const given = await spare.read();
    if ("text" in given) return given;
    if (passphraseWeakness(values.first, props.street) !== null) return { field: "first", text: t.weak };
    if (values.first !== values.second) return { field: "second", text: t.differ };

    const proof = { ...given, passphrase: new Secret(values.first) };
    const answer = await act<NewAdminKey>("recovery/keys/create", proof);
    if (answer.kind === "done") props.onCreated({ ...answer.value, proof });
    return recoveryFault(answer);
  };
  return (
    <details>
      <summary>{t.lost}</summary>
      <Form onSubmit={create}>
        <p class="quiet">{t.lostText}</p>
        {spare.fields}
        <Field {...bind("first")} type="password" autocomplete="new-password" label={t.first} />
        <Field {...bind("second")} type="password" autocomplete="new-password" label={t.second} />
        <FormEnd kind="plain" submitText={t.createAdmin} />
      </Form>
    </details>
  );
}

/** Nothing is signed until the user has both the new key file and the new words. */
export function FinishReplacement(props: FinishProps): VNode {
  const { value, send, replacement, onEnd } = props;
  const [next, setNext] = useState<NewSpareKey | null>(null);
  if (next === null) return <SaveAdminKey {...props} onSaved={async () => setNext(await drawSpareKey())} />;

  const replace = async () => {
    // The key that this tab may hold is about to stop working.
    forgetSecrets();
    const body = { sealedKey: replacement.file, spareKey: next.publicKey, ...replacement.proof };
    const { fault } = await send("recovery/keys/take-over", body);
    if (fault === null) onEnd();
    return inOwnWords(fault);
  };
  return (
    <KeepWords street={value.street} spare={next} submitText={t.takeOver} onKept={replace} onCancel={onEnd} />
  );
}

function SaveAdminKey({
  value,
  replacement,
  onSaved,
  onEnd,
}: FinishProps & { onSaved(): Promise<void> }): VNode {
  const { file, publicKey } = replacement;
  const [saved, setSaved] = useState<File | null>(null);
  const check = async () =>
    saved !== null && (await keyFileText(saved)) === file ? void (await onSaved()) : { text: t.savedMissing };
  const name = `${value.street}-key-${numberOf(publicKey)}.edso`;
  return (
    <Form onSubmit={check}>
      <Title text={t.saveTitle} />
      <LinkRow href={`data:application/octet-stream;base64,${file}`} download={name} text={t.download} />
      <FileField id="saved-key" label={t.saved} onChange={setSaved} />
      <FormEnd submitText={t.next}>
        <Button onClick={onEnd}>{t.cancel}</Button>
      </FormEnd>
    </Form>
  );
}

function useGivenSpare(): { readonly fields: VNode; read(): Promise<GivenSpare | Fault> } {
  const [isFile, setIsFile] = useState(false);
  const [file, setFile] = useState<File | null>(null);
  const { values, bind } = useFields({ words: "", "spare-passphrase": "" });
  const read = async () => {
    if (isFile) {
      const key = await typedKey({ file, secret: values["spare-passphrase"] }, "key-file");
      return "text" in key ? key : { spareFile: key.sealedKey, spare: key.passphrase };
    }
    const words = await typedWords(bind("words"));
    return typeof words === "string" ? { spare: new Secret(words) } : words;
  };
  const fields = (
    <>
      {!isFile && <WordsField {...bind("words")} />}
      <Checkbox label={t.isFile} isChecked={isFile} onChange={setIsFile} />
      {isFile && <FileField id="spare-file" label={t.file} onChange={setFile} />}
      {isFile && <Field {...bind("spare-passphrase")} type="password" label={t.passphrase} />}
    </>
  );
  return { fields, read };
}
