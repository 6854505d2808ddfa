/** What the composition root gives the page's server. */

import type { LoadOptions } from "../config/load.ts";
import type { GatewayTools } from "../config/newGateway.ts";
import type { ClaimCode } from "../core/membership/claimCode.ts";
import type { Founding } from "../ports/founding.ts";
import type { Invitations } from "../ports/invitations.ts";
import type { Logger } from "../ports/logger.ts";
import type { HouseholdModules } from "./householdModules.ts";
import type { BenchTools } from "./meterBench.ts";
import type { AgentState } from "./pageState.ts";
import type { SiteModules } from "./site/siteBooks.ts";

export type PageModules = {
  readonly household: HouseholdModules;
  readonly site: SiteModules;
  readonly dataDirectory: string;
  readonly hostname: string;
  readonly bench: BenchTools;
  /** Make a household's keys, and check its configuration. */
  readonly gateway: GatewayTools;
  readonly definitions: LoadOptions;
  readonly founding: Founding;
  readonly invitations: Pick<Invitations, "invite"> & {
    join(code: string, addresses: readonly string[]): Promise<unknown>;
  };
  /** Answers other gateways, below `/street/v1/`; their bodies are bounded there. */
  street(request: Request, remoteAddress: string): Promise<Response>;
  /** @returns how many homes have not got the genesis yet */
  outstanding(): Promise<number>;
  /** The code of this gateway as it is now: it changes once it has served. */
  claimCode(): Promise<ClaimCode>;
  /** @returns null while no agent answers */
  agentState(): Promise<AgentState | null>;
  readonly logger: Logger;
};
