/** Searches for Wi-Fi networks, and moves the gateway to another one. */
import { isNetworkName, isWifiPassword, type WifiChoice } from "../../core/installation/wifi.ts";
import type { Wifi, WifiRequest } from "../../ports/wifi.ts";
import { AppError } from "../failures/appError.ts";

/** @throws AppError `WIFI_BUSY`, `WIFI_UNAVAILABLE` */
export function searchWifi(wifi: Wifi): Promise<void> {
  return request(wifi, { kind: "scan" });
}

/**
 * Starts the trial of a network. The gateway returns to its earlier network if the trial fails.
 *
 * @throws AppError `WIFI_NAME_INVALID`, `WIFI_PASSWORD_INVALID`, `WIFI_BUSY`, `WIFI_UNAVAILABLE`
 */
export async function changeWifi(wifi: Wifi, { name, password }: WifiChoice): Promise<void> {
  if (!isNetworkName(name)) throw new AppError("WIFI_NAME_INVALID");
  if (password !== null && !isWifiPassword(password)) throw new AppError("WIFI_PASSWORD_INVALID");

  await request(wifi, { kind: "join", name, password });
}

async function request(wifi: Wifi, asked: WifiRequest): Promise<void> {
  const answer = await wifi.request(asked);
  if (answer !== "accepted") throw new AppError(answer === "busy" ? "WIFI_BUSY" : "WIFI_UNAVAILABLE");
}
