/**
 * Reads a policy from a YAML file. As with a configuration, each fault is reported with its line, column, key
 * and fix.
 */

import { resolve } from "node:path";
import { readBounded } from "../../input/boundedFile.ts";
import { type FileGrammar, parseFile } from "../settings/yamlFile.ts";
import { policyFileFaults } from "./policyRules.ts";
import { type PolicyFile, policyFileSchema, policyJsonSchema } from "./policySchema.ts";

const GRAMMAR: FileGrammar<PolicyFile> = {
  schema: policyFileSchema,
  jsonSchema: policyJsonSchema(),
  rules: policyFileFaults,
};

/**
 * Reads and validates the policy file at `path`, and returns it with its text.
 *
 * @throws ConfigError `POLICY_FILE_MISSING`, `POLICY_FILE_UNREADABLE`, `POLICY_FILE_TOO_LARGE`,
 *   `POLICY_FILE_SYNTAX`, `POLICY_FILE_INVALID`
 */
export function readPolicyFile(path: string): { readonly file: PolicyFile; readonly text: string } {
  const absolute = resolve(path);
  const text = readBounded(absolute, "POLICY_FILE");
  return { file: parsePolicyFile(text, absolute), text };
}

/**
 * Parses and validates the text of a policy file.
 *
 * @param path the file name for error messages; the file does not have to exist
 * @throws ConfigError `POLICY_FILE_SYNTAX`, `POLICY_FILE_INVALID`
 */
export function parsePolicyFile(text: string, path: string): PolicyFile {
  return parseFile(text, path, GRAMMAR, "POLICY_FILE");
}
