/**
 * Step 2 for a home with an invitation. The code can be typed, pasted from a QR scan or loaded from a file.
 */

import type { VNode } from "preact";
import { AUTOMATIC_ROUTE, readInvitation } from "../../core/membership/invitationCode.ts";
import { suggestedHome } from "../../core/membership/label.ts";
import { typedAddress } from "../../core/membership/publicAddress.ts";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import type { GatewayFault } from "../refusals.ts";
import { type Fault, useAction } from "../shared/action.ts";
import { Field, type Fields, FileField, useFields } from "../shared/fields.tsx";
import { Button, Form, FormEnd, FormFault, Submit } from "../shared/form.tsx";
import { draft, updateDraft } from "./draft.ts";
import { changeHousehold, Meters } from "./meters.tsx";
import { OfferedTerms } from "./recordTerms.tsx";
import { type Place, perform, type StepProps } from "./setupState.ts";
import { AutomaticConsent, BackButton, Heading } from "./stepParts.tsx";
import { WhoReads } from "./whoReads.tsx";

type Input = Fields<keyof typeof EMPTY>;

/** The maximum length that the gateway reads. */
const MAX_CHARACTERS = 1_000;
export const MAX_ADDRESS = 120;
const EMPTY = { invitation: "", outside: "" };

/** If the invitation is for another member name, the home can take that name without entering the code again. */
export function JoinByInvitation({ state, place }: StepProps & { readonly place: Place<"waiting"> }): VNode {
  const input = useFields(EMPTY);
  const action = useAction();
  if (draft.value.isChanging) return <Meters state={state} />;
  const fault: GatewayFault | null = action.fault;
  const shortName = fault?.refusal?.code === "INVITATION_OTHER_HOME" ? `${fault.refusal.detail.fact}` : null;
  const rename = () => action.run(() => takeName(state, shortName ?? "", input));
  return (
    <Form action={action} onSubmit={() => join(input)}>
      <Heading step={2} title={t.invited.title} />
      <InvitationFields input={input} />
      <FormFault />
      {place.offered && <OfferedTerms {...place.offered} next={t.records.acceptedJoin} />}
      {shortName !== null && (
        <p class="buttons">
          <Button onClick={rename}>{t.invited.rename(shortName)}</Button>
        </p>
      )}
      <WhoReads />
      <p class="buttons">
        <Submit>{t.invited.join}</Submit>
        <BackButton onClick={() => updateDraft({ street: null })} />
      </p>
    </Form>
  );
}

/** The form for a home whose first admission has not taken effect. */
export function JoinAgain(): VNode {
  const input = useFields(EMPTY);
  return (
    <section>
      <Form onSubmit={() => join(input)}>
        <h2>{t.admission.again}</h2>
        <InvitationFields input={input} />
        <FormEnd submitText={t.invited.join} />
      </Form>
    </section>
  );
}

/** Converts `host` or `host:port` to a multiaddress. Other input is passed on for the gateway to validate. */
export function addressesOf(text: string): readonly string[] {
  return text.trim() === "" ? [] : [typedAddress(text)];
}

function InvitationFields({ input }: { readonly input: Input }): VNode {
  const code = input.bind("invitation");
  const read = async (file: File | null) =>
    code.onChange((await file?.slice(0, MAX_CHARACTERS).text())?.trim() ?? "");
  return (
    <>
      <Field {...code} label={t.invited.code} hint={t.invited.codeHint} maxlength={MAX_CHARACTERS} />
      <FileField id="invitation-file" label={t.invited.file} onChange={read} />
      {isAutomaticCode(code.value) && <AutomaticConsent />}
      <details>
        <summary>{t.invited.moved}</summary>
        <Field {...input.bind("outside")} label={t.invited.address} maxlength={MAX_ADDRESS} />
      </details>
    </>
  );
}

/** Joins under the invited name. A gateway that has restarted since the meters were saved needs them again. */
async function takeName(state: StepProps["state"], shortName: string, input: Input): Promise<Fault | null> {
  const isHostName = draft.value.home === suggestedHome(state.hostname);
  updateDraft({ shortName, ...(isHostName && { home: shortName }) });

  const fault = await perform("household/name", { name: shortName });
  if (fault?.refusal?.code !== "PAGE_METERS_CHANGED") return fault ?? join(input);
  changeHousehold(state);
  return null;
}

async function join({ values, reset }: Input): Promise<Fault | null> {
  const code = new Secret(charactersOf(values.invitation));
  const isAutomatic = isAutomaticCode(values.invitation) && draft.value.wantsAutomatic;
  return perform("street/join", { code, addresses: addressesOf(values.outside), isAutomatic }, reset);
}

function isAutomaticCode(typed: string): boolean {
  const read = readInvitation(charactersOf(typed));
  return read.kind === "accept" && read.value.routes.includes(AUTOMATIC_ROUTE);
}

function charactersOf(typed: string): string {
  return typed.replace(/[^0-9a-z]/gi, "");
}
