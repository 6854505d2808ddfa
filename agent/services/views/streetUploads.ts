/** Starts the notices of uploads. The code that shows them is loaded only in a street that uploads. */
import type { UploadConsentApi, UploadsView } from "../../api/uploadNotices.ts";
import { regionLinkOf } from "../../core/ledger/state/regionState.ts";
import { recipientOf } from "../../core/wire/uploadNotices.ts";
import type { Closers } from "../base/closers.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { UploadNotices } from "../network/uploadNotices.ts";
import type { HouseholdUploads, HouseholdUploadsModules } from "../region/householdUploads.ts";
import type { Uploads } from "../region/onDemand.ts";

type Modules = Omit<HouseholdUploadsModules, "stopped"> & {
  readonly ledger: Pick<LedgerService, "onHeight">;
  readonly uploadNotices: UploadNotices;
  readonly uploads: Pick<Uploads, "sender">;
  readonly onFault: (error: unknown) => void;
};

/** What a household sees of its street's uploads, and its say in them. */
export type StreetUploads = {
  /** Resolves to null if nobody is known to upload, nothing is decided, and this household has given no consent. */
  readonly view: () => Promise<UploadsView | null>;
  readonly consent: UploadConsentApi;
};

export async function startUploadNotices(modules: Modules, closers: Closers): Promise<StreetUploads> {
  const { ledger, uploadNotices, onFault } = modules;
  const stopping = new AbortController();
  let loaded: Promise<HouseholdUploads> | undefined;
  const load = () => {
    loaded ??= import("../region/householdUploads.ts").then(
      ({ HouseholdUploads }) => new HouseholdUploads({ ...modules, stopped: stopping.signal }),
    );
    return loaded;
  };
  const follow = () => {
    if (hasAnythingToShow(modules)) load().then((uploads) => uploads.follow(), onFault);
  };
  const stopListening = ledger.onHeight(follow);
  closers.push(() => {
    stopListening();
    stopping.abort();
    return uploadNotices.stop();
  });
  await uploadNotices.start(() => ownHostOf(modules));
  follow();
  return {
    view: async () => (hasAnythingToShow(modules) ? (await load()).view() : null),
    consent: async (request) => (await load()).consent(request),
  };
}

/** A host that the ledger names needs no notice. */
function ownHostOf({ uploads, ledger }: Modules): string | null {
  const url = uploads.sender?.view().url;
  const link = regionLinkOf(ledger.state);
  if (url === undefined) return null;
  return link?.kind === "connected" && recipientOf(link.url) === recipientOf(url) ? null : recipientOf(url);
}

function hasAnythingToShow({ ledger: { state, next }, uploadNotices, self }: Modules): boolean {
  if (regionLinkOf(state) !== null || uploadNotices.of(self).consents.length > 0) return true;
  return next.roster.members.some(({ id }) => {
    const { host, until, filesUntil } = uploadNotices.of(id);
    return Math.max(host === null ? 0 : until, filesUntil) > state.nextInterval;
  });
}
