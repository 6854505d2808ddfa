/** The form that invites a home, and the invitation that it creates. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { labelOf } from "../../core/membership/label.ts";
import type { PageState } from "../../web/pageState.ts";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import { t } from "../messages.ts";
import { type GatewayFault, throwUnreachable } from "../refusals.ts";
import type { Action } from "../shared/action.ts";
import { type Binding, Field } from "../shared/fields.tsx";
import { Button, Form, FormFault, LinkButton, Submit } from "../shared/form.tsx";
import { locale } from "../shared/locale.ts";
import { addressesOf, MAX_ADDRESS } from "../wizard/joinByInvitation.tsx";
import type { ShownInvitation } from "../wizard/openInvitation.ts";

export type InviteProps = {
  readonly action: Action;
  readonly address: Binding;
  readonly initialName?: string;
  /** Posts the request, and passes the answer to `onDone` if it succeeds. */
  send(
    body: object,
    typedName: string,
    onDone: (answer: Pick<PageState, "invitation">) => void,
  ): Promise<GatewayFault | null>;
  onCreated(invitation: ShownInvitation | null): void;
};

export function InviteForm({ action, address, initialName = "", send, onCreated }: InviteProps): VNode {
  const adminKey = useAdminKey("invite-passphrase");
  const [typed, setTyped] = useState(initialName);
  const name = labelOf(typed);
  const create = async (key: KeyFields) => {
    if (name === "") return { text: t.invite.missing };
    const { phoneKey, openInvitation } = await import("../wizard/openInvitation.ts").catch(throwUnreachable);
    const body = { name, ...key, phoneKey, addresses: addressesOf(address.value) };
    return send(body, typed, ({ invitation }) => invitation && onCreated(openInvitation(invitation)));
  };
  const hint = name === "" ? t.invite.nameHint : t.invite.nameSeen(name);
  return (
    <Form action={action} onSubmit={() => adminKey.sign(create)}>
      <p class="quiet">{t.settled.admitText}</p>
      <Field id="invite-name" label={t.invite.name} hint={hint} value={typed} onChange={setTyped} />
      {adminKey.fields}
      <Field {...address} label={t.invite.address} hint={t.invite.addressHint} maxlength={MAX_ADDRESS} />
      <FormFault />
      <Submit>{t.invite.make}</Submit>
    </Form>
  );
}

/** Shows a new invitation as a QR code, as text and as a file. Only the device that requested it can show it. */
export function InvitationCode(props: ShownInvitation & { onClose(): void }): VNode {
  const { name, code, picture, file, onClose } = props;
  return (
    <>
      <img src={picture} alt={t.invite.picture} width={240} height={240} />
      <p class="invitation">{code}</p>
      <p class="quiet">{t.invite.care}</p>
      <p class="buttons">
        <LinkButton kind="main" href={file} download={`${name}-invitation.txt`} text={t.key.save} />
        <Button onClick={onClose}>{t.invite.done}</Button>
      </p>
    </>
  );
}

export function validityText({ validUntil }: ShownInvitation): string {
  return t.invite.madeText(
    new Date(validUntil).toLocaleString(locale, { dateStyle: "long", timeStyle: "short" }),
  );
}
