/**
 * Stores the owner's settings in `owner/` in the gateway's data directory. Both the web UI and the CLI write
 * these files, so nothing is cached in memory.
 */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import { toHex } from "../../core/bytes.ts";
import { AgentError } from "../../core/errors.ts";
import { hashOf } from "../../core/hash.ts";
import { SHORT_CODE_BYTES, type ShortCode, showShortCode } from "../../core/membership/shortCode.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { CLAIM_CODE_FILE_NAME, ownClaimCode, renewClaimCode, storedClaimCode } from "./claimCodeFile.ts";

export const OWNER_DIRECTORY = "owner";
/** Maximum number of API keys, which is more than a household needs. */
export const MAX_KEYS = 20;
/** The keys of flexible devices are counted apart, so that a site can have one for every claim that it can hold. */
const MAX_DEVICE_KEYS = 64;
/** A key's name may contain anything except control characters. */
export const KEY_NAME = /^(?=.*\S)\P{Cc}{1,60}$/u;
const KEY_BYTES = 24;
/** Size limit for these files, far above their real size. */
const MAX_FILE_BYTES = 8_388_608;
const CHOICES_FILE = "choices.json";
/** Exists while the owner refuses the load profile. Unlike the choices, which have the password, it is in backups. */
const NO_PROFILE_FILE = "no-profile";
export const NO_PROFILE_PATH = `${OWNER_DIRECTORY}/${NO_PROFILE_FILE}`;
export const SESSIONS_FILE = "sessions.json";

const choices = z.object({
  password: z.object({ salt: z.hex(), hash: z.hex().length(64) }).nullable(),
  /** The hash of the recovery code, if there is one. */
  recoveryHash: z.hex().nullable().default(null),
  /** The hash of the last owner code that set a password. A power cut can leave that code's file behind. */
  spentCodeHash: z.hex().optional(),
  /** The hash of the backup code that the household has kept since its first password. */
  keptBackupCodeHash: z.hex().optional(),
  /** The hash of the backup code that the web UI drew last. An installer may know any other. */
  drawnBackupCodeHash: z.hex().optional(),
  /** Whether the household has decided about the installer's logins. Root stores nothing for "at all times". */
  hasChosenLoginTimes: z.boolean().optional(),
  /** Whether anyone who can reach the web UI may view it without signing in. */
  isOpen: z.boolean(),
  /** Only {@link keepsProfile} gives the whole answer. */
  keepsProfile: z.boolean(),
  /** When the owner allowed the setup code to read measurements for a day. */
  setupReadsFromMs: z.int().nullable().default(null),
  keys: z.array(
    z.object({
      name: z.string(),
      hash: z.string(),
      right: z.enum(["look", "change"]),
      /** Only a device key has it, so that a later move in its flat can end it. */
      createdAtMs: z.int().optional(),
      /** Whether the key also works over plain HTTP. */
      allowsHttp: z.boolean(),
    }),
  ),
});
/** Up to release 0.5.0, every key worked over plain HTTP unless the owner had set `requiresHttps`. */
const storedChoices = z
  .looseObject({ requiresHttps: z.boolean().default(false), keys: z.array(z.looseObject({})) })
  .transform(({ requiresHttps, keys, ...others }): unknown => ({
    ...others,
    keys: keys.map((key) => ({ allowsHttp: !requiresHttps, ...key })),
  }))
  .pipe(choices);
export type OwnerChoices = Readonly<z.infer<typeof choices>>;
export type Right = OwnerChoices["keys"][number]["right"];
/** What a new key is valid for: a right to the whole street, the own home, a light node, or one device. */
export type KeyRight = Right | "home" | "light" | { readonly device: string; readonly createdAtMs?: number };
/** Whose data a stored key may read. */
export type KeyScope = "street" | "home" | "light" | "device";

/**
 * The default settings. They also apply when the file is damaged, so that signing in then requires a new
 * owner code.
 */
