/**
 * The screens for the admin key. The first shows what the key will sign and asks for its passphrase, and the
 * second downloads the key file.
 */

import type { ComponentChildren } from "preact";
import { MIN_PASSPHRASE, passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import type { PricePreview } from "../../web/prices/priceViews.ts";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { encryptForGateway, SEALED_KEY_URL } from "../gateway.ts";
import { t } from "../messages.ts";
import { summaryList, termRows, warningList } from "../prices/priceSummary.tsx";
import { button, field, form, notice, quiet } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, homeText, submit } from "../stepParts.tsx";
import { change, perform, type, type Ui, updateDraft } from "../ui.ts";
import { recordsSummary } from "./recordTerms.tsx";

/** Renders the summary and the passphrase fields. `own` is the name of this home. */
export function key(ui: Ui, terms: TermsRequest, own: string): ComponentChildren {
  const { first = "", second = "" } = ui.typed;
  const weakness = passphraseWeakness(first, terms.microgridId);
  const homes = (ui.state?.neighbours ?? []).filter(({ isConfirmed }) => isConfirmed).map(({ name }) => name);
  const begin = async () => {
    const problem = weakness !== null ? t.key.missing : first !== second && t.key.differ;
    if (problem) return change({ fault: { action: "street/begin", text: problem } });
    const passphrase = await encryptForGateway(first, ui.state?.wordKey ?? "");
    const asked = { passphrase, mayBeAlone: true, shown: { terms, homes } };
    if (await perform("street/begin", asked)) change({ typed: {} });
  };
  return form(
    () => void begin(),
    heading(2, t.summary.title),
    <p class="lead">{t.summary.lead}</p>,
    summary(terms, [homeText(ui, own), ...homes], ui.state?.firstPrices ?? null),
    <section>
      <h2>{t.key.title}</h2>
      {quiet(t.key.lead)}
    </section>,
    passphraseFields(ui, weakness),
    faultOf(ui, "street/begin"),
    ui.busy === "street/begin" && <p role="status">{t.key.beginning}</p>,
    <p class="buttons">
      {submit(ui, t.key.begin, "street/begin")}
      {backButton(() => updateDraft({ arePricesChosen: false, isEverybodyIn: !terms.records?.inquiry }))}
    </p>,
  );
}

/** Renders the download screen. Every device shows it until the installer confirms that the key is saved. */
export function saveKey(ui: Ui): ComponentChildren {
  const hasSaved = ui.typed.saved === "yes";
  const onChange = () => type("saved", hasSaved ? "" : "yes");
  return [
    heading(3, t.key.saveTitle),
    <p class="lead">{t.key.saveText}</p>,
    <p>
      <a class="button main" href={SEALED_KEY_URL} download>
        {t.key.save}
      </a>
    </p>,
    <label class="tick">
      <input type="checkbox" checked={hasSaved} onChange={onChange} />
      {t.key.saved}
    </label>,
    hasSaved ? button(t.key.savedDone, () => void perform("street/key/saved")) : quiet(""),
    faultOf(ui, "street/key/saved"),
  ];
}

function summary(
  terms: TermsRequest,
  homes: readonly string[],
  preview: PricePreview | null,
): ComponentChildren {
  const { microgridId, mode, share, intervalSeconds } = terms;
  const majority = share?.join("/") ?? "";
  const shares: Readonly<Record<string, string>> = t.terms.shares;
  return (
    <div>
      {preview === null
        ? notice(
            t.prices.noneNew,
            <p>{terms.records?.inquiry ? t.records.regulatorPrices : t.prices.noneText}</p>,
          )
        : warningList(preview.warnings)}
      {summaryList([
        [t.summary.name, [microgridId]],
        [t.summary.mode, [mode === "islanded" ? t.terms.islanded : t.terms.gridTied]],
        [t.terms.interval, [intervalSeconds === undefined ? t.terms.quarterHour : t.terms.hour]],
        [t.summary.homes, [homes.join(", ")]],
        [t.summary.who, [shares[majority] ?? majority]],
        [t.records.summary, recordsSummary(terms)],
        ...(preview === null ? [] : termRows(preview.prices, { mode, isSite: false })),
      ])}
    </div>
  );
}

function passphraseFields(ui: Ui, weakness: ReturnType<typeof passphraseWeakness>): ComponentChildren {
  const { first = "", second = "" } = ui.typed;
  const passphrase = (id: string, label: string, value: string, hint: string, fault: string | null = null) =>
    field({
      ...{ id, label, value, hint, fault, maxlength: 256 },
      type: ui.isShown ? "text" : "password",
      autocomplete: "new-password",
      onInput: (text) => type(id, text),
    });
  const differs = second !== "" && !first.startsWith(second);
  return [
    passphrase("first", t.key.first, first, strengthText(first, weakness)),
    passphrase("second", t.key.second, second, "", differs ? t.key.differ : null),
    <label class="tick">
      <input type="checkbox" checked={ui.isShown} onChange={() => change({ isShown: !ui.isShown })} />
      {t.key.show}
    </label>,
  ];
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
