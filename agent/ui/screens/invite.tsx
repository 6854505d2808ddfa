/**
 * The form that invites a home on another network. The invitation is shown as text, as a QR code and as a
 * file.
 */

import type { ComponentChildren } from "preact";
import { labelOf } from "../../core/membership/label.ts";
import { t } from "../messages.ts";
import type { ShownInvitation } from "../openInvitation.ts";
import { button, field, form, quiet } from "../shared/formControls.tsx";
import { language } from "../shared/locale.ts";
import { faultOf, heading, submit } from "../stepParts.tsx";
import { change, perform, type, type Ui } from "../ui.ts";
import { adminKeyFields, adminKeyOf } from "./adminKeyFields.tsx";
import { addressesOf, addressField } from "./joinByInvitation.tsx";

const ACTION = "street/invite";

/** Renders the form. It starts open if inviting is the next thing to do. */
export function invite(ui: Ui, isNext: boolean): ComponentChildren {
  const name = labelOf(ui.typed.inviteName ?? "");
  return (
    <details key="invite" open={isNext}>
      <summary>{t.invite.title}</summary>
      {quiet(t.settled.admitText)}
      {form(
        () => void make(ui),
        field({
          id: "invite-name",
          label: t.invite.name,
          value: ui.typed.inviteName ?? "",
          hint: name === "" ? t.invite.nameHint : t.invite.nameSeen(name),
          onInput: (text) => type("inviteName", text),
        }),
        adminKeyFields(ui, { file: "invite-key", passphrase: "invite-passphrase" }),
        addressField(ui, t.invite.address, t.invite.addressHint),
        faultOf(ui, ACTION),
        submit(ui, t.invite.make, ACTION),
      )}
    </details>
  );
}

/** Renders a new invitation. It is shown only once, and only on the device that requested it. */
export function invitation({ name, validUntil, code, picture, file }: ShownInvitation): ComponentChildren {
  const until = new Date(validUntil).toLocaleString(language, { dateStyle: "long", timeStyle: "short" });
  return [
    heading(3, t.invite.made(name)),
    <p class="lead">{t.invite.madeText(until)}</p>,
    <img src={picture} alt={t.invite.picture} width={240} height={240} />,
    <p class="invitation">{code}</p>,
    quiet(t.invite.care),
    <p class="buttons">
      <a class="button main" href={file} download={`${name}-invitation.txt`}>
        {t.key.save}
      </a>
      {button(t.invite.done, () => change({ invitation: null }))}
    </p>,
  ];
}

async function make(ui: Ui): Promise<void> {
  const name = labelOf(ui.typed.inviteName ?? "");
  const key = await adminKeyOf(ui);
  if (key === null || name === "") return change({ fault: { action: ACTION, text: t.invite.missing } });
  const { phoneKey, openInvitation } = await import("../openInvitation.ts");
  await perform(ACTION, { name, ...key, phoneKey, addresses: addressesOf(ui) }, ACTION, (state) => {
    if (state.invitation !== undefined)
      change({ invitation: openInvitation(state.invitation), typed: { ...ui.typed, inviteName: "" } });
  });
}
