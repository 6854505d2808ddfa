/** `edso tariff show`: shows the prices that apply now, and those that are scheduled. */

import { Command } from "commander";
import type { ShownTariffView, TariffTermsView } from "../../api/printed/tariff.ts";
import type { TariffStepView, TariffView } from "../../api/tariff.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { tariffStreetOf } from "../../app/prices/tariffStreet.ts";
import { currentWeek } from "../../config/policy/weeklyPrices.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { sharingOf } from "../../core/membership/sharing.ts";
import { MAX_WEEKLY_PRICES, MINUTES_PER_DAY } from "../../core/membership/tariff.ts";
import { intervalIndex } from "../../core/units.ts";
import { clockText, LocalTime, machineTimeZone } from "../../input/localTime.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import {
  DAY_NAMES,
  PRICE_LABELS,
  startText,
  type TariffTerms,
  termLines,
} from "../shared/prices/tariffLines.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable } from "../shared/terminal/text.ts";

type Flags = AgentFlags & { readonly upcoming?: boolean };

export function showCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command("show"), "show the current and the scheduled prices")
    .option("--upcoming", "also list each change of price in the next two days")
    .action((flags: Flags) => show(flags, dependencies));
}

async function show(flags: Flags, dependencies: BaseDependencies): Promise<void> {
  const agent = agentOf(flags, dependencies);
  const [view, { members }] = await Promise.all([agent.tariff(), agent.charter()]);
  const zone = view.timeZone ?? machineTimeZone(dependencies.env);
  const steps = view.steps.filter(({ to }) => to > view.nextInterval);
  const now = steps.find(({ from }) => from <= view.nextInterval);
  const terms = termsFrom(view, now, zone);
  const nameOf = (id: string) => members.find(({ address }) => address === id)?.name ?? id;
  const shown: ShownTariffView = { ...view, terms: terms.map((one) => termsView(one, view, now)) };
  const lines = [
    now === undefined
      ? `${view.street} has no prices now, so energy is billed later, at the next prices.`
      : nowLine(view, now),
    ...terms.flatMap((one) => {
      const { version, from } = one.policy;
      const state = version === now?.policyVersion ? "in force since" : "scheduled from";
      const heading = `policy ${version}, ${state} ${startText(from, zone, view.intervalMs)}`;
      return [
        "",
        view.timeZone === null ? `${heading} (${zone})` : heading,
        ...termLines(one, { ...view, nameOf }),
      ];
    }),
    ...(flags.upcoming === true && steps.length > 0 ? ["", ...stepLines(view, steps, zone)] : []),
    ...(view.credit === undefined ? [] : ["", `Source of the day-ahead prices: ${view.credit}`]),
    ...nextLines(view, terms),
  ];
  print(flags, dependencies, shown, () => lines.map((line) => `${escapeControls(line)}\n`).join(""));
}

/** Returns the terms of the policy in force, followed by those of the scheduled policies. */
function termsFrom(view: TariffView, now: TariffStepView | undefined, zone: string): readonly TariffTerms[] {
  const { deployed } = tariffStreetOf(view, 0);
  const next = intervalIndex(view.nextInterval);
  const time = new LocalTime(zone);
  return sortedByStart(deployed.map((policy) => ({ policy })))
    .filter(({ version, from }) => version === now?.policyVersion || from > next)
    .map((policy) => ({ policy, week: currentWeek(policy, next, time, view.intervalMs) }));
}

function nowLine({ street, currency, mode }: TariffView, now: TariffStepView): string {
  const trade = now.trade === null ? "by auction" : shortCoins(now.trade);
  const supplier = `, supplier sells ${shortCoins(now.supplierSells)}, supplier buys ${shortCoins(now.supplierBuys)}`;
  return `${street} now, in ${currency ?? "units"}/kWh: trade ${trade}${mode === "grid-tied" ? supplier : ""}`;
}

function stepLines(view: TariffView, steps: readonly TariffStepView[], zone: string): readonly string[] {
  const { trade, supplierSells, supplierBuys } = PRICE_LABELS;
  const columns = view.mode === "grid-tied" ? 4 : 2;
  const rows = steps.map((step) => [
    startText(Math.max(step.from, view.nextInterval), zone, view.intervalMs),
    step.trade === null ? "by auction" : shortCoins(step.trade),
    shortCoins(step.supplierSells),
    shortCoins(step.supplierBuys),
  ]);
  return figureTable(
    ["from", trade, supplierSells, supplierBuys].slice(0, columns),
    rows.map((row) => row.slice(0, columns)),
  );
}

function nextLines(view: TariffView, terms: readonly TariffTerms[]) {
  const { currency, mode, protocolVersion } = view;
  if (currency !== null) {
    if (terms.length === 0 || sharingOf(view, terms.at(-1)?.policy.tariff) !== null) return [];
    const upgrade = protocolVersion < SINCE.communities ? "`edso admin upgrade`, and then " : "";
    return [
      "",
      `next: to say if the street is registered, the GridAdmin runs ${upgrade}\`edso tariff set --sharing HOW\``,
    ];
  }
  const prices = mode === "grid-tied" ? " --supplier-sells PRICE --supplier-buys PRICE" : " --trade PRICE";
  const upgrade = protocolVersion < SINCE.tariffs ? "`edso admin upgrade`, and then " : "";
  const [purpose, options] = terms.length === 0 ? ["set prices", prices] : ["name a currency", ""];
  return [
    "",
    `next: to ${purpose}, the GridAdmin runs ${upgrade}\`edso tariff set --currency CODE${options}\``,
  ];
}

function termsView({ policy, week }: TariffTerms, view: TariffView, now?: TariffStepView): TariffTermsView {
  const { version, tariff, pricing, fee, floor, cap, creditLimit, standingCharge = 0n } = policy;
  return {
    policyVersion: version,
    isInForce: version === now?.policyVersion,
    starts: new Date(policy.from * view.intervalMs).toJSON(),
    currency: tariff?.currency ?? null,
    supplierPaidBy: tariff?.supplierPaidBy ?? "street",
    sharing: sharingOf(view, tariff),
    networkCharge: `${tariff?.community?.networkCharge ?? 0n}`,
    pricing,
    week: (week.length > MAX_WEEKLY_PRICES ? [] : week).map(
      ({ minute, trade, supplierSells, supplierBuys }) => ({
        day: DAY_NAMES[Math.floor(minute / MINUTES_PER_DAY)] ?? "Sun",
        from: clockText(minute % MINUTES_PER_DAY),
        trade: `${trade}`,
        supplierSells: `${supplierSells}`,
        supplierBuys: `${supplierBuys}`,
      }),
    ),
    fee: `${fee}`,
    floor: `${floor}`,
    cap: `${cap}`,
    creditLimit: `${creditLimit}`,
    standingCharge: `${standingCharge}`,
    datedPublisher: tariff?.dated?.publisher ?? null,
  };
}
