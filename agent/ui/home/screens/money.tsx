/** The Money screen. It shows what was earned, paid and saved, the breakdown and the individual statement lines. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { LinesView, LineView, PeriodSums } from "../../../api/household/accounts.ts";
import type { IntervalRange } from "../../../api/household/endpoints.ts";
import { BillList, OwnBills, useOwnBills } from "../../ownBills/ownBills.tsx";
import { paymentReason } from "../../paymentReason.ts";
import { useAction } from "../../shared/action.ts";
import { Button, type Children, FaultText } from "../../shared/form.tsx";
import { amount, dateText, energy, minorDigits, minorUnit, signedAmount } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { beginOf } from "../calendar.ts";
import {
  type Fact,
  Facts,
  Head,
  Icon,
  intervalText,
  type ScreenProps,
  Section,
  WhenLoaded,
} from "../components.tsx";
import { type CsvPeriod, downloadCsv } from "../downloadCsv.ts";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type LiveProps } from "../live.ts";
import { shortDay, t } from "../messages.ts";
import { type Period, periodIn, Stepper } from "../periods.tsx";
import { type Bucket, rangeOf, useBuckets, useLedger } from "../queries.ts";
import {
  isKnown,
  isOnlyPossible,
  isPartlyCompared,
  isUnpriced,
  type Money,
  mergeSums,
  moneyOf,
  type Row,
  total,
} from "../sums.ts";
import { Amount, Balance } from "./balance.tsx";
import { periodText } from "./lateEnergy.ts";
import { MoneyNote } from "./moneyNote.tsx";
import { noPricesText } from "./prices.tsx";

const UNITS = ["day", "month", "year"] as const;

/** The average length of a day and of a month. */
const USUAL_MS = { day: 86_400_000, month: 2_629_746_000 };

const monthName = dateText({ month: "short" });

/** The colour and the energy field of each kind of line that involves energy. */
const KINDS: Readonly<Record<string, readonly [source: string, field: string]>> = {
  sold: ["neighbours", "toNeighbours"],
  bought: ["neighbours", "fromNeighbours"],
  "supplier-fed-in": ["grid", "toSupplier"],
  "supplier-bought": ["grid", "fromSupplier"],
  imbalance: ["street", "fromImbalance"],
};

type PeriodProps = LiveProps & Period & Readonly<{ buckets: readonly Bucket[]; settled: string }>;
type Lead = { readonly isLead: boolean };
type StatementProps = PeriodProps & Lead & Children & { readonly billsKey: string };
type SumsProps = Money & { readonly sums: PeriodSums };

export function MoneyScreen({ live, route }: ScreenProps): VNode {
  const period = periodIn(route, UNITS);
  const query = useBuckets(live, period.unit, period.back);
  const bills = useOwnBills(live.home.height);
  const billsKey = bills?.bills[0]?.hash ?? "";

  // The screen opens with one amount: the one to transfer, unless the user has chosen a period.
  const isBillFirst = route.length === 0 && Boolean(bills?.transfer);
  const isListInside = !bills?.transfer && query.value !== null;
  return (
    <>
      <Head screen="money" periods={UNITS} chosen={period.unit} />
      {bills && isBillFirst && <OwnBills view={bills} />}
      <Stepper live={live} screen="money" {...period} />
      <WhenLoaded live={live} query={query}>
        {(buckets, settled) => (
          <Statement
            live={live}
            {...period}
            buckets={buckets}
            settled={settled}
            isLead={!isBillFirst}
            billsKey={billsKey}
          >
            {bills && isListInside && <BillList view={bills} />}
          </Statement>
        )}
      </WhenLoaded>
      {bills && !isBillFirst && !isListInside && <OwnBills view={bills} />}
    </>
  );
}

/** Formats a line's amount. An interval's energy needs four decimal places, but a payment of whole cents does not. */
export function lineAmount({ kind, direct, change }: LineView): string {
  const isWholePayment = (kind === "payment" || kind === "issued") && Number(change) % minorUnit() === 0;
  return signedAmount(direct ?? change, isWholePayment ? undefined : 4);
}

export function lineTitle({ kind, counterparty, reason, isReversal, isRestOfCondition }: LineView): string {
  if (isRestOfCondition) return laterTexts.money.rest;
  if (reason !== null)
    return `${isReversal ? laterTexts.money.reversal : laterTexts.money.kinds.payment}: ${paymentReason(reason)}`;
  if (kind === "sold") return laterTexts.money.soldTo(homeName(counterparty ?? ""));
  return kind === "bought"
    ? laterTexts.money.boughtFrom(homeName(counterparty ?? ""))
    : (laterTexts.money.kinds[kind] ?? kind);
}

