/** The web UI's side of e-mail. It may not reach a mail server itself, so an outbound job does that. */

import type { Accounting } from "../../app/accounts/accounting.ts";
import { checkTestRecipient } from "../../app/accounts/mail/mailServer.ts";
import { planMail } from "../../app/accounts/mail/planMail.ts";
import type { MailOutcome } from "../../app/accounts/mail/sendMails.ts";
import type { MailJobRequest } from "../../config/stored/mailFiles.ts";
import type { AccountsHost } from "./accountsHost.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import type { Report } from "./jobs.ts";
import type { ChangeSources, PlannedChange } from "./plannedChange.ts";

export async function mailPlan(
  accounting: Accounting,
  { days, again }: Extract<ChangeRequest, { kind: "mail" }>,
  { outbound, report }: ChangeSources,
): Promise<Pick<PlannedChange, "preview" | "commit">> {
  const { preview, commit } = await planMail(accounting, {
    period: days && accounting.periodOf(days),
    again,
  });
  const isCommunity = accounting.kind === "community";
  const send: Parameters<typeof commit>[0] = async (mails, onSent) => {
    const request: MailJobRequest = { isCommunity, mails: [...mails] };
    return (await outbound("send-mail", request, (count) => onSent(Number(count)))) as MailOutcome[];
  };
  return {
    preview,
    commit: () => {
      report({ stage: "sending", percent: 0 });
      return commit(send, (percent) => report({ stage: "sending", percent }));
    },
  };
}

/** Sends the test message. The accounts stay free for other requests while the server is awaited. */
export async function testMail(host: AccountsHost, report: Report, to = ""): Promise<void> {
  checkTestRecipient(to);
  const request = await host.take(
    report,
    async ({ kind, settings }): Promise<MailJobRequest> => ({
      isCommunity: kind === "community",
      testIn: settings.language,
      to,
    }),
  );
  report({ stage: "sending", percent: null });
  await host.outbound("send-mail", request);
}