const DEFAULT_CHOICES: OwnerChoices = {
  password: null,
  recoveryHash: null,
  isOpen: false,
  keepsProfile: true,
  setupReadsFromMs: null,
  keys: [],
};

/** Thrown when the owner's settings cannot be stored. */
export class OwnerError extends AgentError<
  | "OWNER_UNWRITABLE"
  | "OWNER_KEY_NAME_TAKEN"
  | "OWNER_TOO_MANY_KEYS"
  | "OWNER_CERTIFICATE_INVALID"
  | "OWNER_INSTALLER_NOT_REMOVED"
  | "OWNER_LOGINS_UNCHANGED"
> {}

/** Reads and writes the owner's files. Methods that write throw {@link OwnerError}. */
export class OwnerFiles {
  readonly dataDirectory: string;
  readonly #directory: string;
  readonly #draw: (count: number) => Uint8Array;

  /**
   * Opens the owner's files in `dataDirectory`.
   *
   * @param draw returns random bytes
   */
  constructor(dataDirectory: string, draw: (count: number) => Uint8Array) {
    this.dataDirectory = dataDirectory;
    this.#directory = join(dataDirectory, OWNER_DIRECTORY);
    this.#draw = draw;
  }

  async choices(): Promise<OwnerChoices> {
    return readChoices(this.dataDirectory);
  }

  async choose(part: Partial<OwnerChoices>): Promise<void> {
    await this.write(CHOICES_FILE, { ...(await this.choices()), ...part });
  }

  /** The choices have this one too, because release 0.5.0 reads it there if an update is rolled back. */
  async allowProfile(isAllowed: boolean): Promise<void> {
    await this.choose({ keepsProfile: isAllowed });
    await (isAllowed ? this.remove(NO_PROFILE_FILE) : this.writeText(NO_PROFILE_FILE, ""));
  }

