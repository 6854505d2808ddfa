/** `edso policy` checks, signs and shows the Regulator's policies, and `edso accounts` shows the balances. */

import { Command } from "commander";
import type { AccountsView, PoliciesView, PolicyView } from "../../api/money.ts";
import { CODES } from "../../codes/codes.ts";
import { AFTER_END_TEXTS } from "../../core/ledger/reports/policyWarning.ts";
import { coinsText, unitName } from "../../core/market/coins.ts";
import { NO_CREDIT_LIMIT } from "../../core/membership/policy.ts";
import type { BaseDependencies, CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { sumText } from "../shared/terminal/money.ts";
import { print } from "../shared/terminal/print.ts";
import { textTable } from "../shared/terminal/text.ts";
import { checkCommand, signCommand } from "./policyCheck.ts";

type ShowFlags = AgentFlags & { readonly all?: boolean; readonly interval?: string };

/** The selection of policies to show. */
type Choice =
  | { readonly kind: "all" }
  | { readonly kind: "in-force" }
  | { readonly kind: "interval"; readonly interval: number };

export function policyCommand(dependencies: CliDependencies): Command {
  const policy = new Command();
  withAgentOptions(policy.command("show"), "show the policy in force and its prices")
    .option("--all", "show every deployed policy")
    .option("--interval <n>", "show the policy that applies to this interval")
    .action((flags: ShowFlags) => show(flags, dependencies));
  return policy.addCommand(checkCommand(dependencies)).addCommand(signCommand(dependencies));
}

export function accountsCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command()).action(async (flags: AgentFlags) => {
    print(flags, dependencies, await agentOf(flags, dependencies).accounts(), accountsText);
  });
}

function policiesText(view: PoliciesView, choice: Choice): string {
  const shown = view.policies.filter((policy) => isChosen(policy, view, choice));
  if (shown.length === 0)
    return `no policy ${choice.kind === "all" ? "is deployed" : "is in force"}, so energy is billed later, at the next prices\n`;
  return shown.map((policy) => policyText(policy, view)).join("\n");
}

function accountsText(view: AccountsView): string {
  const { accounts, issued, height, currency = null } = view;
  const rows = accounts.map(({ name, balance, mayBuy }) => [
    name,
    sumText(balance, currency),
    mayBuy === null ? "" : mayBuy ? "may buy" : "over its credit limit: pays at least the supplier's price",
  ]);
  const lines = textTable(["account", unitName(currency), ""], rows, ["left", "right", "left"]);
  return [
    ...lines,
    "",
    `as of block ${height}; payments and credits add up to ${sumText(issued, currency)} ${unitName(currency)}`,
    "",
  ].join("\n");
}

async function show(flags: ShowFlags, dependencies: CliDependencies): Promise<void> {
  const view = await agentOf(flags, dependencies).policies();
  const choice: Choice =
    flags.interval === undefined
      ? { kind: flags.all === true ? "all" : "in-force" }
      : {
          kind: "interval",
          interval: wholeNumber("--interval", flags.interval, 0, Number.MAX_SAFE_INTEGER),
        };
  print(flags, dependencies, view, () => `${policiesText(view, choice)}${adviceText(view)}`);
}

function adviceText({ warning, policies }: PoliciesView): string {
  if (warning !== undefined) return `warning: ${warning.says}\nnext: ${CODES.PRICES_NOT_SET.next}\n`;
  return policies.some(({ currency }) => currency !== undefined)
    ? ""
    : "hint: amounts are in ledger units; to name a currency, run `edso tariff set --currency CODE`\n";
}

function isChosen(policy: PolicyView, view: PoliciesView, choice: Choice): boolean {
  switch (choice.kind) {
    case "all":
      return true;
    case "in-force":
      return policy.version === view.inForce;
    case "interval":
      return policy.from <= choice.interval && choice.interval < policy.to;
    default:
      return choice satisfies never;
  }
}

function policyText(policy: PolicyView, view: PoliciesView): string {
  const rows = policy.prices.map(({ from, trade, supplierSells, supplierBuys }) => [
    String(from),
    instant(from, view),
    coinsText(trade),
    coinsText(supplierSells),
    coinsText(supplierBuys),
  ]);
  const columns = ["interval", "from", "trade/kWh", "supplier sells", "supplier buys"];
  return [
    `policy ${policy.version}${policy.version === view.inForce ? ", in force" : ""}, priced by ${policy.pricing}${policy.currency === undefined ? "" : `, in ${policy.currency}`}`,
    `  period   intervals ${policy.from} to ${policy.to} (${instant(policy.from, view)} to ${instant(policy.to, view)})`,
    `  signed   ${policy.hash} by the Regulator ${view.regulator}`,
    `  prices   ${coinsText(policy.floor)} to ${coinsText(policy.cap)} per kWh; fee ${coinsText(policy.fee)} per kWh`,
    ...(view.bylaws && policy.version === view.inForce
      ? [`  bylaws   override the policy within its limits: ${view.bylaws}`]
      : []),
    `  feed-in  ${policy.feedInLimitWh === null ? "no limit" : `at most ${policy.feedInLimitWh} Wh per interval for the whole street`}`,
    `  credit   ${policy.creditLimit === `${NO_CREDIT_LIMIT}` ? "no limit" : `limit ${coinsText(policy.creditLimit)}`}${policy.creditLimits.map(({ member, limit }) => `; ${member} ${coinsText(limit)}`).join("")}`,
    `  supplier ${policy.supplierFuel}`,
    `  mix      ${policy.mixTarget.map(({ fuel, permille }) => `${fuel} ${permille / 10} %`).join(", ") || "no target"}${policy.reachMix ? "; the market follows this target" : ""}`,
    `  carbon   ${coinsText(policy.carbon.rate)} per kg; ${policy.carbon.grams.map(({ fuel, gramsPerKwh }) => `${fuel} ${gramsPerKwh} g/kWh`).join(", ") || "no emission factors"}`,
    ...(policy.standingCharge
      ? [`  standing charge ${coinsText(policy.standingCharge)} per flat per day`]
      : []),
    ...(policy.keepDays === undefined ? [] : [`  ledger   full blocks are kept for ${policy.keepDays} days`]),
    ...(policy.afterEnd === undefined ? [] : [`  expiry   ${AFTER_END_TEXTS[policy.afterEnd]}`]),
    ...(policy.gap === undefined ? [] : [`  metering difference rule: ${policy.gap}`]),
    ...(policy.nettingHours === undefined
      ? []
      : [`  outage   self-consumption is credited for up to ${policy.nettingHours} hours`]),
    ...policy.connectionRatings.map(({ member, ratingW }) => `  rating   ${member} ${ratingW} W`),
    ...textTable(columns, rows, ["right", "left", "right", "right", "right"]).map((line) => `  ${line}`),
    ...(policy.currency === undefined
      ? []
      : ["  These are the prices of one day. `edso tariff show` shows the whole week in local time."]),
    "",
  ].join("\n");
}

function instant(interval: number, { intervalMs }: PoliciesView): string {
  return `${new Date(interval * intervalMs).toISOString().slice(0, 19)}Z`;
}
