/** `edso surplus evcc` and `edso surplus home-assistant`: print a controller's configuration with a new key. */

import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import {
  type ControlledGateway,
  type ControllerFile,
  evccSettings,
  homeAssistantSettings,
  WATTS,
} from "../../app/surplus/controllers.ts";
import { privateOrigin } from "../../base/httpsAddress.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import { pageUrls, SERVICE_PAGE } from "../gateway/pageWelcome.ts";
import { type BaseDependencies, withMeters } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { ownerAccessOf } from "../shared/options/ownerFilesOption.ts";
import { wholeNumber } from "../shared/options/values.ts";

const URL_OPTION = "--gateway-url <url>";

type UrlFlags = GatewayFlags & { readonly gatewayUrl?: string };
type SwitchFlags = UrlFlags & Readonly<Record<"device" | "watts" | "switch" | "powerSensor", string>>;

export function evccCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("evcc"))
    .description("print the settings for evcc, with a new API key")
    .option(URL_OPTION, "where evcc reaches this gateway (default: its IP address)")
    .action((flags: UrlFlags) => printForEvcc(flags, dependencies));
}

export function homeAssistantCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("home-assistant"))
    .description("print automations for Home Assistant, with a new API key")
    .requiredOption("--switch <entity>", "the device's switch, such as switch.heater")
    .requiredOption(
      "--power-sensor <entity>",
      "the sensor of the device's power, such as sensor.heater_power",
    )
    .requiredOption("--watts <W>", "the power that the device draws while it runs")
    .option("--device <device>", "the name under which the device claims power", "heater")
    .option(URL_OPTION, "where the controller reaches this gateway (default: its .local name)")
    .action((flags: SwitchFlags) => printForHomeAssistant(flags, dependencies));
}

async function printForEvcc(flags: UrlFlags, dependencies: BaseDependencies): Promise<void> {
  const gateway = await gatewayOf(flags, dependencies);

  // evcc's releases resolve names without Avahi, so they usually cannot find a .local name.
  const [named, numeric] = gatewayUrls(flags, gateway.config);
  const url = numeric ?? named ?? "";
  const settings = await evccSettings(url, gateway);

  printFile(settings, dependencies);
  if (flags.gatewayUrl === undefined)
    dependencies.terminal.error(
      `evcc will ask ${privateOrigin(url)}. Reserve this gateway's IP address in your router, or choose another with --gateway-url.\n`,
    );
  if (settings.devices.grid === undefined)
    dependencies.terminal.error("The street has no currency, so the tariffs are left out.\n");
}

async function printForHomeAssistant(flags: SwitchFlags, dependencies: BaseDependencies): Promise<void> {
  const gateway = await gatewayOf(flags, dependencies);
  const wanted = {
    gatewayUrl: gatewayUrls(flags, gateway.config)[0] ?? "",
    device: flags.device,
    ratedW: wholeNumber("--watts", flags.watts, WATTS.least, WATTS.most),
    switchEntity: flags.switch,
    powerEntity: flags.powerSensor,
  };
  printFile(await homeAssistantSettings(wanted, gateway), dependencies);
}

async function gatewayOf(flags: GatewayFlags, dependencies: BaseDependencies): Promise<ControlledGateway> {
  const config = configOf(flags, await withMeters(dependencies));
  return { ...dependencies, config, owner: () => ownerAccessOf(flags, dependencies, "surplus") };
}

function printFile({ keyName, text }: ControllerFile, { terminal }: BaseDependencies): void {
  terminal.error(
    `The output contains the new API key "${keyName}". An earlier key of that name no longer works.\n`,
  );
  terminal.out(text);
}

/** Returns the given URL, or else the .local name and then the IP addresses. */
function gatewayUrls({ gatewayUrl }: UrlFlags, { dataDirectory, page }: Config): readonly string[] {
  const port = dataDirectory === SERVICE_PAGE.dataDirectory ? SERVICE_PAGE.port : page.port;
  if (gatewayUrl === undefined && port === 0)
    throw usageError(
      "the web UI is turned off, so no controller can reach it",
      "set page.port, or give --gateway-url",
    );
  return gatewayUrl === undefined ? pageUrls(port, null) : [gatewayUrl];
}
