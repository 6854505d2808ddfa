/** The form that shows a change for review, and signs it with the admin key. */

import type { VNode } from "preact";
import { boundPassphrase } from "../../api/boundPassphrase.ts";
import { owner } from "../frame/session.ts";
import { t } from "../messages.ts";
import { encryptForCurrentKey } from "../ownerPage.tsx";
import { useFaultFocus } from "../prices/priceFields.tsx";
import type { GatewayFault } from "../refusals.ts";
import type { Action } from "../shared/action.ts";
import { Button, type Children, Form, FormEnd } from "../shared/form.tsx";
import { type Signer, useAdminKey } from "./useAdminKey.tsx";

type Props = Children & {
  readonly action: Action;
  /** The hash of what is shown. The gateway can use the passphrase for nothing else. */
  readonly hash: string;
  readonly signer?: Signer;
  onSign(key: { hash: string; sealedKey?: string; passphrase: string }): Promise<GatewayFault | null>;
  onBack(): void;
};

export function SigningForm({ action, hash, signer = "key-file", onSign, onBack, children }: Props): VNode {
  const key = useAdminKey("passphrase", signer);
  const keyText = owner.value.isSite ? t.change.siteKey : t.change.keyText;
  const sign = () =>
    key.sign(async ({ passphrase, ...file }) =>
      onSign({
        hash,
        passphrase: await encryptForCurrentKey(boundPassphrase(hash, passphrase.text)),
        ...file,
      }),
    );
  useFaultFocus(action);
  return (
    <Form action={action} onSubmit={sign}>
      {children}
      <section>
        <h2>{t.change.signTitle}</h2>
        {signer === "key-file" && !key.isHeld && <p class="quiet">{keyText}</p>}
      </section>
      {key.fields}
      <FormEnd submitText={t.change.sign}>
        <Button onClick={() => action.run(onBack)}>{t.back}</Button>
      </FormEnd>
    </Form>
  );
}
