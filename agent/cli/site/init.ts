/**
 * `edso site init`: creates a gateway that has no meters of its own, together with a new site's ledger or for
 * joining an existing site.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command, Option } from "commander";
import { makeGatewayOwn } from "../../app/access/makeGatewayOwn.ts";
import { newBackupCode } from "../../app/backup/backupCodeFile.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { payerOfFile } from "../../config/policy/compileTariff.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import type { LineConfig } from "../../config/settings/schema.ts";
import { SECOND_COPIES, type SecondCopy } from "../../config/settings/secondCopy.ts";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { readGenesisLayers } from "../../config/stored/genesisFile.ts";
import {
  createGatewayFiles,
  DEFAULT_AREA,
  DEFAULT_LISTEN,
  DEFAULT_RATING_W,
  type GatewayPlan,
  type NewGateway,
  type NewLine,
} from "../../config/stored/newGateway.ts";
import { newGenesis } from "../../config/stored/newGenesis.ts";
import { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { CONTRACTS } from "../../core/membership/contracts.ts";
import { DIRECTORY_KEY_BYTES } from "../../core/membership/directory.ts";
import { MEMBER_NAME } from "../../core/membership/enrolment.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { encodeGenesisFile } from "../../core/membership/genesisFile.ts";
import { BILLING_KEEP_DAYS } from "../../core/membership/keepDays.ts";
import { labelOf } from "../../core/membership/label.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { adminKeysOf } from "../admin/adminKey.ts";
import { encodeValidatedGenesis, SEED_BYTES, timingOf } from "../admin/genesis.ts";
import { checkAddresses, checkedPlan, invalidNameError } from "../gateway/init.ts";
import { checkedPolicy } from "../market/policyCheck.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { readEnrolmentFile } from "../shared/options/signedInputFiles.ts";
import { collect, portOption } from "../shared/options/values.ts";
import { PRICE_FLAGS, type PriceFlags, withPriceOptions } from "../shared/prices/priceOptions.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { firstTariff, NO_PRICES, signedBy } from "../tariff/firstTariff.ts";
import { askSecondCopy, secondCopyStep } from "./secondCopy.ts";
import { ADMIN_KEYS_OPTION } from "./stoppedGateway.ts";

type Flags = PriceFlags & {
  readonly name: string;
  readonly data: string;
  readonly line?: readonly string[];
  readonly baud: string;
  readonly parity: LineConfig["parity"];
  readonly policy?: string;
  readonly island?: boolean;
  readonly adminKeys?: string;
  readonly intervalSeconds: string;
  readonly listen?: readonly string[];
  readonly address?: readonly string[];
  readonly join?: string;
  readonly secondCopy?: SecondCopy | undefined;
};

type Terms = Pick<GenesisBody, "intervalMs" | "firstInterval" | "termMax" | "timeLapse">;

const FIRST_GATEWAY = "gateway";

export function siteInitCommand(dependencies: MeterDependencies): Command {
  const command = new Command("init")
    .description("create the keys, configuration and ledger of a new site")
    .requiredOption("--name <name>", "name of the site, or of this gateway with --join")
    .requiredOption("--data <dir>", "data directory to create")
    .option(
      "--line <name=port>",
      "bus name and its serial port or tcp://host:502; repeat for each bus",
      collect,
    )
    .option("--baud <rate>", "baud rate of the buses", "9600")
    .addOption(
      new Option("--parity <parity>", "parity of the buses").choices(["none", "even", "odd"]).default("none"),
    )
    .addOption(
      new Option("--policy <file>", "policy file in YAML, in place of the price options").conflicts([
        ...PRICE_FLAGS,
      ]),
    );
  return withPriceOptions(command, "site")
    .option("--island", "the site is off-grid, with no supplier and no main meter")
    .addOption(
      new Option("--second-copy <place>", "where the site keeps its second copy").choices(SECOND_COPIES),
    )
    .option(...ADMIN_KEYS_OPTION)
    .option("--interval-seconds <s>", "length of an interval in seconds", "900")
    .option("--listen <multiaddr>", `address to listen on (default: ${DEFAULT_LISTEN})`, collect)
    .option("--address <multiaddr>", "address at which other gateways can reach this one", collect)
    .addOption(
      new Option(
        "--join <genesis>",
        "join the site of this genesis file as a witness or successor",
      ).conflicts(["policy", "island", "secondCopy", "intervalSeconds", "adminKeys", ...PRICE_FLAGS]),
    )
    .action((flags: Flags) => init(flags, dependencies));
}

async function init(flags: Flags, dependencies: MeterDependencies): Promise<void> {
  if (flags.join !== undefined) return joinSite(flags.join, flags, dependencies);
  if (flags.line === undefined)
    throw usageError("a site needs at least one bus", "add --line a=/dev/serial/by-id/…");

  const secondCopy = flags.secondCopy ?? (await askSecondCopy(dependencies.terminal));
  await createSite({ ...flags, secondCopy }, dependencies);
}

/** Creates a new site. The genesis is written last, so an interrupted attempt can simply be run again. */
async function createSite(flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const plan = planOf(flags, { name: FIRST_GATEWAY, microgridId: flags.name }, dependencies);
  const terms = timingOf(
    { ...flags, firstInterval: "now", termMax: "96", timeLapse: "1" },
    dependencies.nowMs(),
  );
  const mode = flags.island ? "islanded" : "grid-tied";
  const first = await firstTariff(
    flags,
    { ...terms, microgridId: flags.name, mode, isSite: true },
    dependencies,
  );
  const fromFile = flags.policy === undefined ? [] : pricesIn(flags.policy, flags.name, terms, dependencies);
  const prices = first === null ? fromFile : [first.policy];
  const { files } = await createGatewayFiles(plan, dependencies, leftoversOf(plan));
  const keys = adminKeysOf(flags, plan.directory);
  if (!existsSync(keys)) await dependencies.createKeys(keys);
  const admin = await dependencies.loadIdentity(keys);
  const body: GenesisBody = {
    ...terms,
    microgridId: flags.name,
    gridAdminKey: admin.publicKey,
    regulatorKey: admin.publicKey,
    seed: Uint8Array.from(randomBytes(SEED_BYTES)),
    mode,
    members: [await readEnrolmentFile(files.enrolment, flags.name, dependencies.verify)],
    contracts: CONTRACTS,
    policies: await signedBy(admin, prices),
  };
  const genesis = await newGenesis(body, admin, randomBytes(DIRECTORY_KEY_BYTES));
  await finish(plan, encodeValidatedGenesis(genesis, dependencies), dependencies, [
    `created site ${flags.name}, ${body.mode}, ${prices.length === 0 ? "WITHOUT PRICES: bills wait until you set them" : `with the prices from ${flags.policy ?? "the options"}`}`,
    ...(first?.shown ?? []),
    "next:",
    `  1. ${secondCopyStep(flags.secondCopy)}`,
    `  2. edso site import LIST.csv --data ${flags.data}${flags.adminKeys ? ` --admin-keys ${keys}` : ""}`,
    ...(flags.adminKeys ? [`  3. copy ${keys} off this computer, because no backup contains it`] : []),
    ...(prices.length === 0 ? [NO_PRICES] : []),
  ]);
}

