/** The options that many commands have. The full help and the command reference explain each of them once. */
import type { Option } from "commander";

type SharedOption = {
  readonly flag: string;
  readonly says: string;
  /** Matches the help texts that declare this meaning. With another text, the option is the command's own. */
  readonly declared: RegExp;
};

// biome-ignore format: one row for each option
export const SHARED_OPTIONS: readonly SharedOption[] = [
  { flag: "--data <dir>", declared: /^data directory that contains edso\.yaml$/, says: "use the gateway whose edso.yaml is in this directory" },
  { flag: "--config <file>", declared: /^configuration file \(default: EDSO_CONFIG/, says: "use this configuration file (default: EDSO_CONFIG, then /etc/edso/edso.yaml, then /var/lib/edso/edso.yaml)" },
  { flag: "--socket <path>", declared: /^the agent's socket; (with --genesis, )?no configuration is needed$/, says: "use the agent at this socket, without a configuration; a signing command then also needs --genesis" },
  { flag: "--json", declared: /^print (the result )?as JSON$/, says: "print the result as JSON, which `edso schema` describes" },
  { flag: "--yes", declared: /^(sign without asking|do not ask)( for confirmation)?$/, says: "do not ask for confirmation" },
  { flag: "--wait", declared: /^wait until (the transaction|it) is in a block$/, says: "wait until the transaction is in a block" },
  { flag: "--passphrase-file <file>", declared: /^read the passphrase from the first line of this file \(default: prompt/, says: "read the passphrase from the first line of this file (default: prompt, or standard input)" },
  { flag: "--admin-keys <dir>", declared: /^directory with the GridAdmin's keys \(default: those in a site's data directory\)$/, says: "use this directory of the GridAdmin's unencrypted keys in place of --admin-key (default: those in a site's data directory)" },
  { flag: "--out <file>", declared: /^write the transaction to this file for `edso submit`, instead/, says: "write the signed transaction to this file for `edso submit`, instead of submitting it" },
  { flag: "--genesis <file>", declared: /^offline: genesis of the street$/, says: "to sign offline: the genesis of the street" },
  { flag: "--street-info <file>", declared: /^offline: output of `edso street-info --json`/, says: "to sign offline: the output of `edso street-info --json`, with the current names and keys" },
  { flag: "--sequence <n>", declared: /^offline: number of the GridAdmin's transaction;/, says: "to sign offline: the number of the GridAdmin's transaction; `edso dso` on any gateway shows the next one" },
];

export function isShared(option: Option): boolean {
  const same = SHARED_OPTIONS.find(({ flag }) => flag.split(" ")[0] === option.long);
  return !option.mandatory && (same?.declared.test(option.description) ?? false);
}
