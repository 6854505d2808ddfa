/** Issues the bills of a street in memory with the operation that commands and the web UI call, but without PDFs. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { streetAccounting } from "../../../agent/app/accounts/street/streetAccounting.ts";
import { readStreetAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { agentSource } from "../../../agent/app/ledger/source.ts";
import { agentClient } from "../commands/agentClient.ts";
import { eventLog } from "../fakes/eventLog.ts";
import type { MemoryStreet } from "../streets/memoryStreet.ts";

/** Bills every home through the real API of the treasurer's gateway, and returns the new bills. None may wait. */
export async function issueBills(
  street: MemoryStreet,
  treasurer: string,
  dataDirectory: string,
  days: { readonly from: string; readonly to: string },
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
    const accounting = streetAccounting(
      await readStreetAccounts({ ...place, agent, ledger: agentSource(agent) }),
    );
    const plan = await accounting.planBills({ period: accounting.periodOf(days), corrects: false });
    const { doubts } = plan.preview;
    if (doubts.length > 0) throw new Error(`bills wait: ${JSON.stringify(doubts)}`);
    await plan.commit(() => Promise.reject(new Error("a street's bills need no signature")));
    return plan.bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  } finally {
    await server.stop();
  }
}