function Statement({ isLead, billsKey, children, ...props }: StatementProps): VNode {
  const { live, unit, back, buckets, settled } = props;
  const sums = mergeSums(buckets.map((bucket) => bucket.sums));
  const isEmpty = sums.intervals === 0;
  if (isEmpty || isUnpriced(live.home, sums))
    return (
      <>
        <p class="lead">{isEmpty ? t.nothing : noPricesText(live)}</p>
        <div class="columns">
          <div class="stack">
            <Balance live={live} billsKey={billsKey} isLead={isLead} />
            {children}
          </div>
        </div>
      </>
    );
  const range = rangeOf(live, unit, back);
  const rounded = moneyOf(sums, minorDigits());
  return (
    <div class="columns">
      <div class="stack">
        <Result live={live} {...rounded} sums={sums} settled={settled} isLead={isLead} />
        {sums.isProvisional && <p class="quiet">{t.money.provisional}</p>}
        {sums.differences && <p class="quiet">{laterTexts.money.withDifferences}</p>}
        <Balance live={live} billsKey={billsKey} isLead={false} />
        {children}
        <Breakdown {...rounded} sums={sums}>
          <CsvButton live={live} {...range} unit={unit === "week" ? "day" : unit} />
        </Breakdown>
      </div>
      <div class="stack">{unit === "day" ? <Lines live={live} {...range} /> : <Subtotals {...props} />}</div>
    </div>
  );
}

function CsvButton({ live, ...range }: LiveProps & CsvPeriod): VNode {
  const { isBusy, fault, run } = useAction();
  const [share, setShare] = useState(0);
  return (
    <>
      <Button onClick={() => run(() => downloadCsv(live.street, range, setShare).finally(() => setShare(0)))}>
        {isBusy ? t.busy : laterTexts.money.csv}
      </Button>
      {isBusy && <progress value={String(share)} aria-label={laterTexts.money.csv} />}
      {fault && <FaultText>{fault.text}</FaultText>}
    </>
  );
}

function Result({
  sums,
  settled,
  isLead,
  ...props
}: LiveProps & SumsProps & Lead & { readonly settled: string }): VNode {
  const { earned, paid, net, saved, wouldSave } = props;
  const texts = laterTexts.money;
  const netName = net >= 0 ? texts.netEarned : texts.netCost;
  const alone = net - (saved ?? 0) - (wouldSave ?? 0);
  const aloneText = (alone >= 0 ? texts.aloneEarned : texts.aloneCost)(amount(Math.abs(alone)));
  const isPossible = isOnlyPossible(props);
  const facts: Fact[] = [
    [t.money.earned, amount(earned)],
    [t.money.paid, amount(paid)],
    saved !== null && [netName, amount(Math.abs(net))],
    wouldSave !== null && [t.money.wouldSave, amount(wouldSave)],
  ];
  return (
    <Section title={isPossible ? texts.wouldSaveTitle : saved === null ? netName : texts.savedTitle}>
      <Amount isLead={isLead} value={amount((isPossible ? wouldSave : saved) ?? Math.abs(net))} />
      {saved !== null && !isPossible && (
        <p class="quiet">{isPartlyCompared(sums) ? texts.partial : aloneText}</p>
      )}
      {!isPossible && <Facts facts={facts} />}
      <MoneyNote {...props} />
      <p class="quiet">{settled}</p>
    </Section>
  );
}

function Breakdown({ children, ...money }: SumsProps & Children): VNode {
  const texts = laterTexts.money;
  if (money.supplier.length === 0)
    return (
      <Section title={texts.sources}>
        <Kinds {...money} rows={money.street} totalName={texts.total} />
        {children}
      </Section>
    );
  return (
    <>
      <Section title={isOnlyPossible(money) ? texts.ifRegistered(texts.inStreet) : texts.inStreet}>
        <Kinds {...money} rows={money.street} totalName={texts.change} />
      </Section>
      <Section title={isOnlyPossible(money) ? texts.ifRegistered(texts.withSupplier) : texts.withSupplier}>
        <Kinds {...money} rows={money.supplier} totalName={texts.estimate} />
        <p class="quiet">{texts.estimateText}</p>
        <div class="buttons">{children}</div>
      </Section>
    </>
  );
}

