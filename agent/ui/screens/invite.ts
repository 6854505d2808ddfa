/**
 * The form that invites a home on another network. The invitation is shown as text, as a QR code and as a
 * file.
 */

import { labelOf } from "../../core/membership/label.ts";
import { t } from "../messages.ts";
import type { ShownInvitation } from "../openInvitation.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, field, form, quiet } from "../shared/formControls.ts";
import { language } from "../shared/locale.ts";
import { faultOf, heading, submit } from "../stepParts.ts";
import { change, perform, type, type Ui } from "../ui.ts";
import { adminKeyFields, adminKeyOf } from "./adminKeyFields.ts";
import { addressesOf, addressField } from "./joinByInvitation.ts";

const ACTION = "street/invite";

/** Renders the form. It starts open if inviting is the next thing to do. */
export function invite(ui: Ui, isNext: boolean): Child {
  const name = labelOf(ui.typed.inviteName ?? "");
  return h(
    "details",
    { key: "invite", open: isNext },
    h("summary", {}, t.invite.title),
    quiet(t.settled.admitText),
    form(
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
    ),
  );
}

/** Renders a new invitation. It is shown only once, and only on the device that requested it. */
export function invitation({ name, validUntil, code, picture, file }: ShownInvitation): Child {
  const until = new Date(validUntil).toLocaleString(language, { dateStyle: "long", timeStyle: "short" });
  return [
    heading(3, t.invite.made(name)),
    h("p", { class: "lead" }, t.invite.madeText(until)),
    h("img", { src: picture, alt: t.invite.picture, width: 240, height: 240 }),
    h("p", { class: "invitation" }, code),
    quiet(t.invite.care),
    h(
      "p",
      { class: "buttons" },
      h("a", { class: "button main", href: file, download: `${name}-invitation.txt` }, t.key.save),
      button(t.invite.done, () => change({ invitation: null })),
    ),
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
