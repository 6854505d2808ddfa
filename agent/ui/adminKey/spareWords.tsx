/** Shows the words of a new spare key on a page of their own, and reads the words of an existing one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { toHex } from "../../core/bytes.ts";
import { Title } from "../pageParts.tsx";
import { throwUnreachable } from "../refusals.ts";
import type { Action, Fault } from "../shared/action.ts";
import { type Binding, Field, TextArea, useFields } from "../shared/fields.tsx";
import { Button, type Children, Form, FormEnd } from "../shared/form.tsx";
import { dateText } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { de, en } from "./spareTexts.ts";

/** The words exist only in this tab. The gateway gets the public key, in hexadecimal. */
export type NewSpareKey = { readonly words: readonly string[]; readonly publicKey: string };

type KeepProps = Children & {
  readonly street: string;
  readonly spare: NewSpareKey;
  readonly submitText: string;
  readonly action?: Action;
  /** Is called once the user has shown that they have the words. */
  onKept(): Promise<Fault | null>;
  onCancel(): void;
};

export const spareTexts = translated({ en, de });
const t = spareTexts;
const dayText = dateText({ dateStyle: "long" });
/** The word list and the curve are large, and few visits need them. */
const loadKeyCode = () => import("./spareKeyCode.ts").catch(throwUnreachable);

export async function drawSpareKey(): Promise<NewSpareKey> {
  const { SPARE_ENTROPY_BYTES, publicKeyOf, spareSecretsOf, spareWordsOf } = await loadKeyCode();
  const words = spareWordsOf(crypto.getRandomValues(new Uint8Array(SPARE_ENTROPY_BYTES)));
  return { words, publicKey: toHex(publicKeyOf(spareSecretsOf(words).ledger)) };
}

/** Returns the digits by which a person tells keys apart. The first two of a public key are nearly constant. */
export function numberOf(publicKey: string): string {
  return publicKey.slice(2, 10);
}

/** Shows the words, and then asks for two of them. `children` are further fields of that form. */
export function KeepWords(props: KeepProps): VNode {
  const [isShown, setShown] = useState(true);
  if (!isShown) return <CheckWords {...props} onBack={() => setShown(true)} />;

  const { street, spare } = props;
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      <article class="sheet" aria-label={t.sheet}>
        <p class="quiet">{`${t.sheet} · ${t.number(numberOf(spare.publicKey))} · ${dayText(Date.now())}`}</p>
        <h2 class="home" dir="auto">
          {street}
        </h2>
        <ol class="words" translate={false}>
          {spare.words.map((word) => (
            <li>
              <code lang="en">{word}</code>
            </li>
          ))}
        </ol>
        <p>{t.keep}</p>
        <p>{t.use}</p>
      </article>
      <p class="buttons">
        <Button onClick={() => print()}>{t.print}</Button>
        <Button kind="main" onClick={() => setShown(false)}>
          {t.kept}
        </Button>
        <Button onClick={props.onCancel}>{t.cancel}</Button>
      </p>
    </>
  );
}

export function WordsField(binding: Binding): VNode {
  return <TextArea {...binding} label={t.words} hint={t.wordsHint} />;
}

/** Returns the words of a {@link WordsField} with single spaces, or says what is wrong with them. */
export async function typedWords({ id: field, value }: Binding): Promise<string | Fault> {
  const read = (await loadKeyCode()).readSpareWords(value);
  switch (read.kind) {
    case "words":
      return read.words.join(" ");
    case "count":
      return { field, text: t.count(read.count) };
    case "unknown-word":
      return { field, text: t.unknown(read.position) };
    case "checksum":
      return { field, text: t.checksum };
    default:
      return read satisfies never;
  }
}

function CheckWords(props: KeepProps & { onBack(): void }): VNode {
  const { words } = props.spare;
  const [asked] = useState(() =>
    [0, 1].map((half) => Math.floor(((half + Math.random()) * words.length) / 2)),
  );
  const { values, bind } = useFields(Object.fromEntries(asked.map((at) => [`word-${at + 1}`, ""])));
  const check = () => {
    const wrong = asked.find((at) => values[`word-${at + 1}`]?.trim().toLowerCase() !== words[at]);
    return wrong === undefined ? props.onKept() : { field: `word-${wrong + 1}`, text: t.differs };
  };
  return (
    <Form action={props.action} onSubmit={check}>
      <Title text={t.checkTitle} />
      <p class="lead">{t.checkLead}</p>
      {asked.map((at) => (
        <Field {...bind(`word-${at + 1}`)} label={t.word(at + 1)} />
      ))}
      {props.children}
      <FormEnd submitText={props.submitText}>
        <Button onClick={props.onBack}>{t.again}</Button>
      </FormEnd>
    </Form>
  );
}
