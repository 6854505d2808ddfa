/** Guides the addition of a meter or of solar panels. Both end with a request to the administrator. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { MetersView } from "../../web/meters/meterViews.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { type Fault, useAction } from "../shared/action.ts";
import { Checkbox, RadioOption } from "../shared/fields.tsx";
import { Form, FormFault, LinkButton, Submit } from "../shared/form.tsx";
import { meterProblem } from "../wizard/household.ts";
import { explained, texts } from "./meterTexts.ts";
import { FindMeter, useNewMeter } from "./newMeter.tsx";

type FeedIn = "behind" | "separate";

export function AddMeter({
  value,
  send,
  isSolar,
}: PageData<MetersView> & { readonly isSolar: boolean }): VNode {
  const action = useAction();
  const [feedIn, setFeedIn] = useState<FeedIn | null>(null);
  const [hasNoMeter, setNoMeter] = useState(false);
  const found = useNewMeter(value.meters, isSolar ? "generation" : null, action);
  const { choice } = found;
  const roles = value.meters.map(({ role }) => role);
  const isAsked = roles.includes("consumption") && (isSolar || choice?.role === "generation");
  const maySkipMeter = isSolar && feedIn === "behind";
  const isMeterless = maySkipMeter && hasNoMeter;
  const save = async (): Promise<Fault | null> => {
    const text = isMeterless ? null : meterProblem(choice ? [choice] : [], false);
    if (text !== null) return { text };
    if (isAsked && feedIn === null) return { text: texts.solar.feedInMissing };
    const { meter, role, fuel, kind, serial, invert } = choice ?? {};
    const chosen = isMeterless ? null : { id: meter?.id, role, fuel, kind, serial, invert };
    const { fault } = await send("meters/add", {
      revision: value.revision,
      meter: chosen,
      feedIn: isAsked ? feedIn : null,
    });
    if (fault === null) location.hash = "#/meters";
    return explained(fault);
  };
  const question = isAsked && <FeedInQuestion chosen={feedIn} onChoose={setFeedIn} />;
  const end = (
    <Form action={action} onSubmit={save}>
      {!isSolar && question}
      <p class="quiet">{texts.add.next}</p>
      <FormFault />
      <Submit busyText={texts.saving}>{texts.add.save}</Submit>
    </Form>
  );
  return (
    <>
      <Title text={isSolar ? texts.solar.title : texts.add.title} />
      <p class="lead">
        {isSolar ? (roles.includes("grid") ? texts.solar.withGrid : texts.solar.lead) : texts.add.lead}
      </p>
      {isSolar && question}
      {maySkipMeter && <Checkbox label={texts.solar.noMeter} isChecked={hasNoMeter} onChange={setNoMeter} />}
      {maySkipMeter && <p class="quiet">{texts.solar.noMeterText}</p>}
      {isMeterless ? end : <FindMeter found={found}>{end}</FindMeter>}
      <LinkButton kind="link" href="#/meters" text={texts.back} />
    </>
  );
}

function FeedInQuestion({
  chosen,
  onChoose,
}: {
  readonly chosen: FeedIn | null;
  onChoose(feedIn: FeedIn): void;
}): VNode {
  return (
    <fieldset class="question">
      <legend>{texts.solar.feedIn}</legend>
      {(["behind", "separate"] as const).map((one) => (
        <RadioOption
          name="feed-in"
          value={one}
          {...texts.solar[one]}
          isChosen={one === chosen}
          onChoose={() => onChoose(one)}
        />
      ))}
    </fieldset>
  );
}
