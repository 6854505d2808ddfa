/** Asks for a list of tenants or members, and opens its review. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { Encoding } from "../../../files/textEncoding.ts";
import { FileField, Select } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { Head } from "../components.tsx";
import { t } from "../messages.ts";
import { EncodingChoice } from "./encodingChoice.tsx";

type Texts = Readonly<Record<"listText" | "file", string>>;
type Choice = { readonly file: File | null; readonly dates: string; readonly encoding: Encoding | undefined };

const NO_CHOICE: Choice = { file: null, dates: "", encoding: undefined };

export function useListFile(kind: "moves" | "members", texts: Texts): { fields: VNode; clear(): void } {
  const actions = useContext(Actions);
  const [choice, setChoice] = useState<Choice>(NO_CHOICE);
  const choose = (part: Partial<Choice>) => {
    const next = { ...choice, ...part };
    setChoice(next);
    actions.clear();
    const dates = next.dates === "dmy" || next.dates === "mdy" ? next.dates : undefined;
    if (next.file !== null) actions.review({ kind, upload: "", dates, encoding: next.encoding }, next.file);
  };
  const orders = { id: "dates", label: t.dates.label, options: Object.entries(t.dates.orders) };
  const fields = (
    <>
      <Head title={t.people.list}>
        <LinkButton href="#/accounts/balances" text={t.back} />
      </Head>
      <p class="quiet">{texts.listText}</p>
      <div class="fields">
        <FileField id="list" label={texts.file} onChange={(file) => choose({ file, encoding: undefined })} />
        {choice.file && <Select {...orders} value={choice.dates} onChange={(dates) => choose({ dates })} />}
      </div>
      <EncodingChoice
        guess={actions.reviewOf(kind)?.preview.report?.guessedEncoding ?? null}
        chosen={choice.encoding}
        onChoose={(encoding) => choose({ encoding })}
      />
    </>
  );
  return { fields, clear: () => choose(NO_CHOICE) };
}
