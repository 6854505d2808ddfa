/** `edso offer`: offers this household's battery or generator to the street, with a quantity and a price. */

import { Argument, Command, Option } from "commander";
import type { OfferRequest } from "../../api/grid.ts";
import { usageError } from "../../app/failures/appError.ts";
import { MAX_PRICE } from "../../core/codec.ts";
import { DEVICE_ACTIONS, type DeviceAction } from "../../core/grid/deviceOffer.ts";
import { MAX_GRID_WH } from "../../core/grid/periods.ts";
import { offerText } from "../../core/ledger/reports/gridText.ts";
import { FUELS, type Fuel } from "../../core/membership/meterRoles.ts";
import { intervalIndex } from "../../core/units.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { agentCurrency } from "../shared/options/agentCurrency.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { type PeriodFlags, timeOf, wantedPeriod } from "../shared/options/period.ts";
import { coinsOption, wholeNumber } from "../shared/options/values.ts";
import { print, waitingText } from "../shared/terminal/print.ts";

type DeviceFlags = AgentFlags & { readonly fuel?: Fuel };
type OfferFlags = DeviceFlags &
  PeriodFlags & {
    readonly wh: string;
    readonly price: string;
    readonly minimum?: string;
    readonly total?: string;
  };

const DESCRIPTIONS: Readonly<Record<DeviceAction, string>> = {
  discharge: "offer to discharge the battery at or above a price",
  charge: "offer to charge from the surplus at or below a price",
  run: "offer to run a generator at or above a price",
};
const WITHDRAWN = { wh: 0, totalWh: null, price: "0", from: null, to: null };

export function offerCommand(dependencies: BaseDependencies): Command {
  const offer = new Command();
  for (const action of DEVICE_ACTIONS) offer.addCommand(placeOfferCommand(action, dependencies));
  return offer.addCommand(
    withAgentOptions(new Command("withdraw"), "withdraw an offer; existing dispatches still apply")
      .addArgument(new Argument("<action>", "kind of offer to withdraw").choices(DEVICE_ACTIONS))
      .addOption(fuelOption())
      .action((action: DeviceAction, flags: DeviceFlags) =>
        place(flags, dependencies, { ...deviceOf(action, flags), ...WITHDRAWN }),
      ),
  );
}

function placeOfferCommand(action: DeviceAction, dependencies: BaseDependencies): Command {
  const command = withAgentOptions(new Command(action), DESCRIPTIONS[action])
    .requiredOption("--wh <wh>", "maximum Wh per interval")
    .requiredOption("--price <price>", "price per kWh, with up to six decimals")
    .option(
      "--minimum <wh>",
      "minimum Wh per interval, such as a generator's shortest run (default: no minimum)",
    )
    .option("--total <wh>", "maximum Wh over all intervals (default: no limit)")
    .option("--from <time>", "start at this day, time or interval (default: now)")
    .option("--to <time>", "end before this day, time or interval (default: until withdrawn)")
    .option("--time-zone <zone>", "time zone of --from and --to (default: this computer's)");
  if (action === "run") command.addOption(fuelOption());
  return command.action(async (flags: OfferFlags) => {
    const energy = (option: string, text: string) => wholeNumber(option, text, 1, Number(MAX_GRID_WH));
    const offer = {
      ...deviceOf(action, flags),
      wh: energy("--wh", flags.wh),
      ...(flags.minimum !== undefined && { leastWh: energy("--minimum", flags.minimum) }),
      totalWh: flags.total === undefined ? null : energy("--total", flags.total),
      price: `${coinsOption("--price", flags.price, { least: -MAX_PRICE, most: MAX_PRICE })}`,
    };
    const { intervalMs, nextInterval } = await agentOf(flags, dependencies).grid();
    const street = { intervalMs, firstInterval: intervalIndex(nextInterval) };
    await place(flags, dependencies, {
      ...offer,
      ...wantedPeriod(flags, timeOf(flags, dependencies, "local"), street, dependencies.nowMs()),
    });
  });
}

function fuelOption(): Option {
  return new Option("--fuel <fuel>", "energy source that the generator's meter is enrolled with").choices(
    FUELS.filter((fuel) => fuel !== "battery"),
  );
}

function deviceOf(action: DeviceAction, { fuel }: DeviceFlags): Pick<OfferRequest, "action" | "fuel"> {
  if (action === "run" && fuel === undefined)
    throw usageError(
      "an offer for a generator needs the generator's fuel",
      "add --fuel, such as --fuel biogas",
    );
  return { action, fuel: fuel ?? "battery" };
}

async function place(
  flags: AgentFlags,
  dependencies: BaseDependencies,
  request: OfferRequest,
): Promise<void> {
  const agent = agentOf(flags, dependencies);
  const view = await agent.placeOffer(request);
  const currency = await agentCurrency(agent);
  print(
    flags,
    dependencies,
    view,
    () => `${waitingText({ ...view, kind: "offer" })}${offerText(request, currency)}\n`,
  );
}
