/** The folders in which a gateway holds its neighbours' copies. Each is named by its owner's address. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { isMemberId, type MemberId } from "../../core/membership/address.ts";
import { syncDirectory } from "../../files/durableFile.ts";
import type { HeldCopyStore } from "../../ports/copies.ts";
import { recordFiles } from "./recordFiles.ts";

/** The caller changes the folders one at a time. */
export function heldCopyFolders(directory: string): HeldCopyStore {
  const owners = async () => (await recordFiles(directory).names()).filter(isMemberId);
  return {
    owners,
    folderOf: (owner: MemberId) => recordFiles(join(directory, owner)),
    remove: async (owner) => {
      if (!(await owners()).includes(owner)) return;
      await rm(join(directory, owner), { recursive: true });
      await syncDirectory(directory);
    },
  };
}
