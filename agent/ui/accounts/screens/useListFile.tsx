/** Asks for a list of tenants or members, and opens its review. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import { FileField, Select } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { Head } from "../components.tsx";
import { t } from "../messages.ts";

type Texts = Readonly<Record<"listText" | "file", string>>;

export function useListFile(kind: "moves" | "members", texts: Texts): { fields: VNode; clear(): void } {
  const actions = useContext(Actions);
  const [{ file, dates }, setChoice] = useState({ file: null as File | null, dates: "" });
  const choose = (file: File | null, dates: string) => {
    setChoice({ file, dates });
    actions.clear();
    if (file !== null)
      actions.review({ kind, upload: "", ...((dates === "dmy" || dates === "mdy") && { dates }) }, file);
  };
  const orders = { id: "dates", label: t.dates.label, options: Object.entries(t.dates.orders) };
  const fields = (
    <>
      <Head title={t.people.list}>
        <LinkButton href="#/accounts/balances" text={t.back} />
      </Head>
      <p class="quiet">{texts.listText}</p>
      <div class="fields">
        <FileField id="list" label={texts.file} onChange={(chosen) => choose(chosen, dates)} />
        {file && <Select {...orders} value={dates} onChange={(order) => choose(file, order)} />}
      </div>
    </>
  );
  return { fields, clear: () => choose(null, "") };
}
