/** The details of one statement line: its calculation, the meter readings behind it and its verification. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { LineView, ProofView } from "../../../api/household/accounts.ts";
import { onDemand } from "../../frame/onDemand.tsx";
import { Button, FaultText } from "../../shared/form.tsx";
import { amount, kwh, price, signedAmount } from "../../shared/format.ts";
import type { Checked, Checks } from "../check.ts";
import {
  Figure,
  Icon,
  type ScreenProps,
  Section,
  Title,
  type ValueRow,
  Values,
  WhenLoaded,
} from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { day, t } from "../messages.ts";
import { useLedger } from "../queries.ts";
import { lateRows, periodText } from "./lateEnergy.ts";
import { lineAmount, lineTitle } from "./money.tsx";

const WithReasons = onDemand(async () => (await import("./lateReasons.tsx")).loadLateReasons());

export function LineDetails({ live, route: [reference = ""] }: ScreenProps): VNode {
  const query = useLedger<ProofView>(live, `proofs/${encodeURIComponent(reference)}`);
  return (
    <>
      <a class="back" href="#/money">
        <Icon name="back" />
        {t.screens.money}
      </a>
      <div class="head">
        <Title>{query.value === null ? t.screens.money : lineTitle(query.value.line)}</Title>
      </div>
      <WhenLoaded live={live} query={query}>
        {(proof) => (
          <>
            <Figure value={lineAmount(proof.line)} />
            <p class="quiet">{periodText(live, proof.line, day)}</p>
            {proof.line.direct !== undefined && <p class="quiet">{laterTexts.money.estimateText}</p>}
            <div class="columns">
              <div class="stack">
                <Calculation line={proof.line} />
                <Reasons {...proof.line} />
                {proof.meters.length > 0 && <Readings {...proof} />}
              </div>
              <div class="stack">
                {proof.line.cause ? <Derivation line={proof.line} /> : <Verification proof={proof} />}
              </div>
            </div>
          </>
        )}
      </WhenLoaded>
    </>
  );
}

function Calculation({ line }: { readonly line: LineView }): VNode {
  const { why, money } = laterTexts;
  const what =
    line.price === null ? lineTitle(line) : why.times(kwh(line.receivedWh + line.givenWh), price(line.price));
  const priced: readonly ValueRow[] = line.late?.parts.length
    ? lateRows(line.late)
    : [[what, signedAmount(line.direct ?? line.amount, 6)]];
  const charges = (["fee", "carbon"] as const)
    .filter((kind) => line[kind] !== "0")
    .map((kind): ValueRow => [money.kinds[kind] ?? kind, signedAmount(-Number(line[kind]), 6)]);
  const sumName = line.direct === undefined ? money.total : money.estimate;
  const isTrade = line.kind === "bought" || line.kind === "sold";
  const saving = line.wouldSave ?? line.saved;
  const outside: (ValueRow | false)[] = [
    line.networkCharge !== undefined && [
      money.kinds["network-charge"] ?? "",
      signedAmount(-Number(line.networkCharge), 6),
    ],
    [line.wouldSave === undefined ? money.savedTitle : money.wouldSaveTitle, amount(saving ?? 0, 6)],
  ];
  return (
    <Section title={why.sum}>
      <Values rows={[...priced, ...charges]} sum={[sumName, signedAmount(line.direct ?? line.change, 6)]} />
      {isTrade && saving !== undefined && <Values rows={outside.filter((row) => row !== false)} />}
    </Section>
  );
}

function Readings({ meters, line }: Pick<ProofView, "meters" | "line">): VNode {
  const { why, counters } = laterTexts;

  // After a replacement, a catch-up reading continues the old meter's count, so no display has shown its closing value.
  const isCatchUp = line.late?.cause === "gap";
  const tables = meters.flatMap(({ role, startWh, endWh }) =>
    endWh.map((end, register) => {
      const start = startWh[register] ?? 0;
      const opening: ValueRow = [why.start, kwh(start)];
      const rows: ValueRow[] = isCatchUp ? [opening] : [[why.end, kwh(end)], opening];
      return (
        <Values rows={rows} sum={[counters[register === 0 ? role : "export"] ?? role, kwh(end - start)]} />
      );
    }),
  );
  return (
    <Section title={why.meters}>
      {tables}
      <p class="quiet">{isCatchUp ? why.catchUp : why.compare}</p>
    </Section>
  );
}

/** A difference is not in the ledger, so the browser has no signed bytes to verify. */
function Derivation({ line }: { readonly line: LineView }): VNode {
  return (
    <Section title={laterTexts.why.proof}>
      <p>{laterTexts.late.derived}</p>
      <code>edso explain {line.reference}</code>
    </Section>
  );
}

function Verification({ proof }: { readonly proof: ProofView }): VNode {
  const texts = laterTexts.why;
  const [outcome, setOutcome] = useState<Checked | "failed">();
  const verify = (isTampered: boolean) =>
    import("../check.ts")
      .then(({ checkLine }) => setOutcome({ checks: checkLine(proof, isTampered), isTampered }))
      .catch(() => setOutcome("failed"));
  const isChecked = typeof outcome === "object";
  return (
    <Section title={texts.proof}>
      <p>{texts.proofText}</p>
      <div class="buttons">
        <Button kind="main" onClick={() => verify(false)}>
          {texts.check}
        </Button>
        {isChecked && proof.meters.length > 0 && <Button onClick={() => verify(true)}>{texts.tamper}</Button>}
      </div>
      <div role="status">{isChecked && <Results {...outcome} />}</div>
      {outcome === "failed" && <FaultText>{texts.failed}</FaultText>}
      <details>
        <summary>{texts.exact}</summary>
        <code>edso explain {proof.line.reference}</code>
        <p class="quiet">{texts.key}</p>
        {proof.publicKeys.map((key) => (
          <code>{key}</code>
        ))}
      </details>
    </Section>
  );
}

function Results({ checks, isTampered }: Checked): VNode {
  const texts = laterTexts.why;
  const items = Object.entries(checks).map(([name, fits]) => {
    const result = fits === null ? "none" : fits ? "well" : "warn";
    return (
      <li class={result}>
        <Icon name={result} />
        {texts.checks[name as keyof Checks]}
        <b>{texts.results[result]}</b>
      </li>
    );
  });
  return (
    <>
      <ul class="checks">{items}</ul>
      <p class="verdict">{verdictText({ checks, isTampered })}</p>
    </>
  );
}

/** Calls an entry verified only if every check has run and passed. */
function verdictText({ checks, isTampered }: Checked): string {
  const texts = laterTexts.why;
  const results = Object.values(checks);
  if (results.includes(false)) return isTampered ? texts.tampered : texts.wrong;

  const passed = results.filter((result) => result === true).length;
  return passed === results.length ? texts.right : texts.partly(passed, results.length);
}

function Reasons({ late, cause }: LineView): VNode | null {
  if (!late && !cause) return null;
  return (
    <WithReasons>
      {({ LateReasons, DifferenceReason }) => (
        <>
          {late && <LateReasons late={late} />}
          {cause && <DifferenceReason cause={cause} />}
        </>
      )}
    </WithReasons>
  );
}
