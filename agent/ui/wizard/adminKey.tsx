/**
 * The screens for the admin key. The first shows what the key will sign and asks for its passphrase, the
 * second shows the words of its spare key, and the last downloads the key file.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { MIN_PASSPHRASE, passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { secretsHolder } from "../adminKey/heldKey.ts";
import { keyFileText } from "../adminKey/keyFile.ts";
import { drawSpareKey, KeepWords, type NewSpareKey } from "../adminKey/spareWords.tsx";
import { SEALED_KEY_URL, Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import { PriceWarnings, SummaryList, type SummaryRow, termRows } from "../prices/priceSummary.tsx";
import { type Action, type Fault, type Task, useAction } from "../shared/action.ts";
import { Checkbox, Field, type Fields, FileField, useFields } from "../shared/fields.tsx";
import { Form, FormEnd, FormFault, Notice, Submit } from "../shared/form.tsx";
import { draft, updateDraft } from "./draft.ts";
import { recordsSummary } from "./recordTerms.tsx";
import { type Place, perform, type StepProps } from "./setupState.ts";
import { BackButton, Heading } from "./stepParts.tsx";
import { WhoReads } from "./whoReads.tsx";

type Props = StepProps & { readonly place: Place<"waiting">; readonly terms: TermsRequest };
/** What the summary showed when the user went on. */
type Shown = { readonly terms: TermsRequest; readonly homes: readonly string[] };
type FormProps = Props & {
  readonly homes: readonly string[];
  readonly action: Action;
  readonly fields: Fields<"first" | "second">;
  readonly onSubmit: Task;
};

/** The public key of the words that the user has kept. It outlasts a step back, so that their paper stays valid. */
let keptSpareKey: string | null = null;

export function CreateStreet(props: Props): VNode {
  const { state, terms } = props;
  const action = useAction();
  const fields = useFields({ first: "", second: "" });
  const [drawn, setDrawn] = useState<{ readonly spare: NewSpareKey; readonly shown: Shown } | null>(null);
  const { first, second } = fields.values;
  const homes = state.neighbours.filter(({ isConfirmed }) => isConfirmed).map(({ name }) => name);

  // The words come before the street, so that no reload or power cut can leave a spare key that nobody has.
  const submit = async () => {
    if (passphraseWeakness(first, terms.microgridId) !== null) return { text: t.key.missing };
    if (first !== second) return { text: t.key.differ };
    if (keptSpareKey !== null) return createStreet(first, { terms, homes });
    setDrawn({ spare: await drawSpareKey(), shown: { terms, homes } });
    return null;
  };
  if (drawn === null)
    return <StreetForm {...props} homes={homes} action={action} fields={fields} onSubmit={submit} />;

  const create = () => {
    keptSpareKey = drawn.spare.publicKey;
    setDrawn(null);
    return createStreet(first, drawn.shown);
  };
  return (
    <KeepWords
      street={state.streetName ?? terms.microgridId}
      spare={drawn.spare}
      action={action}
      submitText={t.key.begin}
      onKept={create}
      onCancel={() => setDrawn(null)}
    />
  );
}

function createStreet(passphrase: string, shown: Shown): Promise<Fault | null> {
  const hold = secretsHolder();
  // Homes that share a router were not asked about automatic connections, so their setting stays as it is.
  const choice = draft.value.sharesRouter === false && { isAutomatic: draft.value.wantsAutomatic };
  const body = {
    passphrase: new Secret(passphrase),
    spareKey: keptSpareKey,
    mayBeAlone: true,
    ...choice,
    shown,
  };
  return perform("street/begin", body, () => {
    keptSpareKey = null;
    hold({ passphrase });
  });
}

function StreetForm({ state, place, terms, homes, action, fields, onSubmit }: FormProps): VNode {
  const { values, bind } = fields;
  const [isShown, setShown] = useState(false);
  const { first, second } = values;
  const weakness = passphraseWeakness(first, terms.microgridId);
  const back = () => updateDraft({ arePricesChosen: false, isEverybodyIn: !terms.records?.inquiry });
  const type = isShown ? "text" : "password";
  const secret = { type, autocomplete: "new-password", maxlength: 256 } as const;
  const mismatch = first.startsWith(second) ? null : t.key.differ;
  return (
    <Form action={action} onSubmit={onSubmit}>
      <Heading step={2} title={t.summary.title} lead={t.summary.lead} />
      <Summary state={state} place={place} terms={terms} homes={homes} />
      <WhoReads terms={terms} />
      <section>
        <h2>{t.key.title}</h2>
        <p class="quiet">{t.key.lead}</p>
      </section>
      <Field {...secret} {...bind("first")} label={t.key.first} hint={strengthText(first, weakness)} />
      <Field {...secret} {...bind("second")} label={t.key.second} fault={mismatch} />
      <Checkbox label={t.key.show} isChecked={isShown} onChange={setShown} />
      {action.isBusy && <p role="status">{t.key.beginning}</p>}
      <FormEnd submitText={t.key.begin}>
        <BackButton onClick={back} />
      </FormEnd>
    </Form>
  );
}

/** Every device shows this screen until the installer has selected the saved file, which the gateway compares. */
export function SaveKey(): VNode {
  const [file, setFile] = useState<File | null>(null);
  const deleteKey = async () => {
    const hold = secretsHolder();
    const sealedKey = (file && (await keyFileText(file))) ?? "";
    return perform("street/key/saved", { sealedKey }, () => hold({ sealedKey }));
  };
  return (
    <Form onSubmit={deleteKey}>
      <Heading step={3} title={t.key.saveTitle} lead={t.key.saveText} />
      <p>
        <a class={file === null ? "button main" : "button"} href={SEALED_KEY_URL} download="">
          {t.key.save}
        </a>
      </p>
      <FileField id="saved-key" label={t.key.saved} onChange={setFile} />
      <FormFault />
      {file !== null && <Submit>{t.key.savedDone}</Submit>}
    </Form>
  );
}

function Summary({ state, place, terms, homes }: Props & { readonly homes: readonly string[] }): VNode {
  const { firstPrices: preview, displayNames } = state;
  const { microgridId, mode, share, intervalSeconds } = terms;
  const majority = share?.join("/") ?? "";
  const shares: Readonly<Record<string, string>> = t.terms.shares;
  const rows: readonly SummaryRow[] = [
    [t.summary.name, [state.streetName ?? microgridId]],
    [t.summary.mode, [mode === "islanded" ? t.terms.islanded : t.terms.gridTied]],
    [t.terms.interval, [intervalSeconds === undefined ? t.terms.quarterHour : t.terms.hour]],
    [t.summary.homes, [[shownName(place.name, displayNames), ...homes].join(", ")]],
    [t.summary.who, [shares[majority] ?? majority]],
    [t.records.summary, recordsSummary(terms)],
    ...(preview === null ? [] : termRows(preview.prices, { mode, isSite: false })),
  ];
  const text = terms.records?.inquiry ? t.records.regulatorPrices : t.prices.noneText;
  return (
    <div>
      {preview === null && <Notice title={t.prices.noneNew} text={text} />}
      <PriceWarnings warnings={preview?.warnings ?? []} />
      <SummaryList rows={rows} />
    </div>
  );
}

function strengthText(passphrase: string, weakness: ReturnType<typeof passphraseWeakness>): string {
  if (passphrase === "") return t.key.hint;
  switch (weakness) {
    case "short":
      return t.key.short(MIN_PASSPHRASE - [...passphrase].length);
    case "guessable":
      return t.key.guessable;
    case null:
      return t.key.strong;
    default:
      return weakness satisfies never;
  }
}
