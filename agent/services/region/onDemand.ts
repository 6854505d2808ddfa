/** Loads the sender only if a regional service is configured, and the code for upload files when it is asked for. */
import type { UploadFilesApi } from "../../api/region.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { RegionAccess } from "../../ports/region.ts";
import type { Closers } from "../base/closers.ts";
import type { Sender, SenderModules } from "./sender.ts";

/** The dependencies of {@link startUploads}. */
export type UploadsModules = Omit<SenderModules, "stopped" | "region"> & { readonly region?: RegionAccess };

/** A gateway's two ways to a regional service. */
export type Uploads = {
  /** Null unless a service is configured. */
  readonly sender: Pick<Sender, "view" | "fault"> | null;
  readonly files: () => Promise<Verdict<UploadFilesApi>>;
};

/** Starts the sender if there is a link. A stop abandons the work in progress, and does not wait for it. */
export async function startUploads(given: UploadsModules, closers: Closers): Promise<Uploads> {
  const { region } = given;
  if (region === undefined)
    return { sender: null, files: async () => reject("SENDER_LEDGER", "the agent has no genesis file") };
  const stopping = new AbortController();
  closers.push(async () => stopping.abort());
  const modules = { ...given, region, stopped: stopping.signal };
  const sender = region.link ? new (await import("./sender.ts")).Sender(modules, region.link) : null;
  sender?.start();
  let files: Promise<UploadFilesApi> | undefined;
  return {
    sender,
    files: async () => {
      files ??= import("./uploadFiles.ts").then(({ uploadFiles }) => uploadFiles(modules));
      return accept(await files);
    },
  };
}
