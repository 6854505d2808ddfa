/** The details of one statement line: its calculation, the meter readings behind it and its verification. */

import type { ComponentChildren } from "preact";
import type { LineView, ProofView } from "../../../api/household/accounts.ts";
import { amount, kwh, price, signedAmount } from "../../shared/format.ts";
import { button, faultText, quiet } from "../../shared/formControls.tsx";
import { startOf } from "../calendar.ts";
import type { Checked, Checks } from "../check.ts";
import {
  columns,
  figure,
  icon,
  intervalText,
  row,
  section,
  table,
  title,
  whenLoaded,
} from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { Live } from "../live.ts";
import { day, t, unitWord } from "../messages.ts";
import { ask } from "../queries.ts";
import { change, view } from "../view.ts";
import { lineAmount, lineTitle } from "./money.tsx";

export function why(live: Live, [reference = ""]: readonly string[]): ComponentChildren {
  const asked = ask<ProofView>(live, `proofs/${encodeURIComponent(reference)}`);
  return [
    <a class="back" href="#/money">
      {icon("back")}
      {t.screens.money}
    </a>,
    <div class="head">{title(asked.value === null ? t.screens.money : lineTitle(asked.value.line))}</div>,
    whenLoaded(live, asked, (proof) => {
      const { line, meters } = proof;
      const counted =
        meters.length > 0 &&
        section(laterTexts.why.meters, meters.map(counters), quiet(laterTexts.why.compare));
      return [
        figure(lineAmount(line), unitWord()),
        quiet(`${day(startOf(live.street, line.interval))}, ${intervalText(live, line.interval)}`),
        line.direct !== undefined && quiet(laterTexts.money.estimateText),
        columns([section(laterTexts.why.sum, sum(line)), counted], check(proof)),
      ];
    }),
  ];
}

function sum(line: LineView): ComponentChildren {
  const what =
    line.price === null
      ? lineTitle(line)
      : laterTexts.why.times(kwh(line.receivedWh + line.givenWh), price(line.price));
  const charges = (["fee", "carbon"] as const).map(
    (kind) =>
      line[kind] !== "0" && row(laterTexts.money.kinds[kind] ?? kind, signedAmount(-Number(line[kind]), 6)),
  );
  const isTrade = line.kind === "bought" || line.kind === "sold";
  return [
    table(
      [],
      [row(what, signedAmount(line.direct ?? line.amount, 6)), charges],
      row(
        line.direct === undefined ? laterTexts.money.total : laterTexts.money.estimate,
        signedAmount(line.direct ?? line.change, 6),
      ),
    ),
    isTrade && line.saved !== undefined && table([], row(laterTexts.money.savedTitle, amount(line.saved, 6))),
  ];
}

function counters({ role, startWh, endWh }: ProofView["meters"][number]): ComponentChildren {
  return endWh.map((end, register) => {
    const start = startWh[register] ?? 0;
    const name = laterTexts.counters[register === 0 ? role : "export"] ?? role;
    return table(
      [],
      [row(laterTexts.why.end, kwh(end)), row(laterTexts.why.start, kwh(start))],
      row(name, kwh(end - start)),
    );
  });
}

function check(proof: ProofView): ComponentChildren {
  const run = (isTampered: boolean) => () =>
    void import("../check.ts")
      .then(({ checkLine }) =>
        change({ checked: { checks: checkLine(proof, isTampered), isTampered }, fault: null }),
      )
      .catch(() => change({ checked: null, fault: laterTexts.why.failed }));
  const mayTamper = view.checked !== null && proof.meters.length > 0;
  return section(
    laterTexts.why.proof,
    <p>{laterTexts.why.proofText}</p>,
    <div class="buttons">
      {button(laterTexts.why.check, run(false), "main")}
      {mayTamper && button(laterTexts.why.tamper, run(true))}
    </div>,
    <div role="status">{view.checked !== null && results(view.checked)}</div>,
    view.fault !== null && faultText(view.fault),
    <details>
      <summary>{laterTexts.why.exact}</summary>
      <code>{`edso explain ${proof.line.reference}`}</code>
      {quiet(laterTexts.why.key)}
      {proof.publicKeys.map((key) => (
        <code>{key}</code>
      ))}
    </details>,
  );
}

function results({ checks, isTampered }: Checked): ComponentChildren {
  const items = Object.entries(checks).map(([name, fits]) => {
    const result = fits === null ? "none" : fits ? "well" : "warn";
    return (
      <li class={result}>
        {icon(result)}
        {laterTexts.why.checks[name as keyof Checks]}
        <b>{laterTexts.why.results[result]}</b>
      </li>
    );
  });
  const verdict = !Object.values(checks).includes(false)
    ? laterTexts.why.right
    : isTampered
      ? laterTexts.why.tampered
      : laterTexts.why.wrong;
  return [<ul class="checks">{items}</ul>, <p class="verdict">{verdict}</p>];
}
