/** Asks a running agent for the street's currency. */
import type { LocalApi } from "../../../api/endpoints.ts";
import { isAgentError } from "../../../core/errors.ts";
import type { Currency } from "../../../core/market/coins.ts";

/**
 * Returns the street's currency. It is only a label, so the result is null if the agent does not answer.
 */
export function agentCurrency(agent: Pick<LocalApi, "tariff">): Promise<Currency> {
  return agent.tariff().then(
    ({ currency }) => currency,
    (error: unknown) => (isAgentError(error) ? null : Promise.reject(error)),
  );
}
