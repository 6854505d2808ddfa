/** Types the commands of the region's guides on a computer of the rig. */
import { guideBlock } from "../../support/guides/guideCommands.ts";
import type { Container } from "../systemd/container.ts";

/**
 * Runs the first block of a guide that contains `words` in /root, and returns its output.
 *
 * @param adapt replaces the guide's examples, such as its dates
 */
export function follow(
  computer: Container,
  page: string,
  words: string,
  adapt = (block: string) => block,
): Promise<string> {
  return type(computer, adapt(guideBlock(`docs/guides/region/${page.replace(/(?=#|$)/, ".md")}`, words)));
}

/** Runs a script in /root with the variables of its .profile. A failure has the script's whole output. */
export function type(computer: Container, script: string): Promise<string> {
  return computer.sh(`cd /root; . ./.profile; ${script}`).catch(({ stdout, stderr }) => {
    throw new Error(`${script}\n${stdout}${stderr}`);
  });
}

/** Replaces the name of the package's file, and answers apt's question. */
export function withPackage(file: string): (block: string) => string {
  return (block) => block.replace(/install \S+\.deb/, `install --yes ./${file}`);
}
