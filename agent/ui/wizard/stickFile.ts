/** Joins the files of a copy on a USB stick into one backup file, without reading them. */

import { BLOCK_NAME, COPY_FILE_START, frameStart, INDEX_NAME } from "../../core/records/backupCopy.ts";

/** Returns null unless the selected folder has exactly one copy. It may be the whole stick. */
export function stickFile(files: readonly File[]): File | null {
  const folderOf = ({ webkitRelativePath, name }: File) => webkitRelativePath.slice(0, -name.length);
  const blocks = files.filter(({ name }) => BLOCK_NAME.test(name));
  const folders = new Set(blocks.map(folderOf));
  const [index, ...others] = files.filter((file) => file.name === INDEX_NAME && folders.has(folderOf(file)));
  if (index === undefined || others.length > 0) return null;

  const parts = [index, ...blocks.filter((file) => folderOf(file) === folderOf(index))];
  const frames = parts.flatMap((file) => [frameStart(file.size), file]);
  return new File([COPY_FILE_START, ...frames] as BlobPart[], "stick.backup");
}
