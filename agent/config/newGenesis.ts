/**
 * The genesis as people get it: aliases in what is signed, and the directory enclosed for those who belong.
 *
 * @source docs/names.md, "The directory"
 */
import { aliased, type WithDirectory, wordsOf } from "../core/membership/aliases.ts";
import { editionOf, SINCE } from "../core/membership/contracts.ts";
import {
  type Genesis,
  type GenesisBody,
  genesisSignBytes,
  withDirectory,
} from "../core/membership/genesis.ts";
import { encodeGenesisFile, openGenesisFile } from "../core/membership/genesisFile.ts";
import { sealDirectory, withReaders } from "../core/membership/sealedDirectory.ts";

/**
 * @param stated with judged enrolments, in words
 * @param admin who signs
 * @param key of its directory, 32 random bytes; null for words on the ledger, as editions without aliases have them
 * @returns the genesis, not judged yet
 */
export async function newGenesis(
  stated: GenesisBody,
  admin: { sign(message: Uint8Array): Promise<Uint8Array> },
  key: Uint8Array | null,
): Promise<Genesis> {
  const signed = async (body: GenesisBody) => ({ body, signature: await admin.sign(genesisSignBytes(body)) });
  if (key === null || editionOf(stated.contracts) < SINCE.records) return signed(stated);
  const bodies = stated.members.map(({ body }) => body);
  const members = stated.members.map((member) => aliased(key, member));
  const body = withDirectory({ ...stated, members });
  const words = [...new Set(bodies.flatMap(wordsOf))].sort();
  body.directory?.tryKey(key);
  body.directory?.learn(words);
  const readers = [stated.gridAdminKey, ...bodies.map(({ publicKey }) => publicKey)];
  return { ...(await signed(body)), enclosure: sealDirectory(key, words, readers) };
}

/** @param file bytes of the own genesis @param street that they are of @param reader key of a newcomer @returns the file whose names it can read */
export function genesisFor(file: Uint8Array, { directory }: WithDirectory, reader: Uint8Array): Uint8Array {
  if (directory?.isOpen !== true) return file;
  // Verified when the street was read.
  const read = openGenesisFile(file, () => true);
  if (read.kind !== "accept") return file;
  const { genesis } = read.value;
  if (genesis.enclosure === undefined) return file;
  const enclosure = withReaders(genesis.enclosure, directory.key, [reader]);
  return encodeGenesisFile({ ...read.value, genesis: { ...genesis, enclosure } });
}
