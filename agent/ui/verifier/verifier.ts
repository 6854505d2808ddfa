/**
 * The proof verifier. It takes a genesis file and a proof, and shows each verification step and the proven
 * facts.
 */

import { type CheckedProof, checkProof } from "../../core/ledger/proofs/checkProof.ts";
import { factRows } from "../../core/ledger/proofs/factRows.ts";
import { MAX_PROOF_BYTES } from "../../core/ledger/proofs/proofFile.ts";
import { MAX_GENESIS_FILE_BYTES } from "../../core/membership/genesisFile.ts";
import { type Child, draw, h } from "../shared/dom.ts";
import { language } from "../shared/locale.ts";
import { VERIFIER_TEXTS } from "./verifierTexts.ts";

const messages = VERIFIER_TEXTS[language];
const files: { genesis?: File | undefined; proof?: File | undefined } = {};

/** Long enough for the browser to paint the busy message. */
const DRAW_MS = 50;

document.documentElement.lang = language;
document.title = messages.title;
show(null);

function show(result: Child): void {
  const field = (name: keyof typeof files) =>
    h(
      "label",
      {},
      messages[name],
      h("input", { type: "file", id: name, onchange: (event) => void choose(name, event) }),
    );
  draw(
    document.body,
    h(
      "main",
      {},
      h("h1", {}, messages.title),
      h("p", {}, messages.lead),
      field("genesis"),
      field("proof"),
      h("div", { role: "status" }, result),
    ),
  );
}

async function choose(name: keyof typeof files, { target }: Event): Promise<void> {
  files[name] = (target as HTMLInputElement).files?.[0];
  const { genesis, proof } = files;
  if (genesis === undefined || proof === undefined) return show(null);
  show(h("p", {}, messages.busy));
  const read = await Promise.all([bytesOf(proof, MAX_PROOF_BYTES), bytesOf(genesis, MAX_GENESIS_FILE_BYTES)]);
  await new Promise((drawn) => setTimeout(drawn, DRAW_MS));
  if (files.genesis === genesis && files.proof === proof) show(outcome(checkProof(...read)));
}

/**
 * Reads at most one byte more than the limit, which is enough for an oversized file to be rejected. An
 * unreadable file gives no bytes and is rejected too.
 */
async function bytesOf(file: File, maxBytes: number): Promise<Uint8Array> {
  return new Uint8Array(
    await file
      .slice(0, maxBytes + 1)
      .arrayBuffer()
      .catch(() => new ArrayBuffer(0)),
  );
}

function outcome(checked: CheckedProof): Child {
  const steps = h(
    "ol",
    {},
    checked.steps.map((step) => h("li", {}, messages.step(step))),
  );
  if (!checked.isProven)
    return [
      h("h2", { class: "refused" }, messages.refused),
      h("p", {}, messages.refusal(checked.code)),
      h("p", {}, h("code", {}, `${checked.code}: ${checked.why}`)),
    ];
  const rows = factRows(checked, (unixMs) => new Date(unixMs).toISOString(), messages.kind);
  return [
    h("h2", { class: "proven" }, messages.proven),
    steps,
    checked.addresses.map((address) => h("p", {}, messages.household, h("code", {}, address))),
    h("p", {}, `Block ${checked.height}: `, h("code", {}, checked.blockHash)),
    checked.lines.length > 0 &&
      checked.readings.length > 0 &&
      h("p", {}, messages.omission(checked.untradedWh)),
    (["readings", "lines", "records"] as const).map(
      (name) => rows[name].length > 0 && table(messages.headings(checked)[name], rows[name]),
    ),
  ];
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): Child {
  const row = (tag: string, cells: readonly string[]) =>
    h(
      "tr",
      {},
      cells.map((cell) => h(tag, {}, cell)),
    );
  return h(
    "section",
    { tabindex: 0, "aria-label": headings[0] },
    h(
      "table",
      {},
      row("th", headings),
      rows.map((cells) => row("td", cells)),
    ),
  );
}
