/**
 * The proof verifier. It takes a genesis file and a proof, and shows each verification step and the proven
 * facts.
 */

import { type ComponentChildren, h, render } from "preact";
import { type CheckedProof, checkProof } from "../../core/ledger/proofs/checkProof.ts";
import { factRows } from "../../core/ledger/proofs/factRows.ts";
import { MAX_PROOF_BYTES } from "../../core/ledger/proofs/proofFile.ts";
import { MAX_GENESIS_FILE_BYTES } from "../../core/membership/genesisFile.ts";
import { language } from "../shared/locale.ts";
import { VERIFIER_TEXTS } from "./verifierTexts.ts";

const messages = VERIFIER_TEXTS[language];
const files: { genesis?: File | undefined; proof?: File | undefined } = {};

/** Long enough for the browser to paint the busy message. */
const DRAW_MS = 50;

document.documentElement.lang = language;
document.title = messages.title;
show(null);

function show(result: ComponentChildren): void {
  const field = (name: keyof typeof files) => (
    <label>
      {messages[name]}
      <input type="file" id={name} onChange={(event) => void choose(name, event)} />
    </label>
  );
  render(
    <main>
      <h1>{messages.title}</h1>
      <p>{messages.lead}</p>
      {field("genesis")}
      {field("proof")}
      <div role="status">{result}</div>
    </main>,
    document.body,
  );
}

async function choose(name: keyof typeof files, { target }: Event): Promise<void> {
  files[name] = (target as HTMLInputElement).files?.[0];
  const { genesis, proof } = files;
  if (genesis === undefined || proof === undefined) return show(null);
  show(<p>{messages.busy}</p>);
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

function outcome(checked: CheckedProof): ComponentChildren {
  const steps = (
    <ol>
      {checked.steps.map((step) => (
        <li>{messages.step(step)}</li>
      ))}
    </ol>
  );
  if (!checked.isProven)
    return [
      <h2 class="refused">{messages.refused}</h2>,
      <p>{messages.refusal(checked.code)}</p>,
      <p>
        <code>{`${checked.code}: ${checked.why}`}</code>
      </p>,
    ];
  const rows = factRows(checked, (unixMs) => new Date(unixMs).toISOString(), messages.kind);
  return [
    <h2 class="proven">{messages.proven}</h2>,
    steps,
    checked.addresses.map((address) => (
      <p>
        {messages.household}
        <code>{address}</code>
      </p>
    )),
    <p>
      {`Block ${checked.height}: `}
      <code>{checked.blockHash}</code>
    </p>,
    checked.lines.length > 0 && checked.readings.length > 0 && <p>{messages.omission(checked.untradedWh)}</p>,
    (["readings", "lines", "records"] as const).map(
      (name) => rows[name].length > 0 && table(messages.headings(checked)[name], rows[name]),
    ),
  ];
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): ComponentChildren {
  const row = (tag: string, cells: readonly string[]) => <tr>{cells.map((cell) => h(tag, {}, cell))}</tr>;
  return (
    <section tabindex={0} aria-label={headings[0]}>
      <table>
        {row("th", headings)}
        {rows.map((cells) => row("td", cells))}
      </table>
    </section>
  );
}
