/** Starts the controllers that the gateway runs itself. Their code is loaded only if they are configured. */
import type { BoostRelayView } from "../../api/boostRelay.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Evcc } from "../../ports/evcc.ts";
import type { Closers } from "../base/closers.ts";
import type { BoostRelay, BoostRelayDevice, BoostRelayModules } from "./boostRelay.ts";
import type { EvccClaimsModules } from "./evccClaims.ts";
import type { SampledMeter } from "./homeLoad.ts";

/** The configured controllers. */
export type ConfiguredControllers = { readonly boostRelay?: BoostRelayDevice; readonly evcc?: Evcc };

/** What the running controllers add to the status. */
export type Controllers = {
  views(): { readonly boostRelay?: BoostRelayView; readonly evcc?: { readonly isFetching: boolean } };
  notices(): readonly { readonly code: Code; readonly says: string }[];
};

type Modules = ConfiguredControllers &
  Pick<EvccClaimsModules, "surplus"> &
  Omit<BoostRelayModules, "load" | "timeLapse"> & {
    readonly context: Pick<LedgerContext, "genesis">;
    readonly sampled: () => readonly SampledMeter[];
  };

/** Starts the boost relay and the polling of evcc. */
export async function startControllers(modules: Modules, closers: Closers): Promise<Controllers> {
  const { evcc } = modules;
  const relay = await relayOf(modules);
  const claims = evcc && new (await import("./evccClaims.ts")).EvccClaims({ ...modules, evcc });
  for (const controller of [relay, claims]) {
    closers.push(async () => controller?.stop());
    controller?.start();
  }
  return {
    views: () => ({
      ...(relay && { boostRelay: relay.view() }),
      ...(claims && { evcc: { isFetching: claims.isFetching() } }),
    }),
    notices: () => [...relayNotices(relay?.view().failure ?? null), ...(claims?.notices() ?? [])],
  };
}

async function relayOf(modules: Modules): Promise<BoostRelay | undefined> {
  if (modules.boostRelay === undefined) return undefined;
  const { BoostRelay } = await import("./boostRelay.ts");
  const { homeLoadReader } = await import("./homeLoad.ts");
  const { genesis } = modules.context;
  return new BoostRelay(modules.boostRelay, {
    ...modules,
    timeLapse: genesis.timeLapse,
    load: homeLoadReader(modules.sampled, genesis),
  });
}

function relayNotices(failure: string | null): ReturnType<Controllers["notices"]> {
  const code = "BOOST_RELAY_FAILED";
  return failure === null ? [] : [{ code, says: `${CODES[code].what} (${failure}).` }];
}
