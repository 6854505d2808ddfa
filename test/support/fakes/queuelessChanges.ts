import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { fromHex } from "../../../agent/core/bytes.ts";

/** Returns the calls for changes of a fake agent that keeps no queue, and takes a batch one transaction at a time. */
export function queuelessChanges(submit: LocalApi["submit"]) {
  return {
    changes: async () => ({ changes: [] }),
    submitChanges: async ({ transactions }) => {
      const changes = [];
      for (const hex of transactions) {
        const view = await submit(fromHex(hex));
        changes.push({ ...view, transaction: view.id });
      }
      return { changes };
    },
  };
}
