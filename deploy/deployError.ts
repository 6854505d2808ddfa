/**
 * Errors of the build, release and take-over programs. Each has a stable code and says what happened, why,
 * and what to do next.
 */

/** The error codes of {@link DeployError}. */
export type DeployErrorCode =
  | "DEPLOY_USAGE"
  /** There is no package for that architecture. */
  | "DEPLOY_ARCHITECTURE"
  /** A required program is not installed or has failed. */
  | "DEPLOY_TOOL"
  /** `SOURCE_DATE_EPOCH` is invalid, or it is unset and there is no commit. */
  | "DEPLOY_EPOCH"
  /** An npm package cannot be downloaded. */
  | "DEPLOY_FETCH"
  /** An npm package does not match its pinned hash. */
  | "DEPLOY_INTEGRITY"
  /** A file for the package is missing, or two files have the same destination. */
  | "DEPLOY_FILE"
  /** A file of the installer's commands cannot be read or written. */
  | "INSTALLER_FOLDER"
  | "INSTALLER_KEY_MISSING"
  | "INSTALLER_KEY_NOT_TRUSTED"
  | "INSTALLER_NOT_NEWER"
  | "INSTALLER_NO_PACKAGE"
  | "INSTALLER_PASSPHRASE"
  | "RELEASE_UNCOMMITTED"
  | "RELEASE_KEY"
  /** The signing key is in a place where it could be published. */
  | "RELEASE_KEY_IN_REPOSITORY"
  /** A file, its checksum or the signature does not match what was signed. */
  | "RELEASE_NOT_SIGNED"
  | "TAKE_OVER_NOT_ROOT"
  | "TAKE_OVER_NO_USER"
  /** The folder does not contain a gateway. */
  | "TAKE_OVER_NO_GATEWAY"
  /** An agent is still running from the folder. */
  | "TAKE_OVER_RUNNING"
  /** The service already has a gateway. */
  | "TAKE_OVER_TAKEN"
  | "TAKE_OVER_FILE"
  | "CARD_UNSUITABLE"
  | "CARD_IN_USE"
  | "CARD_BOARD"
  | "CARD_NOT_WRITTEN";

/** The texts that are printed for an error. */
export type Explanation = { readonly what: string; readonly why: string; readonly next: string };

/**
 * The exit status for an invalid command line.
 *
 * @source sysexits.h, EX_USAGE
 */
const EXIT_USAGE = 64;
const EXIT_REFUSED = 1;

/** An operation that was refused or has failed, with an explanation for the user. */
export class DeployError extends Error {
  readonly code: DeployErrorCode;
  readonly explanation: Explanation;

  constructor(code: DeployErrorCode, explanation: Explanation, cause?: unknown) {
    super(`${code}: ${explanation.what}`, cause === undefined ? undefined : { cause });
    this.name = "DeployError";
    this.code = code;
    this.explanation = explanation;
  }
}

/**
 * Runs a program's main function. A {@link DeployError} is printed and sets the exit status. Any other error
 * is a bug and is rethrown. No program declares `--help`, so its parser refuses that option with the usage, which
 * is then printed as the answer.
 */
export async function runProgram(main: () => Promise<void>): Promise<void> {
  try {
    await main();
  } catch (error) {
    if (!(error instanceof DeployError)) throw error;
    const { what, why, next } = error.explanation;
    const asksForHelp = process.argv.includes("--help") || process.argv.includes("-h");
    if (error.code === "DEPLOY_USAGE" && asksForHelp) return console.log(`usage: ${next}`);

    console.error(`${error.code}: ${what}\n  why: ${why}\n  next: ${next}`);
    process.exitCode = error.code === "DEPLOY_USAGE" ? EXIT_USAGE : EXIT_REFUSED;
  }
}

/**
 * Creates the error for an invalid command line.
 *
 * @param error an error from `parseArgs`, or a description of an invalid value
 * @param usage a one-line usage text
 */
export function usageError(error: unknown, usage: string): DeployError {
  const why = error instanceof Error ? error.message : String(error);
  return new DeployError("DEPLOY_USAGE", { what: "the command line is invalid", why, next: usage });
}