  /** Returns the one-time owner code for setting the password, or null once it has been used. */
  async code(): Promise<ShortCode | null> {
    const code = await storedClaimCode(this.#directory);
    return code !== null && keyHash(code) === (await this.choices()).spentCodeHash ? null : code;
  }

  /**
   * Returns the owner code formatted for display, creating it if necessary. Returns null if a password is
   * already set.
   */
  async firstCode(): Promise<string | null> {
    return (await this.choices()).password === null ? this.#shownCode() : null;
  }

  /** Creates a new owner code that replaces any previous one, and returns it formatted for display. */
  async newCode(): Promise<string> {
    await this.#writing(() => renewClaimCode(this.#directory, this.#draw(SHORT_CODE_BYTES)));
    return this.#shownCode();
  }

  /** Replaces the gateway's setup code, which the owner's session shows. */
  async renewSetupCode(): Promise<void> {
    await this.#writing(() => renewClaimCode(this.dataDirectory, this.#draw(SHORT_CODE_BYTES)));
  }

  /** Stores choices with a new password. The same write ends the owner code. */
  async choosePassword(part: Partial<OwnerChoices>): Promise<void> {
    const code = await storedClaimCode(this.#directory);
    await this.choose(code === null ? part : { ...part, spentCodeHash: keyHash(code) });
    await this.remove(CLAIM_CODE_FILE_NAME);
  }

  /** Creates and returns an API key, replacing any key with the same name. Only its hash is stored. */
  async newKey(name: string, right: KeyRight): Promise<string> {
    const others = (await this.choices()).keys.filter((key) => key.name !== name);
    const isForDevice = typeof right === "object";
    const maxKeys = isForDevice ? MAX_DEVICE_KEYS : MAX_KEYS;
    if (others.filter(({ hash }) => (deviceOfHash(hash) !== null) === isForDevice).length >= maxKeys)
      throw new OwnerError("OWNER_TOO_MANY_KEYS", { maxKeys });
    const key = `edso_${toHex(this.#draw(KEY_BYTES))}`;
    await this.choose({
      keys: [
        ...others,
        {
          name,
          ...storedKey(key, right),
          allowsHttp: false,
          ...(isForDevice && { createdAtMs: right.createdAtMs }),
        },
      ],
    });
    return key;
  }

  /** Reads a JSON file in this directory. Returns null if it is missing or damaged. */
  async read<Value>(name: string, schema: z.ZodType<Value>): Promise<Value | null> {
    return parsed(await readInputFile(join(this.#directory, name), MAX_FILE_BYTES).catch(() => null), schema);
  }

  write(name: string, value: unknown): Promise<void> {
    return this.writeText(name, `${JSON.stringify(value)}\n`);
  }

  writeText(name: string, text: string): Promise<void> {
    return this.#writing(() => replaceDurably(join(this.#directory, name), text));
  }

  async remove(name: string): Promise<void> {
    const path = join(this.#directory, name);
    if (existsSync(path)) await this.#writing(() => removeDurably(path));
  }

  async #shownCode(): Promise<string> {
    return showShortCode(
      await this.#writing(() => ownClaimCode(this.#directory, () => this.#draw(SHORT_CODE_BYTES))),
    );
  }

  #writing<Result>(act: () => Promise<Result>): Promise<Result> {
    return mkdir(this.#directory, { recursive: true, mode: 0o700 })
      .then(act)
      .catch((cause: unknown) => {
        throw new OwnerError("OWNER_UNWRITABLE", { path: this.#directory }, cause);
      });
  }
}

/** Returns false if the owner has refused the load profile, on this SD card or before a restore. */
export function keepsProfile(dataDirectory: string): boolean {
  return readChoices(dataDirectory).keepsProfile && !existsSync(join(dataDirectory, NO_PROFILE_PATH));
}

/** Returns the hash that is stored for an API key. */
export function keyHash(key: string): string {
  return hashOf(new TextEncoder().encode(key));
}

/**
 * Returns the hash that is stored for a light node's key. It never equals a {@link keyHash}, so the key
 * grants no other access, whichever release reads the file.
 */
export function lightKeyHash(key: string): string {
  return `light:${keyHash(key)}`;
}

/** Returns the hash that is stored for the key of one flexible device. It never equals a {@link keyHash} either. */
export function deviceKeyHash(key: string, device: string): string {
  return `device:${device}:${keyHash(key)}`;
}

/** Returns the hash that is stored for a key that reads only the own home. It never equals a {@link keyHash} either. */
export function homeKeyHash(key: string): string {
  return `home:${keyHash(key)}`;
}

/** Returns the scope of a stored hash. */
export function scopeOfHash(hash: string): KeyScope {
  return (["home", "light", "device"] as const).find((scope) => hash.startsWith(`${scope}:`)) ?? "street";
}

/** Returns the device that a stored hash is valid for, or null if it belongs to another kind of key. */
export function deviceOfHash(hash: string): string | null {
  return /^device:([^:]+):/.exec(hash)?.[1] ?? null;
}

/** This is called often: each event that is sent to a browser first checks the permission to view. */
function readChoices(dataDirectory: string): OwnerChoices {
  const bytes = readSmallFile(join(dataDirectory, OWNER_DIRECTORY, CHOICES_FILE), MAX_FILE_BYTES);
  return parsed(bytes, storedChoices) ?? DEFAULT_CHOICES;
}

function storedKey(key: string, right: KeyRight): { readonly hash: string; readonly right: Right } {
  if (typeof right === "object") return { hash: deviceKeyHash(key, right.device), right: "look" };
  if (right === "home") return { hash: homeKeyHash(key), right: "look" };
  return right === "light" ? { hash: lightKeyHash(key), right: "look" } : { hash: keyHash(key), right };
}

function parsed<Value>(bytes: Uint8Array | null, schema: z.ZodType<Value>): Value | null {
  try {
    return bytes && schema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return null;
  }
}
