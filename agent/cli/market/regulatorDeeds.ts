/** `edso regulator successor|take-over`: deeds of the Regulator's key, which the GridAdmin brings to the street. */
import { Command } from "commander";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { cborStep } from "../../core/membership/deed.ts";
import type { CliDependencies } from "../dependencies.ts";
import {
  forStreet,
  keysIn,
  publicKeyOption,
  type SigningFlags,
  signDeed,
  signingOf,
  stepText,
} from "../options/authority.ts";
import { writeNewFile } from "../terminal/files.ts";

type Flags = SigningFlags & { readonly keys: string };

const WRITTEN = "deed to write, for `edso admin deed`";

export function deedCommands(dependencies: CliDependencies): readonly Command[] {
  return [
    forStreet(new Command("successor"), WRITTEN)
      .description("name the key that may take over as Regulator, in place of one named before")
      .argument("<key>", "as `edso admin successor-key` printed it")
      .requiredOption("--keys <dir>", "the Regulator's keys")
      .action((key: string, flags: Flags) => writeDeed(publicKeyOption("the key", key), flags, dependencies)),
    forStreet(new Command("take-over"), WRITTEN)
      .description("become the Regulator, as its named successor; needs --charter")
      .requiredOption("--keys <dir>", "the successor's keys")
      .action((flags: Flags) => writeDeed(null, flags, dependencies)),
  ];
}

/** @param named the successor; null when it is the one who signs */
async function writeDeed(
  named: Uint8Array | null,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal } = dependencies;
  const signing = await signingOf(flags, dependencies);
  const purpose = { authority: "regulator", step: named === null ? "take-over" : "name" } as const;
  const signer = await keysIn(
    flags.keys,
    { ...signing, ...purpose, as: named === null ? "successor" : "key" },
    dependencies,
  );
  const step = await signDeed(signer, signing, purpose, named ?? signer.publicKey);
  if (flags.json !== true)
    terminal.out(`signing for ${signing.context.genesis.microgridId}:\n  ${stepText(step)}\n`);
  await writeNewFile(flags.out, encode(cborStep(step)));
  const { sequence } = signing;
  const told = {
    schema: "edso.deed/1",
    ...purpose,
    successor: toHex(step.deed.successor),
    sequence,
    file: flags.out,
  };
  const next = `next: \`edso admin deed FILE --sequence ${sequence}\`, by the GridAdmin`;
  terminal.out(flags.json === true ? `${JSON.stringify(told)}\n` : `wrote ${flags.out}\n${next}\n`);
}
