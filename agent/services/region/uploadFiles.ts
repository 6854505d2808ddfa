/** Builds the uploads that `edso upload` writes to files, and takes the answers that come back as files. */
import type { BuiltUploadView, UploadFilesApi, UploadRequest } from "../../api/region.ts";
import { Turns } from "../../base/turns.ts";
import { readUploadAnswer } from "../../core/region/uploadAnswer.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { AnswerIntake, type AnswerIntakeModules } from "./answerIntake.ts";
import { withheldOf } from "./blockExposure.ts";
import { UploadBuilder, type UploadBuilderModules } from "./uploadBuilder.ts";

type Modules = UploadBuilderModules & AnswerIntakeModules & { readonly ledger: Pick<LedgerService, "next"> };

const OTHER_STREET = reject("SENDER_ANSWER_FILE", "it is the answer to another street");

/** Returns the operations for files. They work whether or not a service is configured. */
export function uploadFiles(modules: Modules): UploadFilesApi {
  const builder = new UploadBuilder(modules);
  const intake = new AnswerIntake(modules);
  const isOwn = (wanted: UploadRequest["wanted"]) => wanted === null || wanted.chainId === builder.chainId;
  const build = async ({ wanted }: UploadRequest): Promise<Verdict<BuiltUploadView>> => {
    if (!isOwn(wanted)) return OTHER_STREET;
    const order = { wanted: wanted ?? builder.everything, hasBlocks: true, refused: intake.refused };
    const { bytes, exposing, ...built } = await builder.build(order);
    await modules.uploadNotices?.noteFile();
    const cbor = Buffer.from(bytes).toString("base64");
    const withheld = withheldOf(exposing, modules.ledger.next.roster);
    return accept({ schema: "edso.built-upload/1", cbor, ...built, ...(withheld && { withheld }) });
  };
  const turns = new Turns();
  return {
    build: (request) => turns.take(() => build(request)),
    take: async (bytes) => {
      const read = readUploadAnswer(bytes);
      if (read.kind !== "accept")
        return reject("SENDER_ANSWER_FILE", `it is damaged, or another kind of file (${read.code})`);
      const { refusal, wanted } = read.value;
      if (!isOwn(wanted)) return OTHER_STREET;
      const taken = await intake.take(read.value);
      return accept({ schema: "edso.taken-answer/1", refusal, wanted, transactions: taken });
    },
  };
}
