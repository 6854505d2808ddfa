/** Connects a controller to the surplus signal: it gets a new device key, and its settings with that key in them. */

import { privateOrigin } from "../../base/httpsAddress.ts";
import type { Config } from "../../config/settings/schema.ts";
import { DEVICE_NAME, DEVICE_NAME_FORM, EVCC_DEVICE } from "../../core/surplus/deviceNames.ts";
import { createKey, type OwnerAccess } from "../access/ownerAccess.ts";
import type { GatewayAccess } from "../dependencies.ts";
import { AppError, usageError } from "../failures/appError.ts";
import { type EvccDevices, evccConfig, evccDevices } from "./evccConfig.ts";
import { homeAssistantPackage, packageName, type SwitchedDevice } from "./homeAssistantPackage.ts";

export type ControlledGateway = Pick<GatewayAccess, "agentClient" | "nowMs"> & {
  readonly config: Config;
  /** It is called once everything else has been checked. */
  owner(): OwnerAccess;
};

/** A file for the controller. Its key replaces an earlier one of the name `keyName`. */
export type ControllerFile = { readonly keyName: string; readonly fileName: string; readonly text: string };
export type EvccSettings = ControllerFile & { readonly devices: EvccDevices };

/** The range of a claim. */
export const WATTS = { least: 100, most: 44_000 } as const;
const GATEWAY_URL = /^https?:\/\/([\w.-]{1,253}|\[[\da-fA-F:]+\])(:\d{1,5})?\/?$/;

/** @throws AppError `CLI_USAGE`, whose detail names the `field` if one is wrong; ApiError if no agent runs */
export async function evccSettings(url: string, gateway: ControlledGateway): Promise<EvccSettings> {
  const { config } = gateway;
  if (config.surplus?.evcc === undefined)
    throw usageError(
      "edso.yaml does not name an evcc, so nothing would claim power for it",
      "give evcc's address, as in `edso config set surplus.evcc.url http://evcc.local:7070`",
    );
  const address = addressOf(url, config);
  const { currency } = await gateway.agentClient(config.api.socket).tariff();
  const connection = { ...address, currency, key: await newKey(EVCC_DEVICE, gateway) };
  const devices = evccDevices(connection);
  return {
    keyName: keyNameOf(EVCC_DEVICE),
    fileName: "edso-evcc.yaml",
    text: evccConfig(connection),
    devices,
  };
}

/** @throws AppError `CLI_USAGE`, whose detail names the `field` if one is wrong */
export async function homeAssistantSettings(
  asked: Omit<SwitchedDevice, "gatewayName" | "key" | "acceptsAnyCertificate">,
  gateway: ControlledGateway,
): Promise<ControllerFile> {
  const { config } = gateway;
  const { device, ratedW, switchEntity, powerEntity } = asked;
  if (config.mqtt === undefined)
    throw usageError(
      "edso.yaml has no mqtt section, so Home Assistant would get no advice",
      "connect the gateway to Home Assistant's MQTT broker first",
    );
  if (config.lines.some(({ meters }) => meters.some(({ point }) => point !== undefined)))
    throw usageError(
      "a site publishes no advice for single devices over MQTT",
      "give the controller a key from `edso owner key NAME --device DEVICE`, and let it use the HTTP API",
    );
  const address = addressOf(asked.gatewayUrl, config);
  if (!Number.isInteger(ratedW) || ratedW < WATTS.least || ratedW > WATTS.most)
    throw invalid("ratedW", "--watts", ratedW, `use a whole number from ${WATTS.least} to ${WATTS.most}`);
  checkEntity("switchEntity", "--switch", switchEntity, "switch");
  checkEntity("powerEntity", "--power-sensor", powerEntity, "sensor");
  const key = await deviceKey(device, gateway);
  const text = homeAssistantPackage({ ...asked, ...address, gatewayName: config.name, key });
  return { keyName: keyNameOf(device), fileName: `${packageName(device)}.yaml`, text };
}

/**
 * Returns a new key with which any controller can claim for one device. Two controllers with one name would overwrite
 * each other's claim, so the gateway's own names are refused.
 *
 * @throws AppError `CLI_USAGE`
 */
export async function deviceKey(device: string, gateway: ControlledGateway): Promise<string> {
  const relays = gateway.config.lines.flatMap(({ boostRelays = [] }) =>
    boostRelays.map((relay) => relay.device),
  );
  if ([EVCC_DEVICE, ...relays].includes(device)) {
    const advice = {
      why: `the gateway itself claims as ${device}`,
      fix: "choose another name with --device",
    };
    throw new AppError("CLI_USAGE", { ...advice, field: "device" });
  }
  if (!DEVICE_NAME.test(device)) throw invalid("device", "--device", device, `use ${DEVICE_NAME_FORM}`);
  return newKey(device, gateway);
}

function newKey(device: string, { owner, nowMs }: ControlledGateway): Promise<string> {
  return createKey(owner(), keyNameOf(device), { device, createdAtMs: nowMs() });
}

function keyNameOf(device: string): string {
  return `surplus ${device}`;
}

/** Neither evcc nor Home Assistant can be given a certificate to trust, so they can verify only that of a proxy. */
function addressOf(
  url: string,
  { page }: Config,
): Pick<SwitchedDevice, "gatewayUrl" | "acceptsAnyCertificate"> {
  if (!GATEWAY_URL.test(url) || !URL.canParse(url))
    throw invalid("gatewayUrl", "--gateway-url", url, "use an address such as http://192.168.1.20");

  const gatewayUrl = privateOrigin(url);
  return { gatewayUrl, acceptsAnyCertificate: gatewayUrl.startsWith("https:") && gatewayUrl !== page.origin };
}

function checkEntity(field: string, option: string, text: string, domain: string): void {
  if (!new RegExp(`^${domain}\\.[a-z0-9]+(_[a-z0-9]+)*$`).test(text))
    throw invalid(field, option, text, `use an entity id such as ${domain}.heater`);
}

function invalid(field: string, option: string, value: unknown, fix: string): AppError {
  return new AppError("CLI_USAGE", { why: `invalid ${option} ${JSON.stringify(value)}`, fix, field });
}
