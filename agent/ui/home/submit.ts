/** Sends a change to the agent's API from the current screen. */
import { post } from "../gateway.ts";
import { t } from "./messages.ts";
import { change, view } from "./view.ts";

/**
 * Posts a request unless another one is under way, and shows the error if it fails.
 *
 * @param after runs before the screen stops being busy
 */
export async function submit(path: string, asked: object, after = async () => {}): Promise<void> {
  if (view.isBusy) return;
  change({ isBusy: true, fault: null });
  const answer = await post(path, asked);
  await after();
  const fault = answer.kind === "refused" ? t.refused(answer.refusal.code) : t.notices.lost;
  change({ isBusy: false, fault: answer.kind === "done" ? null : fault });
}
