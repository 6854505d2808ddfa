/** `edso access inquiries`: shows the Regulator's inquiries on the ledger, and whether they were answered. */

import { Command } from "commander";
import type { InquiryView } from "../../api/records.ts";
import { failureOfAnswer } from "../../app/records/download.ts";
import { inquiryListSignBytes, inquiryState } from "../../core/records/inquiry.ts";
import { encodeQuestion, type RecordsAnswer, readRecordsAnswer } from "../../core/records/message.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { type ReaderFlags, readerContextOf, withConnectionOptions } from "./readerContext.ts";
import { inquiriesText } from "./recordsText.ts";

export function inquiriesCommand(dependencies: CliDependencies): Command {
  return withConnectionOptions(
    withAgentOptions(new Command("inquiries"), "list the Regulator's inquiries and their answers"),
  ).action(async (flags: ReaderFlags) => {
    const isHousehold = (flags.keys ?? flags.genesis ?? flags.via ?? flags.relay) === undefined;
    const inquiries = isHousehold
      ? (await agentOf(flags, dependencies).access()).ledgerInquiries
      : await inquiriesOfStreet(flags, dependencies);
    print(flags, dependencies, { schema: "edso.inquiries/1", inquiries }, () =>
      inquiriesText(inquiries, isHousehold),
    );
  });
}

/** Asks a gateway for the inquiries about all households, which only the Regulator may do. */
async function inquiriesOfStreet(
  flags: ReaderFlags,
  dependencies: CliDependencies,
): Promise<readonly InquiryView[]> {
  const { identity, street, connect } = await readerContextOf(undefined, flags, dependencies);
  const connection = await connect();
  const ask = async (): Promise<RecordsAnswer> => {
    const atSeconds = Math.floor(dependencies.nowMs() / 1_000);
    const signature = await identity.sign(inquiryListSignBytes(atSeconds, street.chainId));
    const answer = readRecordsAnswer(
      await connection.ask(encodeQuestion({ kind: "inquiries", atSeconds, signature })),
    );
    const isBehind = answer.kind === "refused" && answer.code === "ACCESS_NOT_NOW";
    return isBehind && connection.tryNextGateway() ? ask() : answer;
  };
  const answer = await ask().finally(() => connection.end());
  if (answer.kind !== "inquiries") throw failureOfAnswer(answer);
  return answer.inquiries
    .map((one) => ({ ...one, state: inquiryState(one, answer.ledgerSeconds) }))
    .toReversed();
}
