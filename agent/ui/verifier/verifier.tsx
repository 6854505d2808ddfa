/**
 * The proof verifier. It takes a genesis file and a proof, and shows each verification step and the proven
 * facts.
 */

import { render, type VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { type CheckedProof, checkProof } from "../../core/ledger/proofs/checkProof.ts";
import { factRows } from "../../core/ledger/proofs/factRows.ts";
import { MAX_PROOF_BYTES } from "../../core/ledger/proofs/proofFile.ts";
import { MAX_GENESIS_FILE_BYTES } from "../../core/membership/genesisFile.ts";
import { language } from "../shared/locale.ts";
import { Table } from "../shared/table.tsx";
import { translated } from "../shared/translated.ts";
import { VERIFIER_TEXTS } from "./verifierTexts.ts";

const messages = translated(VERIFIER_TEXTS);

/** Long enough for the browser to paint the busy message. */
const DRAW_MS = 50;

type Cells = readonly string[];
type Files = { readonly genesis: File; readonly proof: File };

document.documentElement.lang = language;
document.title = messages.title;
document.body.replaceChildren();
render(<Verifier />, document.body);

function Verifier(): VNode {
  const [genesis, setGenesis] = useState<File>();
  const [proof, setProof] = useState<File>();
  return (
    <main>
      <h1>{messages.title}</h1>
      <p>{messages.lead}</p>
      <label>
        {messages.genesis}
        <input type="file" id="genesis" onChange={(event) => setGenesis(event.currentTarget.files?.[0])} />
      </label>
      <label>
        {messages.proof}
        <input type="file" id="proof" onChange={(event) => setProof(event.currentTarget.files?.[0])} />
      </label>
      <div role="status">{genesis && proof && <Verification genesis={genesis} proof={proof} />}</div>
    </main>
  );
}

function Verification({ genesis, proof }: Files): VNode {
  const [checked, setChecked] = useState<CheckedProof | null>(null);
  useLayoutEffect(() => {
    let isCurrent = true;
    setChecked(null);
    setTimeout(async () => {
      const read = await Promise.all([
        bytesOf(proof, MAX_PROOF_BYTES),
        bytesOf(genesis, MAX_GENESIS_FILE_BYTES),
      ]);
      if (isCurrent) setChecked(checkProof(...read));
    }, DRAW_MS);
    return () => {
      isCurrent = false;
    };
  }, [genesis, proof]);
  return checked === null ? <p>{messages.busy}</p> : <Outcome checked={checked} />;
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

function Outcome({ checked }: { readonly checked: CheckedProof }): VNode {
  if (!checked.isProven)
    return (
      <>
        <h2 class="refused">{messages.refused}</h2>
        <p>{messages.refusal(checked.code)}</p>
        <p>
          <code>{messages === VERIFIER_TEXTS.en ? `${checked.code}: ${checked.why}` : checked.code}</code>
        </p>
      </>
    );
  const rows = factRows(checked, (unixMs) => new Date(unixMs).toISOString(), messages.kind);
  return (
    <>
      <h2 class="proven">{messages.proven}</h2>
      <ol>
        {checked.steps.map((step) => (
          <li>{messages.step(step)}</li>
        ))}
      </ol>
      {checked.addresses.map((address) => (
        <p>
          {messages.household}
          <code>{address}</code>
        </p>
      ))}
      <p>
        Block {checked.height}: <code>{checked.blockHash}</code>
      </p>
      {checked.lines.length > 0 && checked.readings.length > 0 && (
        <p>{messages.omission(checked.untradedWh)}</p>
      )}
      {(["readings", "lines", "records"] as const).map(
        (name) =>
          rows[name].length > 0 && <Facts headings={messages.headings(checked)[name]} rows={rows[name]} />,
      )}
    </>
  );
}

function Facts({ headings, rows }: Readonly<{ headings: Cells; rows: readonly Cells[] }>): VNode {
  const columns = headings.map((heading, at) => ({ heading, cell: (row: Cells) => row[at] }));
  return (
    <section tabindex={0} aria-label={headings[0]}>
      <Table columns={columns} rows={rows} />
    </section>
  );
}
