import * as assert from "uvu/assert";

/** Encodes text as a Windows program would, by looking each character up in the code page. */
export function savedIn(codePage: "windows-1252" | "windows-1250", text: string): Buffer {
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const characters = [...new TextDecoder(codePage).decode(all, { stream: true })];
  return Buffer.from(
    [...text].map((character) => {
      assert.ok(characters.includes(character), `${codePage} has no ${character}`);
      return characters.indexOf(character);
    }),
  );
}
