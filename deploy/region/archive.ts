/** Packs the regional service into the archive that an operator installs on a server. The archive is reproducible. */
import { mkdir } from "node:fs/promises";
import { resolve } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import { runTool } from "../runTool.ts";

const ROOT = resolve(import.meta.dirname, "../..");

/**
 * Packs dist/region, which the build must have written, and returns the path of the archive. It runs on every
 * architecture.
 *
 * @throws DeployError `DEPLOY_TOOL`
 */
export async function packRegion(out: string, epochSeconds: number): Promise<string> {
  const path = resolve(out, `edso-region_${manifest.version}.tar.gz`);
  await mkdir(out, { recursive: true });
  await runTool("tar", [
    ...["--create", "--file", path, "--use-compress-program=gzip -n", "--directory", resolve(ROOT, "dist")],
    ...["--sort=name", "--format=ustar", `--mtime=@${epochSeconds}`, "--mode=u=rwX,go=rX"],
    ...["--owner=0", "--group=0", "--numeric-owner", "--transform=s,^region,edso-region,", "region"],
  ]);
  return path;
}
