/** Stores disk images as sparse files, in which zeros take no space. */
import { closeSync, ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { PAGE_BYTES, type Pages } from "./recordedDisk.ts";

/** Writes the pages of a disk to a new file. */
export function writeImage(path: string, pages: Pages, sizeBytes: number): void {
  const file = openSync(path, "w", 0o600);
  try {
    ftruncateSync(file, sizeBytes);
    for (const [number, page] of pages) writeSync(file, page, 0, PAGE_BYTES, number * PAGE_BYTES);
  } finally {
    closeSync(file);
  }
}

/** Returns the pages of an image that are not all zeros. */
export function readImage(path: string, sizeBytes: number): Pages {
  const pages = new Map<number, Buffer>();
  const zero = Buffer.alloc(PAGE_BYTES);
  const file = openSync(path, "r");
  try {
    for (let number = 0; number < sizeBytes / PAGE_BYTES; number += 1) {
      const page = Buffer.alloc(PAGE_BYTES);
      readSync(file, page, 0, PAGE_BYTES, number * PAGE_BYTES);
      if (!page.equals(zero)) pages.set(number, page);
    }
    return pages;
  } finally {
    closeSync(file);
  }
}
