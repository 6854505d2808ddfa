/** The administrator's screen that invites a new gateway for a home whose gateway is lost and has no backup. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { GatewayReview } from "../../app/meters/replaceGateway.ts";
import { labelOf } from "../../core/membership/label.ts";
import type { SealedInvitation } from "../../web/pageState.ts";
import { InvitationCode } from "../admin/inviteForm.tsx";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import { admissionText, momentText } from "../admissionText.ts";
import { type Answer, act, askHousehold } from "../gateway.ts";
import { t } from "../messages.ts";
import { Success, Title } from "../pageParts.tsx";
import { SummaryList } from "../prices/priceSummary.tsx";
import { faultOf, throwUnreachable } from "../refusals.ts";
import type { Fault } from "../shared/action.ts";
import { Checkbox, Field } from "../shared/fields.tsx";
import { FaultText, Form, FormFault, LinkButton, Notice, Submit } from "../shared/form.tsx";
import { usePolling } from "../shared/polling.ts";
import { addressesOf, MAX_ADDRESS } from "../wizard/joinByInvitation.tsx";
import type { ShownInvitation } from "../wizard/openInvitation.ts";
import { METERS_API } from "./meterList.tsx";
import { explained, roleText, texts } from "./meterTexts.ts";

type Props = { readonly review: GatewayReview };

const POLL_MS = 2_000;
const own = texts.gateway;

export function ReplaceGateway({ name }: { readonly name: string }): VNode {
  const [answer, setAnswer] = useState<Answer<GatewayReview> | null>(null);
  const [invitation, setInvitation] = useState<ShownInvitation | null>(null);
  const reload = async () => {
    const next = await askHousehold<GatewayReview>(`${METERS_API}/gateway/${encodeURIComponent(name)}`);
    // The invitation is shown only once, so a failed request must not take it off the screen.
    setAnswer((before) => (next.kind !== "done" && before?.kind === "done" ? before : next));
  };
  usePolling(reload, POLL_MS);
  if (answer?.kind !== "done")
    return (
      <>
        <Title text={own.title("")} />
        {answer && <FaultText>{explained(faultOf(answer))?.text}</FaultText>}
      </>
    );
  const review = answer.value;
  const { state } = review.joining ?? {};
  const isUsed = state === "accepted" || state === "voting" || (state === "active" && invitation !== null);
  return (
    <>
      <Title text={own.title(review.shown)} />
      {invitation === null && !isUsed && <p class="lead">{own.lead}</p>}
      <div role="status">
        <Progress review={review} isFollowed={invitation !== null} />
        {review.quorum !== "present" && <Notice {...own.quorum[review.quorum]} />}
      </div>
      {!isUsed && invitation !== null && <NextSteps review={review} invitation={invitation} />}
      {!isUsed && invitation === null && review.quorum !== "lost" && (
        <Invite review={review} onCreated={setInvitation} />
      )}
      <LinkButton kind="link" href="#/admin" text={own.back} />
    </>
  );
}

/** A home that joined recently is listed as active, which says nothing about a replacement. */
function Progress({
  review: { joining },
  isFollowed,
}: Props & { readonly isFollowed: boolean }): VNode | null {
  if (joining === null) return null;
  const { state, at, code } = joining;
  if (state === "active") return isFollowed ? <Success>{own.active}</Success> : null;
  if (state === "invited") return <p class="quiet">{own.invited(momentText(at ?? ""))}</p>;
  const { title, reason } = admissionText(t.admission, { state, at, code });
  return <Notice title={title} text={reason} />;
}

function Invite({
  review,
  onCreated,
}: Props & { onCreated(invitation: ShownInvitation | null): void }): VNode {
  const adminKey = useAdminKey();
  const [isOff, setOff] = useState(false);
  const [isLocal, setLocal] = useState(false);
  const [address, setAddress] = useState("");
  const { name, member, isOnline, unsettledSince, needsVote } = review;
  const create = async (key: KeyFields): Promise<Fault | null> => {
    if (!isOff) return { text: own.offMissing };
    const { phoneKey, openInvitation } = await import("../wizard/openInvitation.ts").catch(throwUnreachable);
    const body = { name, member, isLocal, phoneKey, addresses: addressesOf(address), ...key };
    const answer = await act<SealedInvitation>("meters/gateway", body);
    if (answer.kind === "done") onCreated(openInvitation(answer.value));
    return explained(faultOf(answer));
  };
  return (
    <Form onSubmit={() => adminKey.sign(create)}>
      {isOnline && <Notice {...own.online} />}
      <section>
        <p>{own.keeps}</p>
        <p>{own.statements}</p>
        {unsettledSince !== null && <p>{own.gap(momentText(unsettledSince))}</p>}
        {review.isTreasurer && <p>{own.treasurer}</p>}
        {needsVote && <p>{own.vote}</p>}
      </section>
      <Checkbox label={own.off} isChecked={isOff} onChange={setOff} />
      <Checkbox label={own.local} isChecked={isLocal} onChange={setLocal} />
      {!isLocal && (
        <Field
          id="address"
          label={t.invite.address}
          hint={t.invite.addressHint}
          maxlength={MAX_ADDRESS}
          value={address}
          onChange={setAddress}
        />
      )}
      {adminKey.fields}
      <FormFault />
      <Submit>{t.invite.make}</Submit>
    </Form>
  );
}

function NextSteps({
  review: { name, shown, meters },
  invitation,
}: Props & { readonly invitation: ShownInvitation }): VNode {
  return (
    <>
      <p>{own.next(labelOf(shown) === name ? shown : name)}</p>
      <SummaryList rows={meters.map((meter) => [roleText(meter), [meter.serial]])} />
      <InvitationCode {...invitation} onClose={() => location.assign("#/admin")} />
    </>
  );
}
