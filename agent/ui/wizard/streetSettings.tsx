/** The screen for the street's permanent settings, which must be chosen before any home is added. */

import type { VNode } from "preact";
import { displayNameOf, isStreetName } from "../../core/membership/displayName.ts";
import type { GridMode } from "../../core/membership/genesis.ts";
import { labelOf } from "../../core/membership/label.ts";
import { t } from "../messages.ts";
import type { Fault } from "../shared/action.ts";
import { Field, type Option, RadioOption, Select } from "../shared/fields.tsx";
import { Form, FormEnd } from "../shared/form.tsx";
import { bindDraft, draft, updateDraft } from "./draft.ts";
import { chosenRecords, RecordsChoice } from "./recordTerms.tsx";
import { perform } from "./setupState.ts";
import { BackButton, Heading } from "./stepParts.tsx";

const INTERVALS: readonly Option[] = [
  ["", t.terms.quarterHour],
  ["3600", t.terms.hour],
];

export function StreetSettings(): VNode {
  const { streetName, share } = draft.value;
  return (
    <Form onSubmit={save}>
      <Heading step={2} title={t.terms.heading} />
      <fieldset class="question">
        <legend>{t.terms.title}</legend>
        <ModeOption value="grid-tied" title={t.terms.gridTied} text={t.terms.gridTiedText} />
        <ModeOption value="islanded" title={t.terms.islanded} text={t.terms.islandedText} />
      </fieldset>
      <p class="warning">{t.terms.warning}</p>
      <Field {...bindDraft("streetName", "street")} label={t.terms.name} hint={nameHint(streetName)} />
      <Select {...bindDraft("share")} label={t.terms.who} options={Object.entries(t.terms.shares)} />
      {share !== "" && <p class="quiet">{t.terms.shareText}</p>}
      <Select {...bindDraft("interval")} label={t.terms.interval} options={INTERVALS} />
      <p class="quiet">{t.terms.intervalText}</p>
      <RecordsChoice />
      <FormEnd submitText={t.next}>
        <BackButton onClick={() => updateDraft({ street: null })} />
      </FormEnd>
    </Form>
  );
}

function ModeOption(props: Readonly<{ value: GridMode; title: string; text: string }>): VNode {
  const choose = () => updateDraft({ mode: props.value });
  return <RadioOption {...props} name="mode" isChosen={draft.value.mode === props.value} onChoose={choose} />;
}

async function save(): Promise<Fault | null> {
  const { streetName, mode, share: typedShare, interval } = draft.value;
  const microgridId = labelOf(streetName);
  const records = chosenRecords();
  if (mode === null || microgridId === "") return { text: t.terms.missing };
  if (records === null) return { text: t.records.keyMissing };
  const share = typedShare === "" ? undefined : typedShare.split("/").map(Number);
  const intervalSeconds = interval ? Number(interval) : undefined;
  return perform("street/terms", {
    microgridId,
    displayName: typedName(streetName),
    mode,
    intervalSeconds,
    share,
    records,
  });
}

function nameHint(typed: string): string {
  if (typed.trim() === "") return "";
  return labelOf(typed) === "" ? t.meters.nameLetters : t.terms.nameSeen(typedName(typed) ?? labelOf(typed));
}

/** Returns the name that people will see, or undefined if they will see the id because the text is not a valid name. */
function typedName(typed: string): string | undefined {
  const name = displayNameOf(typed);
  return name !== null && isStreetName(name, labelOf(typed)) ? name : undefined;
}
