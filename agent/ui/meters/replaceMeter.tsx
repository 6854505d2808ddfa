/** Guides the replacement of one meter: the old meter's closing reading, the scan, and the new meter's opening reading. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { MeterRole } from "../../core/membership/meterRoles.ts";
import { isSerialOfDevice } from "../../core/metering/sameSerial.ts";
import type { MetersView, ShownMeter } from "../../web/meters/meterViews.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { type Fault, useAction } from "../shared/action.ts";
import { Checkbox, Field, type Fields, useFields } from "../shared/fields.tsx";
import { Form, FormAction, FormFault, LinkButton, Submit } from "../shared/form.tsx";
import { type MeterChoice, meterProblem } from "../wizard/household.ts";
import { readingText } from "./meterList.tsx";
import { explained, roleText, texts } from "./meterTexts.ts";
import { FindMeter, useNewMeter } from "./newMeter.tsx";

type Props = PageData<MetersView> & { readonly old: ShownMeter; readonly role: MeterRole };
type Side = "old" | "new";
type Readings = Fields<`${Side}-${"import" | "export"}`>;

const REGISTERS = { consumption: ["import"], generation: ["export"], grid: ["import", "export"] } as const;

export function ReplaceMeter({ value, send, old, role }: Props): VNode {
  const action = useAction();
  const [isDead, setDead] = useState(false);
  const fields: Readings = useFields({
    "old-import": "",
    "old-export": "",
    "new-import": "",
    "new-export": "",
  });
  const found = useNewMeter(
    value.meters.filter((one) => one !== old),
    role,
    action,
  );
  const { choice } = found;
  const isSameMeter = choice !== null && isSerialOfDevice(old.serial, choice.serial);
  const save = async (): Promise<Fault | null> => {
    const text = meterProblem(choice ? [choice] : [], false);
    if (text !== null || choice === null) return { text: text ?? "" };
    const oldEndWh = isDead ? null : typedWh(fields, "old", role);
    const newStartWh = typedWh(fields, "new", role);
    if (oldEndWh === null && !isDead && !isSameMeter) return { text: texts.replace.oldMissing };
    if ([oldEndWh, newStartWh].some((one) => one?.some(Number.isNaN))) return { text: texts.replace.invalid };
    const { meter, kind, serial, invert } = choice;
    const body = { revision: value.revision, oldSerial: old.serial, oldEndWh, newStartWh };
    const { fault } = await send("meters/replace", {
      ...body,
      meter: { id: meter.id, kind, serial, invert },
    });
    if (fault === null) location.hash = "#/meters";
    return explained(fault);
  };
  return (
    <>
      <Title text={texts.replace.title} />
      <p class="lead">{`${roleText({ ...old, role })} · ${t.meters.serialOf(old.serial)}`}</p>
      <section>
        <h2>{texts.replace.oldTitle}</h2>
        <FormAction.Provider value={action}>
          {!isDead && <ReadingFields fields={fields} side="old" role={role} />}
          {old.lastWh !== null && <p class="quiet">{texts.lastReading(readingText(old.lastWh))}</p>}
          <Checkbox label={texts.replace.dead} isChecked={isDead} onChange={setDead} />
        </FormAction.Provider>
        {isDead && <p class="quiet">{texts.replace.deadText}</p>}
      </section>
      <section>
        <h2>{texts.replace.newTitle}</h2>
        <p class="quiet">{texts.replace.newText}</p>
        <FindMeter found={{ ...found, choice: choice && { ...choice, fuel: null } }}>
          <Form action={action} onSubmit={save}>
            <h2>{texts.replace.startTitle}</h2>
            <p class="quiet">{isSameMeter ? texts.replace.sameMeter : choice && startText(choice, role)}</p>
            {!isSameMeter && <ReadingFields fields={fields} side="new" role={role} />}
            <FormFault />
            <Submit busyText={texts.saving}>
              {isSameMeter ? texts.replace.saveSame : texts.replace.save}
            </Submit>
          </Form>
        </FindMeter>
      </section>
      <LinkButton kind="link" href="#/meters" text={texts.back} />
    </>
  );
}

function startText({ meter: { importWh, exportWh }, invert }: MeterChoice, role: MeterRole): string {
  if (importWh === null && exportWh === null) return t.meters.reading;
  const now = invert ? { import: exportWh, export: importWh } : { import: importWh, export: exportWh };
  return texts.replace.startText(readingText(REGISTERS[role].map((one) => now[one] ?? 0)));
}

function ReadingFields({
  fields,
  side,
  role,
}: {
  readonly fields: Readings;
  readonly side: Side;
  readonly role: MeterRole;
}): VNode {
  const labelOf = (register: "import" | "export") =>
    texts.replace[side](texts.registers[role === "grid" ? register : role]);
  return (
    <>
      {REGISTERS[role].map((register) => (
        <Field
          {...fields.bind(`${side}-${register}`)}
          label={labelOf(register)}
          inputmode="decimal"
          maxlength={16}
        />
      ))}
    </>
  );
}

/** Returns the typed kWh in Wh, with NaN for an invalid reading, or null if all fields are empty. */
function typedWh({ values }: Readings, side: Side, role: MeterRole): readonly number[] | null {
  const typed = REGISTERS[role].map((register) => values[`${side}-${register}`].trim());
  if (typed.every((text) => text === "")) return null;
  return typed.map((text) =>
    /^\d{1,9}([.,]\d{1,3})?$/.test(text) ? Math.round(Number(text.replace(",", ".")) * 1_000) : Number.NaN,
  );
}
