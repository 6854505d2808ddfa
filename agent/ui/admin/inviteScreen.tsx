/** The screen on which the administrator invites a home. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { displayNameOf, shownName } from "../../core/membership/displayName.ts";
import { labelOf } from "../../core/membership/label.ts";
import type { HomesView } from "../../web/admin/adminViews.ts";
import { act } from "../gateway.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { faultOf } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { useFields } from "../shared/fields.tsx";
import { Button } from "../shared/form.tsx";
import type { ShownInvitation } from "../wizard/openInvitation.ts";
import { InvitationCode, InviteForm, type InviteProps, validityText } from "./inviteForm.tsx";
import { explained } from "./messages.ts";

/** `name` is that of a home which is invited again, and `back` is the screen to return to. */
type Props = PageData<HomesView> & Readonly<Record<"name" | "back", string>>;

export function InviteScreen({ value: { displayNames }, name, back }: Props): VNode {
  const form = {
    action: useAction(),
    address: useFields({ outside: "" }).bind("outside"),
  };
  const [invitation, show] = useState<ShownInvitation | null>(null);
  if (invitation !== null)
    return (
      <>
        <Title text={t.invite.made(shownName(invitation.name, displayNames))} />
        <p class="lead">{validityText(invitation)}</p>
        <InvitationCode {...invitation} onClose={() => location.assign(back)} />
        {name === "" && (
          <Button kind="link" onClick={() => show(null)}>
            {t.invite.another}
          </Button>
        )}
      </>
    );
  const send: InviteProps["send"] = async (body, typed, onDone) => {
    const displayName = displayNameOf(typed) ?? "";
    const answer = await act("admin/invite", { displayName, ...body });
    if (answer.kind === "done") onDone(answer.value);
    return explained(faultOf(answer));
  };
  const known = shownName(name, displayNames);
  return (
    <>
      <Title text={t.invite.title} />
      <InviteForm
        {...form}
        initialName={labelOf(known) === name ? known : name}
        send={send}
        onCreated={show}
      />
    </>
  );
}
