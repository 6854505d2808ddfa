/** The form that saves a home's meters, its name and its main fuse. */

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { displayNameOf, MAX_DISPLAY_NAME, shownName, spellsName } from "../../core/membership/displayName.ts";
import { t } from "../messages.ts";
import { useAction } from "../shared/action.ts";
import { Field, type Option, Select } from "../shared/fields.tsx";
import { Form, FormFault, Submit } from "../shared/form.tsx";
import { bindDraft, draft, type MeterDraft, updateDraft } from "./draft.ts";
import {
  choicesOf,
  firstProblem,
  householdOf,
  memberNameOf,
  type Observations,
  observe,
} from "./household.ts";
import { Meter } from "./meter.tsx";
import { perform, type StepProps } from "./setupState.ts";
import { PortConsent } from "./stepParts.tsx";

const VOLTS = 230;
/** Common main fuse ratings in amperes, by the number of phases. */
const FUSES = { 1: [25, 40, 63, 100], 3: [16, 25, 35, 50, 63, 80, 100, 160, 250] };
const FUSE_OPTIONS = Object.entries(FUSES).flatMap(([phases, ratings]) =>
  ratings.map((amperes): Option => [`${Number(phases) * amperes * VOLTS}`, `${phases} × ${amperes} A`]),
);

export function HouseholdForm({ state: { meters } }: StepProps): VNode {
  const action = useAction();
  const [observed, setObserved] = useState<Observations>({});
  useLayoutEffect(() => setObserved((before) => observe(meters, draft.value, before)), [meters]);
  const choices = choicesOf(meters, draft.value, observed);
  const ports = [...new Set(meters.map(({ port }) => port))];
  const edit = (id: string, part: MeterDraft) => {
    // Reversing the direction restarts the direction check.
    if (part.invert !== undefined) setObserved(({ [id]: _, ...others }) => others);
    updateDraft({ meters: { ...draft.value.meters, [id]: { ...draft.value.meters[id], ...part } } });
    action.clearFault();
  };
  const save = () => {
    const text = firstProblem(draft.value, choices);
    if (text !== null) return { text };
    return perform("household", householdOf(draft.value, choices), () => updateDraft({ isChanging: false }));
  };
  return (
    <Form action={action} onSubmit={save}>
      <ul class="meters">
        {choices.map((one) => (
          <Meter key={one.meter.id} {...one} ports={ports} onEdit={(part) => edit(one.meter.id, part)} />
        ))}
      </ul>
      <HomeName />
      <MainFuse />
      <p class="quiet">{t.meters.ratingHint}</p>
      <PortConsent isChecked={draft.value.openPort} onChange={(openPort) => updateDraft({ openPort })} />
      <FormFault />
      <Submit>{t.meters.done}</Submit>
    </Form>
  );
}

/** The permanent member name gets a field only if it does not simply follow from the display name. */
function HomeName(): VNode {
  const { home, shortName } = draft.value;
  const displayName = displayNameOf(home);
  const name = memberNameOf(draft.value);
  const isSeparate = shortName !== null || (!!displayName && !spellsName(displayName, name));
  const seen = name === "" || !displayName ? null : shownName(name, { [name]: displayName });
  const short = { ...bindDraft("shortName", "short-name"), value: shortName ?? name };
  return (
    <>
      <Field
        {...bindDraft("home")}
        label={t.meters.name}
        maxlength={MAX_DISPLAY_NAME}
        hint={seen === null ? t.meters.nameHint : t.meters.nameSeen(seen)}
        fault={displayName === null ? t.own.nameInvalid : null}
      />
      {isSeparate && <Field {...short} label={t.meters.shortName} hint={t.meters.shortNameHint} />}
    </>
  );
}

function MainFuse(): VNode {
  const value = `${draft.value.connectionW ?? ""}`;
  const choose = (watts: string) => updateDraft({ connectionW: watts === "" ? null : Number(watts) });
  const options: readonly Option[] = [["", t.meters.chooseRating], ...FUSE_OPTIONS];
  return <Select id="fuse" label={t.meters.rating} options={options} value={value} onChange={choose} />;
}
