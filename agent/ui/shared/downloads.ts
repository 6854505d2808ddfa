/**
 * Gets downloads to the user over plain HTTP. Chromium holds them back there, often without a visible warning, unless
 * the file's name has one of a few endings.
 *
 * @source Chromium, chrome/browser/download/insecure_download_blocking.cc
 */

/** What is added to the name of a key or a backup. Only edso opens these files, so any ending will do. */
export const ADDED_ENDING: string = globalThis.isSecureContext ? "" : ".txt";

/** Returns the address at which the gateway serves a key or a backup with {@link ADDED_ENDING}. */
export function withAddedEnding(url: string): string {
  return ADDED_ENDING === "" ? url : `${url}?ending=${ADDED_ENDING}`;
}

/** Makes the page say what to do whenever the user starts a download that the browser may hold back. */
export function explainBlockedDownloads(): void {
  if (isSecureContext) return;
  addEventListener("click", async ({ target }) => {
    const link = (target as Element).closest<HTMLAnchorElement>("a[download]");
    if (link === null || /\.(txt|csv|json)$/.test(link.download || link.href)) return;
    (await import("./downloadHint.ts")).showDownloadHint();
  });
}

/** Starts a download as a click on a link does. */
export function startDownload(href: string, name: string): void {
  const link = Object.assign(document.createElement("a"), { href, download: name });
  document.body.append(link);
  link.click();
  link.remove();
}
