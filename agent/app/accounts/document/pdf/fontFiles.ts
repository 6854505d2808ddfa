/**
 * The font of the PDFs: Source Sans 3, which covers the Latin, Greek and Cyrillic scripts and has digits of equal
 * width. `build.js` replaces this module with one that contains the files.
 */

import { readFileSync } from "node:fs";

export const REGULAR_FONT = fontFile(
  "@expo-google-fonts/source-sans-3/400Regular/SourceSans3_400Regular.ttf",
);
export const BOLD_FONT = fontFile("@expo-google-fonts/source-sans-3/600SemiBold/SourceSans3_600SemiBold.ttf");

function fontFile(name: string): Buffer {
  return readFileSync(new URL(`../../../../../node_modules/${name}`, import.meta.url));
}
