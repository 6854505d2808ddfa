/** Tests the direction from evcc to the gateway, which only the running agent can observe. */
import type { GatewayAccess } from "../dependencies.ts";
import { type ConfigAccess, readSettings } from "./readSettings.ts";
import { SettingsError } from "./settingsError.ts";

/**
 * Checks that the evcc at `url` fetches its grant. An address that is not saved yet passes, because evcc gets its
 * settings only afterwards.
 *
 * @throws SettingsError `CONNECTION_EVCC_ONE_WAY`
 */
export async function testEvccFetches(
  url: string,
  file: string,
  access: ConfigAccess & Pick<GatewayAccess, "agentClient">,
): Promise<void> {
  const { surplus, api } = readSettings(file, access).config;
  if (surplus?.evcc?.url !== url) return;

  const status = await access
    .agentClient(api.socket)
    .status()
    .catch(() => null);
  if (status?.evcc?.isFetching === false) throw new SettingsError("CONNECTION_EVCC_ONE_WAY");
}