function Kinds(props: SumsProps & Readonly<{ rows: readonly Row[]; totalName: string }>): VNode {
  const { street, supplier, sums, rows, totalName } = props;
  const { kinds } = laterTexts.money;
  const energyText = ([kind]: Row) => {
    // Where the street paid the supplier for part of the period, neither list covers all of that energy.
    const isShared = [street, supplier].every((list) => list.some(([one]) => one === kind));
    return KINDS[kind] && !isShared && energy(sums.energyWh[KINDS[kind][1]] ?? 0);
  };
  const columns: Column<Row>[] = [
    {
      cell: ([kind]) => <span class={`key ${KINDS[kind]?.[0] ?? ""}`}>{kinds[kind] ?? kind}</span>,
      foot: totalName,
    },
    { cell: energyText },
    { cell: ([, micro]) => signedAmount(micro), foot: signedAmount(total(rows.map(([, micro]) => micro))) },
  ];
  const place = ([kind]: Row) => Object.keys(kinds).indexOf(kind);
  return <Table columns={columns} rows={[...rows].sort((one, other) => place(one) - place(other))} />;
}

function Lines({ live, from, to }: LiveProps & IntervalRange): VNode {
  const texts = laterTexts.money;
  const [end, setEnd] = useState<number | null>(null);
  const query = useLedger<LinesView>(live, `lines?from=${from}&to=${Math.max(from, end ?? to)}`);
  return (
    <Section title={texts.lines}>
      <p class="quiet">{texts.linesText}</p>
      <WhenLoaded live={live} query={query}>
        {({ lines, before }) => (
          <>
            <ul class="links">
              {lines.map((line) => (
                <Line key={line.reference} live={live} line={line} />
              ))}
            </ul>
            <div class="buttons">
              {before !== null && <Button onClick={() => setEnd(before)}>{texts.earlier}</Button>}
              {end !== null && <Button onClick={() => setEnd(null)}>{texts.newest}</Button>}
            </div>
          </>
        )}
      </WhenLoaded>
    </Section>
  );
}

function Line({ live, line }: LiveProps & { readonly line: LineView }): VNode {
  const isDirect = line.direct !== undefined;
  return (
    <li>
      <a href={`#/why/${line.reference}`}>
        <span>
          {lineTitle(line)}
          <small>
            {line.late || line.cause ? periodText(live, line, shortDay) : intervalText(live, line.interval)}
            {line.cause && ` · ${laterTexts.late.differences[line.cause]}`}
            {isDirect && ` · ${laterTexts.money.direct}`}
          </small>
        </span>
        <span>
          {isDirect ? <span>{lineAmount(line)}</span> : <b>{lineAmount(line)}</b>}
          <small>{line.kind in KINDS && energy(line.receivedWh + line.givenWh)}</small>
        </span>
        <Icon name="next" />
      </a>
    </li>
  );
}

/** Lists the days of a month or the months of a year, newest first, each with a link to its own screen. */
function Subtotals({ live, unit, buckets }: PeriodProps): VNode {
  const part = unit === "year" ? "month" : "day";
  const rows = buckets
    .filter(({ sums }) => sums.intervals > 0)
    .reverse()
    .map((bucket) => ({ ...bucket, ...moneyOf(bucket.sums, minorDigits()) }));

  // A phone has room for only one kind of saving, and the real one matters more.
  const saving = rows.some((row) => row.saved !== null && !isOnlyPossible(row)) ? "saved" : "wouldSave";
  const names = (["earned", "paid", saving] as const).filter((name) =>
    rows.some((row) => row[name] !== null),
  );

  const amounts = names.map(
    (name): Column<(typeof rows)[number]> => ({
      heading: t.money[name],
      cell: (row) => (row[name] === null ? "–" : amount(row[name])),
    }),
  );
  const link = ({ fromMs }: Bucket) => (
    <a href={`#/money/${part}/${Math.round((beginOf(part, live.todayMs) - fromMs) / USUAL_MS[part])}`}>
      {(part === "day" ? shortDay : monthName)(fromMs)}
    </a>
  );
  return (
    <Section title={part === "day" ? laterTexts.money.days : laterTexts.money.months}>
      <Table
        class="totals"
        columns={[{ heading: t.periods[part], cell: link }, ...amounts]}
        rows={rows}
        placeholder={({ sums }) => (isKnown(sums) ? undefined : t.unknown)}
      />
    </Section>
  );
}
