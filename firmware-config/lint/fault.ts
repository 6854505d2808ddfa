/**
 * Lists the possible problems in the files of a Raspberry Pi's boot partition, each with a stable code, a
 * reason and a fix.
 */

/** The files that are checked. */
export type BootFile = "config.txt" | "cmdline.txt";

/** An error makes a setting or the boot fail. A warning may be harmless. */
export type Severity = "error" | "warning";

/** The severity, reason and fix for a code. */
type Known = { readonly severity: Severity; readonly why: string; readonly next: string };

/**
 * The maximum line length in config.txt.
 *
 * @source raspberrypi/documentation, config_txt/what_is_config_txt.adoc, "File Format"
 */
export const MAX_LINE_CHARACTERS = 98;

/**
 * The problems by code. If the documentation does not specify the behaviour, the problem is a warning and its
 * reason says so.
 */
const KNOWN = {
  FILE_MISSING: {
    severity: "error",
    why: "without it, the gateway boots with different settings or not at all",
    next: "copy edso's version of the file there; if Windows has added a second .txt to the name, remove it",
  },
  FILE_TOO_LONG: {
    severity: "error",
    why: "this file normally has only a few thousand bytes",
    next: "check that this is the correct file",
  },
  FILE_ENCODING: {
    severity: "error",
    why: "the firmware reads one byte per character, and every second byte in this file is zero",
    next: "save the file again as UTF-8 or ANSI",
  },
  FILE_BOM: {
    severity: "error",
    why: "the first line starts with an invisible character, so its contents are not recognised",
    next: "save the file again as UTF-8 without BOM",
  },
  FILE_CRLF: {
    severity: "warning",
    why: "the documentation does not say that the firmware ignores the extra character",
    next: "save the file again with Unix line endings (LF)",
  },
  FILE_CHARACTER: {
    severity: "error",
    why: "text copied from a web page often contains dashes, quotes and spaces that only look like ASCII",
    next: "retype the line",
  },
  CONFIG_LINE_TOO_LONG: {
    severity: "error",
    why: `the firmware ignores everything after ${MAX_LINE_CHARACTERS} characters`,
    next: "move parameters to `dtparam=` lines below the overlay",
  },
  CONFIG_NOT_A_SETTING: {
    severity: "error",
    why: "a line must be `name=value`, `[section]` or `# comment`",
    next: "correct the line or remove it",
  },
  CONFIG_KEY_MISSPELT: {
    severity: "error",
    why: "this name is not documented, so the intended setting keeps its default",
    next: "correct the name",
  },
  CONFIG_SPACE: {
    severity: "warning",
    why: "the format is `name=value` starting in the first column, and the documentation does not say that spaces and tabs are ignored",
    next: "remove them",
  },
  CONFIG_COMMENT: {
    severity: "error",
    why: "only a whole line can be a comment, so this one becomes part of the value",
    next: "move the comment to its own line",
  },
  CONFIG_DUPLICATE: {
    severity: "warning",
    why: "only the last value applies, and a repeated overlay is loaded twice",
    next: "keep only one of them",
  },
  CONFIG_SECTION_UNKNOWN: {
    severity: "error",
    why: "the settings below it do not apply to any model",
    next: "use a section such as [pi3], [pi4], [pi5], [pi02], [cm4] or [all]",
  },
  CONFIG_INCLUDE: {
    severity: "warning",
    why: "included files are not checked",
    next: "check that file separately, under the name config.txt",
  },
  CONFIG_OVERLAY_UNKNOWN: {
    severity: "error",
    why: "the overlay cannot be loaded, so its device will not appear",
    next: "see the valid names in overlays/README on the boot partition",
  },
  CONFIG_OVERLAY_UNCHECKED: {
    severity: "warning",
    why: "the list of overlays is in overlays/README on the boot partition, which was not found",
    next: "check the whole boot partition instead of only this file",
  },
  CONFIG_PARAMETER_UNKNOWN: {
    severity: "error",
    why: "the parameter has no effect, so the default applies",
    next: "see the valid parameters in overlays/README on the boot partition",
  },
  CONFIG_PORT_OFF: {
    severity: "error",
    why: "the board's port will not appear",
    next: "run `sudo edso board enable` with the board's name",
  },
  CONFIG_PORT_OFF_SOME: {
    severity: "warning",
    why: "the board's port will not appear on these models",
    next: "if the gateway is one of these models, run `sudo edso board enable` with the board's name",
  },
  CONFIG_MINI_UART: {
    severity: "warning",
    why: "Bluetooth uses the full UART on these models, and the mini UART does not support parity",
    next: "if a meter is connected to the GPIO header, add dtoverlay=disable-bt to the same section",
  },
  CONFIG_UART_PI5: {
    severity: "warning",
    why: "on a Pi 5, this moves the console from the debug connector to the GPIO header",
    next: "move it to [pi3], [pi4] and [pi02], and add dtoverlay=uart0-pi5 under [pi5]",
  },
  CONFIG_CONSOLE: {
    severity: "error",
    why: "a meter bus must not carry anything else, and this output would disturb every meter on it",
    next: "remove the line",
  },
  CMDLINE_EMPTY: {
    severity: "error",
    why: "the kernel cannot find its root file system",
    next: "copy edso's cmdline.txt to the boot partition",
  },
  CMDLINE_LINES: {
    severity: "error",
    why: "all parameters must be on the first line, and the kernel may not receive the others",
    next: "join the lines with spaces",
  },
  CMDLINE_COMMENT: {
    severity: "warning",
    why: "this file does not support comments, so every word is passed to the kernel",
    next: "remove it",
  },
  CMDLINE_CONSOLE: {
    severity: "error",
    why: "boot messages and a login prompt would be sent to the meters, and their responses would go to the login prompt",
    next: "remove it; console=tty1 can stay",
  },
} as const satisfies Readonly<Record<string, Known>>;

/** The code of a problem. */
export type FaultCode = keyof typeof KNOWN;

/** All problem codes. */
export const FAULT_CODES = Object.keys(KNOWN) as readonly FaultCode[];

/** One problem and its location. */
export type Fault = Known & {
  readonly file: BootFile;
  /** The line number, starting at 1, or 0 for the whole file. */
  readonly line: number;
  readonly code: FaultCode;
  readonly what: string;
};

/**
 * Creates a problem report from its code.
 *
 * @param what a description of what was found
 * @param next a fix that replaces the code's default one
 */
export function faultOf(file: BootFile, line: number, code: FaultCode, what: string, next?: string): Fault {
  const known: Known = KNOWN[code];
  return { file, line, code, what, ...known, next: next ?? known.next };
}

/** Formats a problem as `config.txt:3 error: what: why – next [CODE]`. */
export function faultText({ file, line, severity, what, why, next, code }: Fault): string {
  return `${file}${line === 0 ? "" : `:${line}`} ${severity}: ${what}: ${why} – ${next} [${code}]`;
}

/** Formats the problems of a boot partition, one in each line, followed by a summary. */
export function reportText(folder: string, faults: readonly Fault[]): string {
  const errors = faults.filter(({ severity }) => severity === "error").length;
  const summary =
    faults.length === 0 ? "no problems found" : `errors ${errors}, warnings ${faults.length - errors}`;
  return [...faults.map(faultText), `${folder}: ${summary}`, ""].join("\n");
}
