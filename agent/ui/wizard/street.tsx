/** Step 2 of the wizard: joining a street or creating one. */

import type { VNode } from "preact";
import { shownName } from "../../core/membership/displayName.ts";
import { texts } from "../backup/messages.ts";
import { t } from "../messages.ts";
import { Button, Form, FormEnd, Notice } from "../shared/form.tsx";
import { CreateStreet } from "./adminKey.tsx";
import { SetClock } from "./clock.tsx";
import { draft, updateDraft } from "./draft.ts";
import { FirstPrices } from "./firstPrices.tsx";
import { JoinByInvitation } from "./joinByInvitation.tsx";
import { changeHousehold, Meters } from "./meters.tsx";
import { Neighbours } from "./neighbours.tsx";
import { OfferedTerms } from "./recordTerms.tsx";
import { type Place, perform, type StepProps } from "./setupState.ts";
import { BackButton, Heading } from "./stepParts.tsx";
import { StreetSettings } from "./streetSettings.tsx";
import { WhoReads } from "./whoReads.tsx";

type WaitingProps = StepProps & { readonly place: Place<"waiting"> };

const WAYS = [
  ["invited", t.invited.title, t.invited.way],
  ["begin", t.street.begin, t.street.beginText],
  ["join", t.street.join, t.street.joinText],
] as const;

export function StreetStep({ state, place }: WaitingProps): VNode {
  // The street's settings are stored on the gateway, so they apply on every device.
  const { terms, clock } = state;
  const { street, isChanging, isEverybodyIn, arePricesChosen } = draft.value;
  if (terms === null && street === "invited") return <JoinByInvitation state={state} place={place} />;
  if (isChanging) return <Meters state={state} />;
  const startOver = () => {
    updateDraft({ street: null });
    if (terms) void perform("street/terms", null);
  };
  // The street's first interval follows from the clock, so a street cannot be created without it.
  if (!clock.isSet && (terms || street === "begin"))
    return (
      <SetClock state={state}>
        <BackButton onClick={startOver} />
      </SetClock>
    );
  if (terms && !isEverybodyIn) return <Neighbours state={state} />;
  // A separate Regulator signs the prices later.
  if (terms && (arePricesChosen || terms.records?.inquiry))
    return <CreateStreet state={state} place={place} terms={terms} />;
  if (terms) return <FirstPrices terms={terms} />;
  if (street === "begin") return <StreetSettings />;
  return street === "join" ? <OwnCode {...place} /> : <Ways state={state} place={place} />;
}

/** Shows the wait for the street. The home can leave it, in case the other gateway never creates the street. */
export function Confirmed({ founder, code, offered }: Place<"confirmed">): VNode {
  const lead = offered?.isAccepted === false ? "" : t.street.confirmedText;
  return (
    <>
      <Heading step={2} title={t.street.confirmed(founder)} lead={lead} />
      {offered && <OfferedTerms {...offered} next={t.records.acceptedWait} />}
      <details>
        <summary>{t.street.stuck}</summary>
        <p class="quiet">{t.street.stuckText(code)}</p>
        <Form onSubmit={() => perform("street/leave", {}, () => updateDraft({ street: null }))}>
          <FormEnd kind="plain" submitText={t.street.leave} />
        </Form>
      </details>
    </>
  );
}

function Ways({ state, place }: WaitingProps): VNode {
  const lead = t.street.lead(shownName(place.name, state.displayNames));
  return (
    <>
      <Heading step={2} title={t.street.title} lead={lead} />
      <ul class="ways">
        {WAYS.map(([street, title, text]) => (
          <li>
            <button type="button" class="way" onClick={() => updateDraft({ street })}>
              <b>{title}</b>
              <span>{text}</span>
            </button>
          </li>
        ))}
      </ul>
      <p class="buttons">
        <Button kind="link" onClick={() => changeHousehold(state)}>
          {t.street.change}
        </Button>
        <Button kind="link" onClick={() => updateDraft({ start: "restore" })}>
          {texts.start.instead}
        </Button>
      </p>
    </>
  );
}

function OwnCode({ name, code }: Place<"waiting">): VNode {
  return (
    <>
      <Heading step={2} title={t.street.codeTitle} />
      {/* The spaces make a screen reader spell out the code. */}
      <p class="display" role="img" aria-label={[...code].join(" ")}>
        {code}
      </p>
      <p class="lead">{t.street.codeText}</p>
      <Notice title={name}>
        <p role="status">{t.street.waiting}</p>
      </Notice>
      <p class="quiet">{t.street.notListed}</p>
      <WhoReads />
      <p class="buttons">
        <BackButton onClick={() => updateDraft({ street: null })} />
      </p>
    </>
  );
}
