/** The form that shows a change for review, and signs it with the admin key. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { boundPassphrase } from "../../api/boundPassphrase.ts";
import { owner } from "../frame/session.ts";
import { t } from "../messages.ts";
import { encryptForCurrentKey } from "../ownerPage.tsx";
import { useFaultFocus } from "../prices/priceFields.tsx";
import type { GatewayFault } from "../refusals.ts";
import type { Action } from "../shared/action.ts";
import { Checkbox, useFields } from "../shared/fields.tsx";
import { Button, type Children, Form, FormEnd } from "../shared/form.tsx";
import { spareTexts, typedWords, WordsField } from "./spareWords.tsx";
import { type Signer, useAdminKey } from "./useAdminKey.tsx";

type Props = Children & {
  readonly action: Action;
  /** The hash of what is shown. The gateway can use the passphrase for nothing else. */
  readonly hash: string;
  readonly signer?: Signer;
  /** True if the spare key's words may sign instead. */
  readonly acceptsWords?: boolean;
  onSign(key: {
    hash: string;
    sealedKey?: string;
    isWords?: true;
    passphrase: string;
  }): Promise<GatewayFault | null>;
  onBack(): void;
};

export function SigningForm(props: Props): VNode {
  const { action, hash, signer = "key-file", acceptsWords, onSign, onBack, children } = props;
  const key = useAdminKey("passphrase", signer);
  const [isWords, setIsWords] = useState(false);
  const { bind } = useFields({ words: "" });
  const keyText = owner.value.isSite ? t.change.siteKey : t.change.keyText;
  const bound = (secret: string) => encryptForCurrentKey(boundPassphrase(hash, secret));
  const signWithKey = () =>
    key.sign(async ({ passphrase, ...file }) =>
      onSign({ hash, passphrase: await bound(passphrase.text), ...file }),
    );
  const signWithWords = async () => {
    const words = await typedWords(bind("words"));
    return typeof words === "string"
      ? onSign({ hash, isWords: true, passphrase: await bound(words) })
      : words;
  };
  useFaultFocus(action);
  return (
    <Form action={action} onSubmit={isWords ? signWithWords : signWithKey}>
      {children}
      <section>
        <h2>{t.change.signTitle}</h2>
        {signer === "key-file" && !key.isHeld && !isWords && <p class="quiet">{keyText}</p>}
      </section>
      {isWords ? <WordsField {...bind("words")} /> : key.fields}
      {acceptsWords && <Checkbox label={spareTexts.signs} isChecked={isWords} onChange={setIsWords} />}
      <FormEnd submitText={t.change.sign}>
        <Button onClick={() => action.run(onBack)}>{t.back}</Button>
      </FormEnd>
    </Form>
  );
}
