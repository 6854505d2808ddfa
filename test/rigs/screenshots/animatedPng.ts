/**
 * Writes an animated PNG in which each frame holds only the pixels that have changed.
 *
 * @source W3C, Portable Network Graphics (PNG) Specification (Third Edition), "Animation information"
 */
import { crc32, deflateSync } from "node:zlib";
import { PNG } from "playwright-core/lib/utilsBundle";

/** A screenshot, its place in the picture, and the time for which it is shown. The first one is the whole picture. */
export type Frame = { readonly png: Buffer; readonly x: number; readonly y: number; readonly ms: number };

const SIGNATURE = Buffer.from("89504e470d0a1a0a", "hex");
/** Eight bits for each of red, green, blue and alpha, without interlacing. */
const RGBA = Buffer.of(8, 6, 0, 0, 0);
/** A frame stays on the canvas, and the next one is blended over it. */
const BLEND_OVER = Buffer.of(0, 1);

export function animatedPng(frames: readonly Frame[]): Buffer {
  const whole = PNG.sync.read(frames[0]!.png);
  const canvas = Buffer.alloc(whole.data.length);
  const chunks = [
    chunk("IHDR", words(whole.width, whole.height), RGBA),
    chunk("acTL", words(frames.length, 0)),
  ];

  let sequence = 0;
  for (const [index, { png, x, y, ms }] of frames.entries()) {
    const { width, height, data } = PNG.sync.read(png);

    // Each row begins with the number of its filter, which is 0. A pixel that has not changed stays transparent.
    const rows = Buffer.alloc(height * (1 + 4 * width));
    for (let row = 0; row < height; row++)
      for (let column = 0; column < width; column++) {
        const pixel = data.readUInt32BE(4 * (row * width + column));
        const place = 4 * ((y + row) * whole.width + x + column);
        if (canvas.readUInt32BE(place) === pixel) continue;
        canvas.writeUInt32BE(pixel, place);
        rows.writeUInt32BE(pixel, row + 1 + 4 * (row * width + column));
      }

    // The delay is a fraction of two 16-bit numbers. A viewer without animation shows only the first frame.
    const packed = deflateSync(rows, { level: 9 });
    chunks.push(chunk("fcTL", words(sequence++, width, height, x, y, ms * 0x1_0000 + 1_000), BLEND_OVER));
    chunks.push(index === 0 ? chunk("IDAT", packed) : chunk("fdAT", words(sequence++), packed));
  }
  return Buffer.concat([SIGNATURE, ...chunks, chunk("IEND")]);
}

function chunk(type: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...parts]);
  return Buffer.concat([words(body.length - type.length), body, words(crc32(body))]);
}

function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeUInt32BE(value, 4 * at);
  return bytes;
}