async function joinSite(path: string, flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const file = await readGenesisLayers(path, dependencies.verify);
  const { microgridId } = file.genesis.body;
  const plan = planOf(flags, { name: flags.name, microgridId }, dependencies);
  const { files } = await createGatewayFiles(plan, dependencies, leftoversOf(plan));
  await finish(plan, encodeGenesisFile(file), dependencies, [
    `created gateway ${flags.name} for site ${microgridId}`,
    "next, the GridAdmin adds it (see docs/guides/recovery.md#recover-a-site):",
    `  as a witness      edso admin admit ${files.enrolment} --guest …`,
    `  as the successor  edso admin recover --successor ${files.enrolment} …`,
  ]);
}

async function finish(
  { directory }: GatewayPlan,
  genesis: Uint8Array,
  { terminal }: MeterDependencies,
  [made, ...next]: readonly string[],
): Promise<void> {
  await makeGatewayOwn(directory);
  await replaceDurably(join(directory, GENESIS_FILE_NAME), genesis, { mode: 0o644 });
  const code = await new OwnerFiles(directory, randomBytes).firstCode();
  const owner = code === null ? [] : [`  owner code ${code} (use it once to set the web UI's password)`];
  const backup = `  backup code ${await newBackupCode(directory)} (write it down; only it opens this gateway's copies)`;
  terminal.out(wrapped([made, ...owner, backup, ...next, ""].join("\n"), terminal.columns));
}

