/**
 * Reads signed files. They travel by email and on USB sticks, so the error for a rejected file names it and
 * says what probably happened to it.
 */
import type { Refusal, Verdict } from "../../core/verdict.ts";
import { FileError, type FileErrorCode } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { type FileKind, SEND_AGAIN, wrongKindAdvice } from "../../input/fileKind.ts";

/** How much of an oversized file is read to identify what it is. */
const MAX_LOOKED_AT_BYTES = 1_048_576;
/** Rejection codes that indicate that the file was altered after it was written. */
const DAMAGE = /^(BAD_SIGNATURE|NOT_CBOR|NOT_CANONICAL|BAD_SHAPE)$/;

/** Describes how to read one kind of signed file. */
export type SignedFile<Value> = {
  readonly kind: FileKind;
  /** The error code for a rejected file. */
  readonly code: FileErrorCode;
  readonly maxBytes: number;
  readonly validate: (bytes: Uint8Array) => Verdict<Value>;
};

/**
 * Reads and validates a signed file, and returns its content.
 *
 * @throws FileError with the given `code`, `CLI_FILE_MISSING` or `CLI_FILE_UNREADABLE`
 */
export async function readSignedFile<Value>(
  path: string,
  { kind, code, maxBytes, validate }: SignedFile<Value>,
): Promise<Value> {
  const bytes = await readInputFile(path, Math.max(maxBytes, MAX_LOOKED_AT_BYTES));
  if (bytes.length > maxBytes) {
    const { message, fix } = wrongKindAdvice(bytes, kind) ?? {
      message: `is too large for ${kind}: it has more than ${maxBytes} bytes`,
      fix: "check that it is the correct file",
    };
    throw new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} ${message}`, fix });
  }
  const verdict = validate(bytes);
  if (verdict.kind === "accept") return verdict.value;
  const other = wrongKindAdvice(bytes, kind);
  if (other !== undefined)
    throw new FileError(code, { path, why: `${path} ${other.message}`, fix: other.fix });
  throw new FileError(code, { path, ...refusalText(path, bytes, verdict) });
}

function refusalText(path: string, bytes: Uint8Array, { code, detail = "" }: Refusal<string>) {
  if (!DAMAGE.test(code)) return { why: `${path}: ${code} ${detail}`.trim() };
  const changed = "was modified or truncated in transit";
  const cause = code === "BAD_SIGNATURE" ? changed : `${changed}, or was created by a newer release`;
  return {
    why: `${path}: ${code}, the file ${bytes.length === 0 ? "is empty" : cause}`,
    reason: detail,
    fix: SEND_AGAIN,
  };
}
