/**
 * `edso records export` and `import`: write records to a CAR file and read them back. The records stay
 * encrypted.
 */

import { Command } from "commander";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { downloadRecords, failureOfAnswer } from "../../app/records/download.ts";
import type { KeyEnvelope } from "../../core/records/keyEnvelope.ts";
import { encodeQuestion, readRecordsAnswer } from "../../core/records/message.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { print } from "../shared/terminal/print.ts";
import { localConnection, type ReaderFlags, readerContextOf, withReaderOptions } from "./readerContext.ts";
import { recordEntryView } from "./recordsText.ts";

export function exportCommand(dependencies: CliDependencies): Command {
  return withReaderOptions(new Command("export"), "export encrypted records to a CAR file")
    .requiredOption("--out <file>", "CAR file to write; only the reader's keys can decrypt it")
    .action(async (owner: string | undefined, flags: ReaderFlags & { readonly out: string }) => {
      const readerContext = await readerContextOf(owner, flags, dependencies);
      await downloadRecords(readerContext, async ({ keyEnvelopes, blockOf }) => {
        await writeNewFile(flags.out, readerContext.tools.writeCar(keyEnvelopes, blockOf), 0o600);
        print(
          flags,
          dependencies,
          fileView(flags.out, keyEnvelopes, 0),
          () => `wrote ${flags.out}; records exported: ${keyEnvelopes.length}\n`,
        );
      });
    });
}

export function importCommand(dependencies: CliDependencies): Command {
  return withAgentOptions(new Command("import"), "restore this gateway's records from CAR files")
    .argument("<files...>", "CAR files from `edso records export` or from your object store")
    .action(async (files: readonly string[], flags: AgentFlags) => {
      const tools = await dependencies.readerTools();
      const connection = localConnection(flags, dependencies);
      for (const file of files) {
        const taken: KeyEnvelope[] = [];
        let passedOver = 0;
        for await (const { keyEnvelope, block } of tools.readCar(streamInputFile(file))) {
          const answer = readRecordsAnswer(
            await connection.ask(encodeQuestion({ kind: "hold", keyEnvelopes: [keyEnvelope], block })),
          );
          if (answer.kind === "done") taken.push(keyEnvelope);
          else if (answer.kind === "refused" && answer.code === "RECORD_NOT_ON_LEDGER") passedOver += 1;
          else throw failureOfAnswer(answer);
        }
        const others =
          passedOver === 0 ? "" : `; skipped (erased, too old or not on the ledger): ${passedOver}`;
        print(
          flags,
          dependencies,
          fileView(file, taken, passedOver),
          () => `read ${escapeControls(file)}; records imported: ${taken.length}${others}\n`,
        );
      }
    });
}

function fileView(file: string, keyEnvelopes: readonly KeyEnvelope[], passedOver: number) {
  return { schema: "edso.records-file/1", file, records: keyEnvelopes.map(recordEntryView), passedOver };
}
