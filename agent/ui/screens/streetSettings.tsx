/** The screen for the street's permanent settings, which must be chosen before any home is added. */

import type { ComponentChildren } from "preact";
import type { GridMode } from "../../core/membership/genesis.ts";
import { labelOf } from "../../core/membership/label.ts";
import { t } from "../messages.ts";
import { choice, field, form, quiet, radioOption } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, submit } from "../stepParts.tsx";
import { change, perform, type Ui, updateDraft } from "../ui.ts";
import { chosenRecords, recordsChoice } from "./recordTerms.tsx";

export function streetSettings(ui: Ui): ComponentChildren {
  const { streetName } = ui.draft;
  const microgridId = labelOf(streetName);
  return form(
    () => save(ui, microgridId),
    heading(2, t.terms.title),
    <fieldset>
      <legend class="unseen">{t.terms.title}</legend>
      {modeOption(ui, "grid-tied", t.terms.gridTied, t.terms.gridTiedText)}
      {modeOption(ui, "islanded", t.terms.islanded, t.terms.islandedText)}
    </fieldset>,
    <p class="warning">{t.terms.warning}</p>,
    field({
      id: "street",
      label: t.terms.name,
      value: streetName,
      hint: nameHint(streetName, microgridId),
      onInput: (text) => updateDraft({ streetName: text }),
    }),
    choice("share", t.terms.who, Object.entries(t.terms.shares), ui.draft.share, (chosen) =>
      updateDraft({ share: chosen }),
    ),
    ui.draft.share !== "" && quiet(t.terms.shareText),
    intervalChoice(ui),
    recordsChoice(ui),
    faultOf(ui, "street/terms"),
    <p class="buttons">
      {submit(ui, t.next, "street/terms")}
      {backButton(() => updateDraft({ street: null }))}
    </p>,
  );
}

function save(ui: Ui, microgridId: string): void {
  const { mode, share: typedShare, interval } = ui.draft;
  const share = typedShare === "" ? undefined : typedShare.split("/").map(Number);
  const intervalSeconds = interval ? Number(interval) : undefined;
  const records = chosenRecords(ui);
  const text =
    mode === null || microgridId === "" ? t.terms.missing : records === null && t.records.keyMissing;
  if (text) change({ fault: { action: "street/terms", text } });
  else void perform("street/terms", { microgridId, mode, intervalSeconds, share, records });
}

function intervalChoice({ draft }: Ui): ComponentChildren {
  const options = [
    ["", t.terms.quarterHour],
    ["3600", t.terms.hour],
  ] as const;
  return [
    choice("interval", t.terms.interval, options, draft.interval, (interval) => updateDraft({ interval })),
    quiet(t.terms.intervalText),
  ];
}

function nameHint(typed: string, label: string): string {
  if (label !== "") return t.terms.nameSeen(label);
  return typed.trim() === "" ? "" : t.meters.nameLetters;
}

function modeOption(ui: Ui, mode: GridMode, title: string, text: string): ComponentChildren {
  const onChoose = () => updateDraft({ mode });
  return radioOption({ name: "mode", value: mode, title, text, isChosen: ui.draft.mode === mode, onChoose });
}
