/** The wizard's first question. A new gateway is preselected, and its meters follow on the same screen. */

import type { VNode } from "preact";
import { texts } from "../backup/messages.ts";
import { RadioOption } from "../shared/fields.tsx";
import { Notice } from "../shared/form.tsx";
import { draft, updateDraft } from "./draft.ts";

const STARTS = ["new", "restore", "replace"] as const;
const t = texts.start;

export function StartChoice(): VNode {
  const { start } = draft.value;
  return (
    <>
      <fieldset class="question">
        <legend>{t.question}</legend>
        {STARTS.map((value) => {
          const choose = () => updateDraft({ start: value, street: value === "replace" ? "invited" : null });
          return (
            <RadioOption
              name="start"
              value={value}
              title={t[value]}
              text=""
              isChosen={value === start}
              onChoose={choose}
            />
          );
        })}
      </fieldset>
      {start === "replace" && <Notice title={t.replaceTitle} text={t.replaceText} />}
    </>
  );
}
