/** Issues the bills of a street in memory with the operation that commands and the web UI call, but without PDFs. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { planDecision } from "../../../agent/app/accounts/doubts/planDecision.ts";
import { streetAccounting } from "../../../agent/app/accounts/street/streetAccounting.ts";
import { readStreetAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { agentSource } from "../../../agent/app/ledger/source.ts";
import { agentClient } from "../commands/agentClient.ts";
import { eventLog } from "../fakes/eventLog.ts";
import type { MemoryStreet } from "../streets/memoryStreet.ts";

/**
 * Bills every home through the real API of the treasurer's gateway, and returns the new bills.
 *
 * @param accepted the causes of the doubts whose proposals the treasurer accepts. No bill may wait for another.
 */
export async function issueBills(
  street: MemoryStreet,
  treasurer: string,
  dataDirectory: string,
  days: { readonly from: string; readonly to: string },
  accepted: readonly string[] = [],
): Promise<readonly Bill[]> {
  await writeFile(join(dataDirectory, "bill.yaml"), "issuer: Elm Street\n");
  const socketPath = join(dataDirectory, "agent.sock");
  const served = {
    view: street.gateway(treasurer).agent,
    lender: { lend: async () => null },
    logger: eventLog(),
  };
  const server = new ApiServer({ socketPath }, served);
  await server.start();

  try {
    const agent = agentClient(socketPath);
    const place = { context: street.context, dataDirectory, env: {}, nowMs: () => street.clock.nowMs() };
    const open = async () =>
      streetAccounting(await readStreetAccounts({ ...place, agent, ledger: agentSource(agent) }));
    const accounting = await open();
    const order = { period: accounting.periodOf(days), corrects: false };

    let plan = await accounting.planBills(order);
    const { doubts } = plan.preview;
    if (doubts.some(({ cause }) => !accepted.includes(cause)))
      throw new Error(`bills wait: ${JSON.stringify(doubts)}`);
    if (doubts.length > 0) {
      await (await planDecision(accounting, { order, amount: "accept", isAlways: false })).commit();
      plan = await (await open()).planBills(order);
    }

    await plan.commit(() => Promise.reject(new Error("a street's bills need no signature")));
    return plan.bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  } finally {
    await server.stop();
  }
}
