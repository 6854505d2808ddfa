/**
 * The form that invites a home on another network. The invitation is shown as text, as a QR code and as a
 * file.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { labelOf } from "../../core/membership/label.ts";
import { t } from "../messages.ts";
import { throwUnreachable } from "../refusals.ts";
import { type Binding, Field } from "../shared/fields.tsx";
import { Button, Form, FormFault, Submit } from "../shared/form.tsx";
import { language } from "../shared/locale.ts";
import { type AddingProps, AdminKeyFields, adminKeyOf } from "./adminKeyFields.tsx";
import { addressesOf, MAX_ADDRESS } from "./joinByInvitation.tsx";
import type { ShownInvitation } from "./openInvitation.ts";
import { perform } from "./setupState.ts";
import { Heading } from "./stepParts.tsx";

type Props = AddingProps & {
  readonly address: Binding;
  readonly isOpen: boolean;
  onCreated(invitation: ShownInvitation | null): void;
};

export function Invite({ adminKey, action, address, isOpen, onCreated }: Props): VNode {
  const [typed, setTyped] = useState("");
  const name = labelOf(typed);
  const create = async () => {
    const key = await adminKeyOf(adminKey.value);
    if (key === null || name === "") return { text: t.invite.missing };
    const { phoneKey, openInvitation } = await import("./openInvitation.ts").catch(throwUnreachable);
    const body = { name, ...key, phoneKey, addresses: addressesOf(address.value) };
    return perform(
      "street/invite",
      body,
      ({ invitation }) => invitation && onCreated(openInvitation(invitation)),
    );
  };
  const hint = name === "" ? t.invite.nameHint : t.invite.nameSeen(name);
  return (
    <details open={isOpen}>
      <summary>{t.invite.title}</summary>
      <p class="quiet">{t.settled.admitText}</p>
      <Form action={action} onSubmit={create}>
        <Field id="invite-name" label={t.invite.name} hint={hint} value={typed} onChange={setTyped} />
        <AdminKeyFields adminKey={adminKey} fileId="invite-key" id="invite-passphrase" />
        <Field {...address} label={t.invite.address} hint={t.invite.addressHint} maxlength={MAX_ADDRESS} />
        <FormFault />
        <Submit>{t.invite.make}</Submit>
      </Form>
    </details>
  );
}

/** A new invitation is shown only once, and only on the device that requested it. */
export function Invitation(props: ShownInvitation & { onClose(): void }): VNode {
  const { name, validUntil, code, picture, file, onClose } = props;
  const until = new Date(validUntil).toLocaleString(language, { dateStyle: "long", timeStyle: "short" });
  return (
    <>
      <Heading step={3} title={t.invite.made(name)} lead={t.invite.madeText(until)} />
      <img src={picture} alt={t.invite.picture} width={240} height={240} />
      <p class="invitation">{code}</p>
      <p class="quiet">{t.invite.care}</p>
      <p class="buttons">
        <a class="button main" href={file} download={`${name}-invitation.txt`}>
          {t.key.save}
        </a>
        <Button onClick={onClose}>{t.invite.done}</Button>
      </p>
    </>
  );
}