/**
 * Decides what to do with files that already exist. They are replaced only if an earlier run of this same
 * command left them.
 */
function leftoversOf({ directory, config }: GatewayPlan): "replace" | "finish" {
  const genesis = join(directory, GENESIS_FILE_NAME);
  const path = join(directory, CONFIG_FILE_NAME);
  const taken = [genesis, join(directory, "ledger")].find((one) => existsSync(one));
  if (taken !== undefined) throw new AppError("CLI_FILE_EXISTS", { path: taken });
  return existsSync(path) && readBounded(path, "CONFIG") === config ? "replace" : "finish";
}

function planOf(
  flags: Flags,
  names: Pick<NewGateway, "name" | "microgridId">,
  dependencies: MeterDependencies,
): GatewayPlan {
  if (!MEMBER_NAME.test(flags.name)) throw invalidNameError("--name", flags.name, 32);
  checkAddresses(flags.address ?? []);
  const lines = (flags.line ?? []).map((text, place): NewLine => {
    const [, name = String.fromCharCode("a".charCodeAt(0) + place), port = ""] =
      /^(?:([^=/]+)=)?(.*)$/s.exec(text) ?? [];
    const settings = { baudRate: Number(flags.baud) as 9600, parity: flags.parity, stopBits: 1 } as const;
    return { name: labelOf(name), port: portOption("--line", port), ...settings, meters: [] };
  });
  if (new Set(lines.map(({ name }) => name)).size < lines.length)
    throw usageError(
      "two buses have the same name",
      "give each bus its own name: --line a=PORT --line b=PORT",
    );
  const { secondCopy } = flags;
  const reach = { listen: flags.listen ?? [DEFAULT_LISTEN], addresses: flags.address };
  return checkedPlan(
    flags.data,
    { ...names, ...reach, lines, secondCopy, connectionRatingW: DEFAULT_RATING_W, area: DEFAULT_AREA },
    dependencies,
  );
}

function pricesIn(
  path: string,
  site: string,
  { intervalMs, firstInterval }: Terms,
  { terminal }: MeterDependencies,
): readonly Policy[] {
  const { file, compiled, warnings } = checkedPolicy(path, BILLING_KEEP_DAYS);
  if (file.microgrid !== site || file.intervalSeconds * 1_000 !== intervalMs)
    throw new AppError("POLICY_REFUSED", {
      why: `${path} is for ${file.microgrid}, with intervals of ${file.intervalSeconds} s`,
      fix: `set microgrid: ${site} and intervalSeconds: ${intervalMs / 1_000} in the file`,
    });
  if (payerOfFile(file) === "homes")
    throw new AppError("POLICY_REFUSED", {
      why: `${path} lets each home pay the supplier, but the flats of a site share one connection`,
      fix: `remove ${file.sharing === undefined ? "supplierPaidBy" : "sharing"} from the file`,
    });
  const late = compiled.every(({ from }) => from > firstInterval)
    ? [`energy before ${file.from} is billed only after a decision`]
    : [];
  for (const warning of [...warnings, ...late]) terminal.error(`warning: ${warning}\n`);
  return compiled.map(({ tariff, ...policy }) =>
    tariff === undefined ? policy : { ...policy, tariff: { ...tariff, supplierPaidBy: "street" } },
  );
}
