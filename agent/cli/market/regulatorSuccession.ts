/**
 * `edso regulator successor|take-over`: signs key succession statements for the Regulator's key, which the
 * GridAdmin then submits to the street.
 */

import { Command } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { signSuccession } from "../../app/admin/succession.ts";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { cborStep } from "../../core/membership/successionStatement.ts";
import type { Identity } from "../../ports/signer.ts";
import {
  type ForwardingFlags,
  forwarderOf,
  REGULATOR_KEYS_HELP,
  regulatorKeysOf,
  withForwarding,
} from "../admin/forwarding.ts";
import { regulatorOf, signDecision } from "../admin/signing.ts";
import { successionDecision } from "../admin/succession.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  checkedKeys,
  publicKeyOption,
  signingOf,
  stepText,
  withStreetOptions,
} from "../shared/options/authority.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { wrapped } from "../shared/terminal/text.ts";

const OUT_DESCRIPTION =
  "write the statement to this file for `edso admin succession`, instead of submitting it";

export function regulatorSuccessionCommands(dependencies: CliDependencies): readonly Command[] {
  return [
    withStreetOptions(withForwarding(new Command("successor"), REGULATOR_KEYS_HELP), OUT_DESCRIPTION)
      .description("set or replace the key that may take over as Regulator")
      .argument("<key>", "public key printed by `edso admin successor-key`")
      .action((key: string, flags: ForwardingFlags) =>
        signStatement(publicKeyOption("the key", key), flags, dependencies),
      ),
    withStreetOptions(
      withForwarding(
        new Command("take-over"),
        "directory with the successor's keys (default: the GridAdmin's key)",
      ),
      OUT_DESCRIPTION,
    )
      .description("take over as the Regulator's named successor")
      .action((flags: ForwardingFlags) => signStatement(null, flags, dependencies)),
  ];
}

/**
 * Signs a key succession statement, and submits it or writes it to a file.
 *
 * @param named the successor's public key, or null if the successor is the signer and takes over
 */
async function signStatement(
  named: Uint8Array | null,
  flags: ForwardingFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const signing = await signingOf(flags, dependencies);
  if (flags.out !== undefined)
    return writeStatement(signing, named, { ...flags, out: flags.out }, dependencies);
  const forwarder = await forwarderOf(
    signing,
    flags,
    named === null ? "successor" : "Regulator",
    dependencies,
  );
  const signer =
    named !== null
      ? await regulatorOf(forwarder, flags.keys)
      : flags.keys === undefined
        ? checkedKeys(forwarder.admin, "the GridAdmin's key file or directory", {
            ...signing,
            authority: "regulator",
            as: "successor",
          })
        : await signerOf(signing, named, flags, dependencies);
  const purpose = purposeOf(named);
  const successor = named ?? signer.publicKey;
  await signDecision(
    forwarder,
    successionDecision(purpose, successor, () => signSuccession(signer, signing, purpose, successor)),
  );
}

function purposeOf(named: Uint8Array | null) {
  return { authority: "regulator", step: named === null ? "take-over" : "name" } as const;
}

async function signerOf(
  { charter }: Signing,
  named: Uint8Array | null,
  flags: ForwardingFlags,
  dependencies: CliDependencies,
): Promise<Identity> {
  const { identity, place } = await regulatorKeysOf(flags, dependencies);
  return checkedKeys(identity, place, {
    charter,
    authority: "regulator",
    as: named === null ? "successor" : "key",
  });
}

async function writeStatement(
  signing: Signing,
  named: Uint8Array | null,
  flags: ForwardingFlags & { readonly out: string },
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal } = dependencies;
  const purpose = purposeOf(named);
  const signer = await signerOf(signing, named, flags, dependencies);
  const step = await signSuccession(signer, signing, purpose, named ?? signer.publicKey);
  if (flags.json !== true)
    terminal.out(
      wrapped(
        `signing for ${signing.context.genesis.microgridId}:\n  ${stepText(step, step.deed.successor)}\n`,
        terminal.columns,
      ),
    );
  await writeNewFile(flags.out, encode(cborStep(step)));
  const { sequence } = signing;
  const result = {
    schema: "edso.deed/1",
    ...purpose,
    successor: toHex(step.deed.successor),
    sequence,
    file: flags.out,
  };
  const next = `next: the GridAdmin runs \`edso admin succession FILE\` as transaction ${sequence}, before any other`;
  terminal.out(flags.json === true ? `${JSON.stringify(result)}\n` : `wrote ${flags.out}\n${next}\n`);
}
