/** `edso bid`: sets this household's price limit, quantity and preferred source in the street's auction. */

import { Command, Option } from "commander";
import type { BidRequest, BidsView } from "../../api/bids.ts";
import type { TransactionView } from "../../api/governance.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { MAX_PRICE } from "../../core/codec.ts";
import { isAgentError } from "../../core/errors.ts";
import { type Currency, coinsText, coinsWithUnit, unitName } from "../../core/market/coins.ts";
import { FUELS, MEMBER_NAME } from "../../core/membership/enrolment.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { agentCurrency } from "../shared/options/agentCurrency.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { coinsOption, wholeNumber } from "../shared/options/values.ts";
import { print, waitingText } from "../shared/terminal/print.ts";
import { textTable } from "../shared/terminal/text.ts";

type BidFlags = AgentFlags & {
  readonly limit: string;
  readonly cap: string;
  readonly from?: string;
  readonly to?: string;
  readonly near?: string;
  readonly fuel?: (typeof FUELS)[number];
};

const FIXES: Readonly<Record<string, string>> = {
  BID_WINDOW: "choose a --to that is later than --from and later than the interval shown by `edso bid list`",
  BID_NOT_STANDING: "this household has no active bid on that side; see `edso bid list`",
  BID_NOT_MEMBER: "wait until the street has admitted this gateway; `edso status` shows when it has",
};
const SIDES = ["sell", "buy"] as const;
/** The largest quantity of a bid. Sums of such quantities still fit into 64 bits. */
const MAX_CAP_WH = 1_000_000_000_000;
const MAX_INTERVAL = 999_999_999_999_999;

export function bidCommand(dependencies: BaseDependencies): Command {
  const bid = new Command();
  for (const side of SIDES) bid.addCommand(placeBidCommand(side, dependencies));
  bid.addCommand(
    withAgentOptions(new Command("list"), "list the active bids and the allowed price range").action(
      async (flags: AgentFlags) => {
        const agent = agentOf(flags, dependencies);
        const view = await agent.bids();
        const currency = await agentCurrency(agent);
        print(flags, dependencies, view, () => bidsText(view, unitName(currency)));
      },
    ),
  );
  bid.addCommand(
    withAgentOptions(new Command("withdraw"), "withdraw a bid and accept any price again")
      .addOption(
        new Option("--side <side>", "side of the bid to withdraw").choices(SIDES).makeOptionMandatory(),
      )
      .action(async (flags: AgentFlags & { readonly side: BidRequest["side"] }) => {
        const nothing = { limit: "0", capWh: 0, from: null, to: null, area: null, fuel: null };
        const view = await place(flags, dependencies, { side: flags.side, ...nothing });
        print(flags, dependencies, view, waitingText);
      }),
  );
  return bid;
}

function placeBidCommand(side: BidRequest["side"], dependencies: BaseDependencies): Command {
  const [atLeast, most] = side === "sell" ? ["or above", "sold"] : ["or below", "bought"];
  const command = withAgentOptions(new Command(side), `bid to ${side} at your price limit ${atLeast}`)
    .requiredOption("--limit <price>", "price limit per kWh, with up to six decimals")
    .requiredOption("--cap <wh>", `maximum Wh ${most} per interval`)
    .option("--from <interval>", "first interval of the bid (default: the next one)")
    .option("--to <interval>", "end before this interval (default: until withdrawn)");
  if (side === "buy")
    command
      .option("--near <area>", "prefer sellers in this area of the street")
      .addOption(new Option("--fuel <fuel>", "prefer this energy source").choices(FUELS));
  return command.action(async (flags: BidFlags) => {
    const request = requestOf(side, flags);
    const view = await place(flags, dependencies, request);
    const currency = await agentCurrency(agentOf(flags, dependencies));
    print(flags, dependencies, view, () => waitingText(view) + requestText(request, currency));
  });
}

async function place(
  flags: AgentFlags,
  dependencies: BaseDependencies,
  request: BidRequest,
): Promise<TransactionView> {
  try {
    return await agentOf(flags, dependencies).placeBid(request);
  } catch (error) {
    const code = isAgentError(error) && error.code === "API_REFUSED" ? String(error.detail.apiCode) : "";
    const fix = FIXES[code];
    if (!isAgentError(error) || fix === undefined) throw error;
    throw new AppError("BID_REFUSED", { bidCode: code, why: `${code}: ${error.detail.reason}`, fix }, error);
  }
}

function requestOf(side: BidRequest["side"], { limit, cap, from, to, near, fuel }: BidFlags): BidRequest {
  if (near !== undefined && !MEMBER_NAME.test(near))
    throw usageError(`invalid --near ${JSON.stringify(near)}`, "use an area name from a gateway's enrolment");
  const interval = (option: string, text: string | undefined) =>
    text === undefined ? null : wholeNumber(option, text, 0, MAX_INTERVAL);
  return {
    side,
    limit: `${coinsOption("--limit", limit, { least: -MAX_PRICE, most: MAX_PRICE })}`,
    capWh: wholeNumber("--cap", cap, 1, MAX_CAP_WH),
    from: interval("--from", from),
    to: interval("--to", to),
    area: near ?? null,
    fuel: fuel ?? null,
  };
}

/** Repeats the bid as it was understood, so that the user notices a quantity in Wh that was meant as kWh. */
function requestText({ side, limit, capWh }: BidRequest, currency: Currency): string {
  const price = `${coinsWithUnit(limit, currency)} per kWh or ${side === "sell" ? "more" : "less"}`;
  return `${side} up to ${capWh} Wh (${capWh / 1_000} kWh) per interval, for ${price}\n`;
}

function bidsText({ own, nextInterval, pricing, bids }: BidsView, unit: string): string {
  const rows = bids.map(({ member, side, limit, capWh, from, to, area, fuel }) => [
    member === own ? `${member} (own)` : member,
    side,
    coinsText(limit),
    `${capWh}`,
    `${from}`,
    to === null ? "-" : `${to}`,
    [area, fuel].filter((preference) => preference !== null).join(", ") || "-",
  ]);
  const table = textTable(["member", "side", `${unit}/kWh`, "Wh", "from", "to", "prefers"], rows, [
    "left",
    "left",
    "right",
    "right",
    "right",
    "right",
    "left",
  ]);
  return `${[pricingText(pricing, nextInterval, unit), "", ...(rows.length === 0 ? ["no active bids"] : table)].join("\n")}\n`;
}

function pricingText(pricing: BidsView["pricing"], nextInterval: number, unit: string): string {
  const where = `interval ${nextInterval}`;
  if (pricing === null) return `${where}: no policy is in force, so bids have no effect`;
  if (pricing.kind === "schedule")
    return `${where}: prices follow the tariff schedule, so bids have no effect`;
  return `${where}: auction between ${coinsText(pricing.floor)} and ${coinsText(pricing.cap)} ${unit}/kWh`;
}
