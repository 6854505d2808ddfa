/**
 * Step 2 for a home with an invitation. The code can be typed, pasted from a QR scan or loaded from a file.
 */

import type { ComponentChildren } from "preact";
import { encryptForGateway } from "../gateway.ts";
import { t } from "../messages.ts";
import { button, field, fileField, form } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, submit } from "../stepParts.tsx";
import { change, perform, type, type Ui, updateDraft } from "../ui.ts";
import { changeHousehold } from "./meters.tsx";

const ACTION = "street/join";
/** The maximum length that the gateway reads. */
const MAX_CHARACTERS = 1_000;
const USUAL_PORT = "4001";

/** Renders the form. `terms` are the street's terms for load profiles, once an attempt has fetched them. */
export function joinByInvitation(ui: Ui, terms: ComponentChildren): ComponentChildren {
  const back = backButton(() => updateDraft({ street: null }));
  return invitationForm(ui, heading(2, t.invited.title), [terms, renameButton(ui)], back);
}

/** Renders the form for a home whose first admission has not taken effect. */
export function joinAgain(ui: Ui): ComponentChildren {
  return <section>{invitationForm(ui, <h2>{t.admission.again}</h2>, null, null)}</section>;
}

function invitationForm(
  ui: Ui,
  title: ComponentChildren,
  remedies: ComponentChildren,
  back: ComponentChildren,
): ComponentChildren {
  const { invitation = "" } = ui.typed;
  const join = async () => {
    const code = await encryptForGateway(invitation.replace(/[^0-9a-z]/gi, ""), ui.state?.wordKey ?? "");
    if (await perform(ACTION, { code, addresses: addressesOf(ui) })) change({ typed: {} });
  };
  const read = async (file: File | null) =>
    type("invitation", (await file?.slice(0, MAX_CHARACTERS).text())?.trim() ?? "");
  return form(
    () => void join(),
    title,
    field({
      id: "invitation",
      label: t.invited.code,
      value: invitation,
      hint: t.invited.codeHint,
      maxlength: MAX_CHARACTERS,
      onInput: (text) => type("invitation", text),
    }),
    fileField("invitation-file", t.invited.file, (file) => void read(file)),
    <details>
      <summary>{t.invited.moved}</summary>
      {addressField(ui, t.invited.address, "")}
    </details>,
    faultOf(ui, ACTION),
    remedies,
    <p class="buttons">
      {submit(ui, t.invited.join, ACTION)}
      {back}
    </p>,
  );
}

/** Offers to take the member name that a refused invitation was made for. The display name stays. */
function renameButton(ui: Ui): ComponentChildren {
  const refusal = ui.fault?.refusal;
  if (refusal?.code !== "INVITATION_OTHER_HOME") return null;
  const shortName = String(refusal.detail.fact);
  return (
    <p class="buttons">{button(t.invited.rename(shortName), () => changeHousehold(ui, { shortName }))}</p>
  );
}

/**
 * Renders the optional field for the inviting home's public address, which overrides the detected address.
 */
export function addressField(ui: Ui, label: string, hint: string): ComponentChildren {
  const value = ui.typed.outside ?? "";
  return field({
    id: "outside",
    label,
    value,
    hint,
    maxlength: 120,
    onInput: (text) => type("outside", text),
  });
}

/**
 * Converts `host` or `host:port` to a multiaddress. Any other input is passed on unchanged for the gateway to
 * validate.
 */
export function addressesOf(ui: Ui): readonly string[] {
  const typed = ui.typed.outside?.trim() ?? "";
  const [, host, port = USUAL_PORT] = /^([\w.-]+)(?::(\d+))?$/.exec(typed) ?? [];
  if (host === undefined) return typed === "" ? [] : [typed];
  return [`/${/^[\d.]+$/.test(host) ? "ip4" : "dns4"}/${host}/tcp/${port}`];
}
