/** Tests a connection that the settings name. */

import { nodeVerifier } from "../adapters/signer/nodeVerifier.ts";
import { type ConnectionTester, testConnection } from "../app/settings/testConnection.ts";
import { connectionForm } from "../config/settings/connectionForm.ts";
import { readGenesisFile } from "../config/stored/genesisFile.ts";
import { chainIdOf } from "../core/membership/genesis.ts";
import type { ConnectionProbes } from "../ports/connectionProbes.ts";
import type { OutboundJob } from "../ports/outbound.ts";
import { configFileOf, SETTINGS_ACCESS } from "./settingsAccess.ts";

/** A test loads only the library that it needs. */
const probes: ConnectionProbes = {
  notify: async (...given) =>
    (await import("../adapters/notifications/httpChannel.ts")).probeChannel(...given),
  mqtt: async (...given) => (await import("../adapters/homeAssistant/probeBroker.ts")).probeBroker(...given),
  evcc: async (...given) => (await import("../adapters/evcc/evccClient.ts")).probeEvcc(...given),
  relay: async (...given) => (await import("../adapters/transport/relay/probeRelay.ts")).probeRelay(...given),
};

const streetOf: ConnectionTester["streetOf"] = ({ genesisFile }) =>
  readGenesisFile(genesisFile, nodeVerifier().verify).then(
    ({ genesis }) => ({ name: genesis.microgridId, chainId: chainIdOf(genesis) }),
    () => null,
  );

export const runJob: OutboundJob = (request, place) =>
  testConnection(connectionForm.parse(request), configFileOf(place), {
    ...SETTINGS_ACCESS,
    probes,
    streetOf,
  });
