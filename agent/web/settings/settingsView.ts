/** What the owner or the installer sees at `#/settings`. */

import type { BoostRelayView } from "../../api/boostRelay.ts";
import { type Connections, readConnections } from "../../app/settings/connections.ts";
import { loadGatewayPaths } from "../../config/settings/partialLoad.ts";
import { deviceOfHash } from "../../config/stored/ownerFiles.ts";
import { ConfigError } from "../../input/configError.ts";
import type { PageModules } from "../pageModules.ts";

export type SettingsView = {
  /** Null while the configuration is invalid. */
  readonly connections: Connections | null;
  /** Null while the agent does not answer. */
  readonly agent: {
    readonly mayClaim: boolean;
    readonly boostRelay: BoostRelayView | null;
    /** The names of the other gateways. */
    readonly neighbours: readonly string[];
    readonly displayNames: Readonly<Record<string, string>>;
  } | null;
  /** A street that is not registered gives its devices no surplus. */
  readonly isUnregistered?: boolean;
  /** The gateway's IPv4 address, if the browser has used it. */
  readonly ownAddress?: string | null;
  /** True if the web UI can change the Wi-Fi network. */
  readonly hasWifi?: boolean;
  /** Null for an installer, because only the owner manages API keys. */
  readonly deviceKeys: readonly { readonly name: string; readonly device: string }[] | null;
};

export async function settingsView(
  { settings, bench, household }: PageModules,
  isOwner: boolean,
): Promise<SettingsView> {
  const keys = isOwner ? (await household.files.choices()).keys : null;
  const deviceKeys =
    keys?.flatMap(({ name, hash }) => {
      const device = deviceOfHash(hash);
      return device === null ? [] : { name, device };
    }) ?? null;
  try {
    const file = settings.file();
    const agent = settings.agentClient(loadGatewayPaths(file, settings.env).api.socket);
    const status = await agent.status().catch(() => null);
    const tariff = status && (await agent.tariff().catch(() => null));
    return {
      connections: readConnections({ file, ports: await bench.ports() }, settings),
      agent: status && {
        mayClaim: status.surplus.consent.claims,
        boostRelay: status.boostRelay ?? null,
        neighbours: status.neighbours.map(({ name }) => name),
        displayNames: status.displayNames ?? {},
      },
      isUnregistered: tariff?.sharing === "unregistered",
      deviceKeys,
    };
  } catch (error) {
    if (error instanceof ConfigError) return { connections: null, agent: null, deviceKeys };
    throw error;
  }
}
