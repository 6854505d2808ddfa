/** The screen after the first sign-in, on which the owner compares the readings with the meters' displays. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, LinkButton, Notice } from "../../shared/form.tsx";
import { kwh } from "../../shared/format.ts";
import { Title, type ValueRow, Values } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { t } from "../messages.ts";

export function Compare({ status }: { readonly status: LastEvent | null }): VNode {
  const [isDifferent, setDifferent] = useState(false);
  const { compare: texts, counters } = laterTexts;
  const rows = status?.home?.counters.map(
    ({ role, wh }): ValueRow => [counters[role] ?? role, <b>{wh === null ? t.unknown : kwh(wh, 1)}</b>],
  );
  return (
    <>
      <Title>{texts.title}</Title>
      <p class="lead">{texts.text}</p>
      {rows === undefined ? <p class="quiet">{t.notNow}</p> : <Values rows={rows} />}
      {isDifferent && (
        <Notice title={texts.other}>
          <p>{texts.otherText}</p>
        </Notice>
      )}
      <div class="buttons">
        <LinkButton kind="main" href="#/now" text={texts.done} />
        <Button onClick={() => setDifferent(true)}>{texts.other}</Button>
      </div>
    </>
  );
}
