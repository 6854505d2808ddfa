/** Sends e-mail for the accounts screens. It reads the server and its password from disk, and never from a request. */

import { join } from "node:path";
import { sendMails, sendTestMail } from "../app/accounts/mail/sendMails.ts";
import { COMMUNITY_DIRECTORY, isCommunity } from "../config/stored/communityFile.ts";
import { mailJobRequest } from "../config/stored/mailFiles.ts";
import { AgentError } from "../core/errors.ts";
import type { OutboundJob } from "../ports/outbound.ts";
import { systemNowMs } from "./systemTime.ts";

export const runJob: OutboundJob = async (request, { dataDirectory, report }) => {
  const { data: asked } = mailJobRequest.safeParse(request);
  if (asked === undefined) throw new AgentError("PAGE_BAD_REQUEST");
  // A gateway keeps a community's accounts in a folder of their own.
  const isNested = asked.isCommunity && !isCommunity(dataDirectory);
  const directory = isNested ? join(dataDirectory, COMMUNITY_DIRECTORY) : dataDirectory;
  return "mails" in asked
    ? sendMails(directory, asked.mails, systemNowMs, report)
    : sendTestMail(directory, asked.testIn, asked.to);
};
