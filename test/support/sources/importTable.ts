/** The import table of docs/contributing/architecture.md as data, with one row for each layer. */

/** Every rule that can be broken. */
export const RULES = [
  "main-imports",
  "base-imports",
  "core-imports",
  "codes-imports",
  "ports-imports",
  "api-imports",
  "services-imports",
  "adapters-imports",
  "files-imports",
  "config-imports",
  "app-imports",
  "input-imports",
  "history-imports",
  "demo-imports",
  "region-imports",
  "rewind-imports",
  "web-imports",
  "ui-imports",
  "cli-imports",
  "firmware-imports",
  "definitions-imports",
  "drivers-imports",
  "deploy-imports",
  "types-only",
  "library-home",
  "adapters-apart",
  "core-order",
  "services-order",
  "ledger-order",
  "drivers-order",
  "cli-order",
  "consensus-opaque",
  "core-pure",
  "system-time",
  "ports-runtime",
  "main-imported",
  "computed-import",
  "no-cycles",
  "file-length",
  "unknown-layer",
] as const;

/** The name of a rule. */
export type Rule = (typeof RULES)[number];

/**
 * The permissions of one layer. An import is named by its path in the repository, by `node:name`, or by
 * `npm:package/subpath`. An import that no permission matches is refused.
 */
export type Row = {
  /** The rule under which a violation is reported. */
  readonly rule: Rule;
  /** The files that the row applies to. The first row that matches a file is its row. */
  readonly from: RegExp;
  readonly may: readonly RegExp[];
  /** These may be imported only with `import type`. */
  readonly mayTypes?: readonly RegExp[];
};

/** A package and the one place that may import it. */
export type Home = { readonly library: RegExp; readonly home: RegExp };

const BASE = /^agent\/base\//;
const TIMERS = /^agent\/base\/(backOff|ticks|timers)\.ts$/;
const CONTRACTS = /^agent\/(ports|api)\//;
/** The operations, and the layers that they build on. */
const APP = /^agent\/(app|history|config|input|files|core|codes)\//;
const NODE = /^node:/;
/** Matches any package. {@link HOMES} decides where each one may be imported. */
const NPM = /^npm:/;

/** The row of each layer. A layer without a row may import nothing. Tests may import everything except main.ts. */
export const ROWS: readonly Row[] = [
  {
    rule: "region-imports",
    from: /^agent\/region\/ui\/client\//,
    may: [
      /^agent\/(core|input|ui\/shared|region\/ui\/client)\//,
      /^agent\/region\/(steering\/api|streets\/streetsApi|reports\/missingTerms)\.ts$/,
      NPM,
    ],
    mayTypes: [/^agent\/region\//],
  },
  {
    rule: "region-imports",
    from: /^agent\/region\//,
    may: [
      /^agent\/(region|(cli|web)\/shared|adapters\/(signer|log|systemd))\//,
      /^(drivers\/simulator\/seededRandom\.ts|agent\/base\/.*|package\.json)$/,
      APP,
      NODE,
      NPM,
    ],
    mayTypes: [CONTRACTS],
  },
  // The gateway's build replaces the service with a stub.
  {
    rule: "main-imports",
    from: /^agent\/main\.ts$/,
    may: [/^agent\/(?!region\/(?!cli\/runRegion\.ts$))/, /^drivers\//],
  },
  {
    rule: "main-imports",
    from: /^agent\/(main\.ts$|composition\/)/,
    may: [/^agent\/(?!region\/)/, /^drivers\//, /^package\.json$/, NODE, NPM],
  },
  {
    rule: "demo-imports",
    from: /^agent\/demo\/street\//,
    may: [/^agent\/(demo\/street|cli\/shared)\//, APP, NODE],
    mayTypes: [CONTRACTS],
  },
  {
    rule: "demo-imports",
    from: /^agent\/demo\/(site|play)\//,
    may: [/^(agent|drivers)\/(?!region\/)/, NODE],
  },
  {
    rule: "rewind-imports",
    from: /^agent\/rewind\//,
    may: [/^agent\/(core|files|config|app|ports|services\/ledger|adapters\/(store|journal))\//, NODE],
  },
  { rule: "base-imports", from: /^agent\/base\//, may: [NODE] },
  { rule: "core-imports", from: /^agent\/core\//, may: [/^agent\/core\//, NPM] },
  {
    rule: "history-imports",
    from: /^agent\/history\/totals\//,
    may: [/^agent\/(core|files|history)\//, NODE],
    mayTypes: [CONTRACTS],
  },
  {
    rule: "history-imports",
    from: /^agent\/history\//,
    may: [/^agent\/core\//, /^agent\/history\/\w+\.ts$/],
    mayTypes: [CONTRACTS],
  },
  { rule: "codes-imports", from: /^agent\/codes\//, may: [/^agent\/codes\//] },
  { rule: "ports-imports", from: /^agent\/ports\//, may: [], mayTypes: [/^agent\/(core|ports)\//] },
  {
    rule: "api-imports",
    from: /^agent\/api\//,
    may: [/^agent\/(core|api)\//, NPM],
    mayTypes: [/^agent\/ports\//],
  },
  {
    rule: "services-imports",
    from: /^agent\/services\//,
    may: [/^agent\/(codes|core|ports|services)\//, /^agent\/(history\/\w+|base\/(backOff|ticks|turns))\.ts$/],
    mayTypes: [/^agent\/api\//],
  },
  {
    rule: "adapters-imports",
    from: /^agent\/adapters\//,
    may: [/^agent\/(base|codes|core|files|ports|api|adapters)\//, NODE, NPM],
  },
  {
    rule: "files-imports",
    from: /^agent\/files\//,
    may: [/^agent\/(core\/errors\.ts$|files\/)/, /^node:(fs|fs\/promises|path)$/],
  },
  {
    rule: "config-imports",
    from: /^agent\/config\//,
    may: [/^agent\/(core|files|input|config)\//, /^node:(fs|fs\/promises|path)$/, NPM],
    mayTypes: [/^agent\/ports\/(changeStore|machine)\.ts$/],
  },
  {
    rule: "input-imports",
    from: /^agent\/input\//,
    may: [/^agent\/((core|files|input)\/|base\/pausable\.ts$)/, /^node:(buffer|fs|zlib)$/, NPM],
  },
  {
    rule: "app-imports",
    from: /^agent\/app\//,
    may: [APP, BASE, /^agent\/api\/changes\.ts$/, /^node:(?!readline|tty)/, NPM],
    mayTypes: [CONTRACTS, /^agent\/services\/startAgent\.ts$/],
  },
  { rule: "web-imports", from: /^agent\/web\/shared\//, may: [/^agent\/web\/shared\//, NODE, NPM] },
  { rule: "web-imports", from: /^agent\/web\//, may: [/^agent\/web\//, APP, CONTRACTS, BASE, NODE, NPM] },
  { rule: "ui-imports", from: /^agent\/ui\/shared\//, may: [/^agent\/(ui\/shared|core)\//, BASE, NPM] },
  // A browser can also run the few files of other layers that only compute or format.
  {
    rule: "ui-imports",
    from: /^agent\/ui\//,
    may: [
      /^agent\/(ui|core|input)\//,
      /^agent\/app\/(statements\/(intervalRow|lateFacts|lineFacts)|accounts\/(accountingViews|doubts\/causeMessages|bills\/bill(Messages|Parts)))\.ts$/,
      /^agent\/(api\/boundPassphrase|config\/stored\/passphraseWeakness)\.ts$/,
      BASE,
      NPM,
    ],
    mayTypes: [APP, CONTRACTS, /^agent\/web\//],
  },
  {
    rule: "cli-imports",
    from: /^agent\/cli\//,
    may: [
      /^agent\/(cli|demo\/street)\//,
      /^agent\/base\/http(Request|sAddress)\.ts$/,
      /^firmware-config\/(?!main\.ts$)/,
      APP,
      NODE,
      NPM,
    ],
    mayTypes: [CONTRACTS],
  },
  {
    rule: "firmware-imports",
    from: /^firmware-config\/(main|bootPartition)\.ts$/,
    may: [/^firmware-config\//, /^node:(fs|path|util)$/],
  },
  {
    rule: "firmware-imports",
    from: /^firmware-config\//,
    may: [/^firmware-config\//, /^agent\/input\/nearest\.ts$/],
  },
  {
    rule: "definitions-imports",
    from: /^drivers\/definitions\//,
    may: [/^drivers\/definition\//],
  },
  {
    rule: "drivers-imports",
    from: /^drivers\/definition\/(schema|registerSchema)\.ts$/,
    may: [/^drivers\//, NPM],
  },
  {
    rule: "drivers-imports",
    from: /^drivers\/(modbus|mbus|http|telegram|simulator)\//,
    may: [/^drivers\//, /^agent\/core\/(errors|units)\.ts$/, TIMERS, NODE, NPM],
    mayTypes: [/^agent\/ports\/(meter|actuator|dispatchable|commissioning|simulatedLine)\.ts$/],
  },
  {
    rule: "drivers-imports",
    from: /^drivers\//,
    may: [/^drivers\//, /^agent\/core\/(errors|units)\.ts$/],
    mayTypes: [/^agent\/ports\/(meter|actuator|dispatchable|commissioning|simulatedLine)\.ts$/],
  },
  {
    rule: "deploy-imports",
    from: /^deploy\/card\//,
    may: [
      /^deploy\//,
      /^agent\/(core\/|input\/|app\/(access\/selfSigned|support\/support(Ids|Keys))\.ts$)/,
      /^firmware-config\/(?!main\.ts$)/,
      NODE,
      NPM,
    ],
  },
  {
    rule: "deploy-imports",
    from: /^deploy\//,
    may: [
      /^deploy\//,
      /^agent\/(codes|core|files|input|config)\//,
      /^agent\/base\/(backOff|socketLock)\.ts$/,
      /^agent\/app\/(doctor\/nameFaults|support\/supportKeys)\.ts$/,
      /^agent\/adapters\/(systemd\/(update(Report|KeyFiles)|reportsUrl)|machine\/webUi|signer\/keyFiles)\.ts$/,
      /^agent\/ui\/manual\/searchIndex\.ts$/,
      /^agent\/cli\/shared\/terminal\/question\.ts$/,
      /^firmware-config\/boards\.ts$/,
      /^package\.json$/,
      NODE,
      NPM,
    ],
    mayTypes: [/^agent\/ports\/remoteAccess\.ts$/],
  },
];

/** The one place that may import each library. A package that is missing here may not be imported. */
export const HOMES: readonly Home[] = [
  { library: /^@noble\/(ciphers|curves|hashes)\//, home: /^agent\/core\// },
  // Not a package: `imports` in package.json maps it to OpenSSL on Node and to noble in a browser.
  { library: /^#sha256$/, home: /^agent\/core\/hash\.ts$/ },
  { library: /^@ipld\/dag-cbor$/, home: /^agent\/(core\/|adapters\/records\/carFile\.ts$)/ },
  { library: /^(@ipld\/car\/|aws4fetch$)/, home: /^agent\/adapters\/records\// },
  { library: /^multiformats(\/|$)/, home: /^agent\/core\// },
  { library: /^@scure\/base$/, home: /^agent\/core\/(membership|records)\// },
  { library: /^@scure\/bip39(\/|$)/, home: /^agent\/core\/membership\/spareWords\.ts$/ },
  { library: /^(libp2p$|@libp2p\/|@chainsafe\/|@multiformats\/)/, home: /^agent\/adapters\/transport\// },
  {
    library: /^hyperdht(\/|$)/,
    home: /^agent\/adapters\/transport\/meeting\/(dhtNode|hyperdht\.d|punch\w+)\.ts$/,
  },
  { library: /^level$/, home: /^agent\/adapters\/store\// },
  { library: /^(hono|@hono)(\/|$)/, home: /^agent\/(adapters\/http|web|region)\// },
  { library: /^(pg|@electric-sql\/pglite)$/, home: /^agent\/region\/database\// },
  { library: /^(preact(\/hooks)?|@preact\/signals)$/, home: /^agent\/(ui|region\/ui\/client)\// },
  { library: /^minisearch$/, home: /^agent\/ui\/manual\// },
  { library: /^bonjour-service$/, home: /^agent\/adapters\/mdns\// },
  { library: /^asn1js$/, home: /^agent\/app\/access\/selfSigned\.ts$/ },
  { library: /^uqr$/, home: /^(agent\/(ui|cli|app\/accounts\/document)|deploy)\// },
  { library: /^(pdfkit|fontkit)$/, home: /^agent\/app\/accounts\/document\/pdf\/pdfWriter\.ts$/ },
  { library: /^(pdfkit|swissqrbill)(\/|$)/, home: /^agent\/app\/accounts\/document\/pdf\/paymentPart\.ts$/ },
  { library: /^nodemailer(\/|$)/, home: /^agent\/app\/accounts\/mail\/smtpSession\.ts$/ },
  { library: /^esbuild$/, home: /^deploy\/build\// },
  { library: /^modern-tar$/, home: /^deploy\/deb\// },
  { library: /^smol-toml$/, home: /^deploy\/bootPartition\// },
  { library: /^prom-client$/, home: /^agent\/(adapters\/metrics|region)\// },
  { library: /^(protons-runtime|snappyjs)$/, home: /^agent\/adapters\/fleet\// },
  { library: /^mqtt$/, home: /^agent\/adapters\/homeAssistant\// },
  { library: /^pino$/, home: /^agent\/adapters\/log\// },
  { library: /^(serialport|modbus-serial)(\/|$)/, home: /^drivers\/modbus\// },
  { library: /^@lydell\/node-pty$/, home: /^drivers\/simulator\// },
  { library: /^commander$/, home: /^agent\/(cli|region)\// },
  { library: /^csv-parse\/sync$/, home: /^agent\/input\/tableFile\.ts$/ },
  { library: /^jschardet$/, home: /^agent\/input\/detectEncoding\.ts$/ },
  // Not a package either: it is the library's build for Node or for a browser.
  {
    library: /^csv-stringify\/sync$/,
    home: /^agent\/(core\/ledger\/reports\/csv|input\/workbookTable)\.ts$/,
  },
  { library: /^adm-zip$/, home: /^agent\/(input\/zipArchive|app\/accounts\/document\/zipFile)\.ts$/ },
  { library: /^ibantools$/, home: /^agent\/input\/iban\.ts$/ },
  { library: /^eventsource-parser$/, home: /^agent\/adapters\/http\/serverSentEvents\.ts$/ },
  { library: /^temporal-polyfill(\/|$)/, home: /^agent\/input\/localTime\.ts$/ },
  { library: /^sax$/, home: /^agent\/input\/xmlElements\.ts$/ },
  { library: /^yaml$/, home: /^agent\/(config|input)\// },
  {
    library: /^zod$/,
    home: /^(agent\/(config|api|web|region)\/|drivers\/definition\/(schema|registerSchema)\.ts$)/,
  },
];

/** Layers that build on each other. Each line of the list may import itself and the lines above it. */
export type LayerOrder = {
  readonly rule: Rule;
  readonly below: string;
  readonly layers: readonly (readonly string[])[];
};

/** The layers and single files of core, its ledger, the services, the drivers and the commands, lowest first. */
export const LAYER_ORDERS: readonly LayerOrder[] = [
  {
    rule: "core-order",
    below: "agent/core/",
    layers: [
      ["errors", "units", "bytes", "integers", "verdict", "homeFaults", "spanText", "healthReport"],
      ["portableSha256"],
      ["codec", "hash"],
      ["signature", "sealing"],
      ["membership", "forecast"],
      ["council", "records", "installation"],
      ["metering"],
      ["market"],
      ["grid", "site", "surplus"],
      ["consensus"],
      ["ledger"],
      ["wire", "region"],
      ["exchange"],
    ],
  },
  {
    rule: "ledger-order",
    below: "agent/core/ledger/",
    layers: [
      ["state"],
      ["transactions", "settlement"],
      ["blocks"],
      ["chain"],
      ["reports"],
      ["final", "proofs"],
    ],
  },
  {
    rule: "services-order",
    below: "agent/services/",
    layers: [
      ["base"],
      ["ledger"],
      ["pools"],
      ["changes", "metering"],
      ["curtailment", "voting"],
      ["grid"],
      ["site", "prices"],
      ["consensus"],
      ["network", "duties"],
      ["time"],
      ["records", "recovery", "region", "surplus"],
      ["health", "notifications", "fleet"],
      ["views"],
      [
        "agentModules",
        "sharedServices",
        "startAgreement",
        "startMetering",
        "coreServices",
        "startFeatures",
        "startStatus",
        "startAgent",
        "ownMember",
        "ledgerAtStart",
        "supervisor",
        "heartbeat",
      ],
    ],
  },
  {
    rule: "drivers-order",
    below: "drivers/",
    layers: [
      ["driverError"],
      ["definition"],
      ["definitions"],
      ["registry", "reading"],
      ["modbus", "inverters"],
      ["actuator", "mbus", "telegram"],
      ["line", "http"],
      ["configuredActuators", "configuredDispatchables", "commissioning", "simulator"],
    ],
  },
  {
    rule: "cli-order",
    below: "agent/cli/",
    layers: [
      ["shared"],
      ["lazyObject", "bankImport"],
      ["ledger"],
      ["grid"],
      ["gateway", "meter", "statement", "market", "tariff", "admin", "backup", "update", "demo"],
      ["accounts"],
      ["street"],
      ["board", "community", "council", "estimate", "surplus"],
      ["site"],
      ["proof"],
      ["records"],
      ["manual"],
      ["field"],
      ["commandEntry"],
      ["moneyCommands"],
      ["commands"],
      ["overview"],
      ["program"],
    ],
  },
];

/** The parts of core that consensus may import. It orders opaque hashes and knows nothing about energy. */
export const CONSENSUS_MAY: ReadonlySet<string> = new Set(
  "errors units bytes verdict codec hash signature consensus".split(" "),
);

/** Names that would make core impure: clock, randomness, timers, process, output and asynchrony. */
export const FORBIDDEN_IN_CORE: ReadonlySet<string> = new Set(
  [
    "Date performance Intl process console Buffer global globalThis require eval Function",
    "setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate queueMicrotask",
    "async await Promise fetch crypto WebSocket Worker",
  ].flatMap((names) => names.split(" ")),
);

/** The layers that get the time from the composition layer, so that a test can choose it. */
export const WITHOUT_SYSTEM_TIME = /^agent\/(app|cli|web|config)\//;

/** Methods that draw random numbers, on any object. */
export const RANDOM_MEMBERS: ReadonlySet<string> = new Set(
  "random randomBytes randomUUID randomSecretKey randomPrivateKey getRandomValues keygen".split(" "),
);

/** Every layer. A file that matches none is in the wrong place. */
export const LAYERS: readonly RegExp[] = [
  /^(README|CONTRIBUTING|SECURITY|BENCHMARKS|CHANGELOG)\.md$/,
  /^(LICENSE|package\.json|package-lock\.json|tsconfig\.json|biome\.json|build\.js|\.git(ignore|attributes))$/,
  /^(\.ci|\.github|docs)\//,
  /^agent\/main\.ts$/,
  /^agent\/(base|codes|files|input|config|ports|api|history|app|services|composition|demo\/(play|site|street)|rewind|web|ui|region)\//,
  /^agent\/cli\/(program|commandEntry|commands|moneyCommands|overview|lazyObject)\.ts$/,
  /^agent\/cli\/(shared|accounts|bankImport|records|field|manual|proof|gateway|meter|ledger|statement|market|tariff|admin|backup|site|street|update|board|demo|estimate|community|council|grid|surplus)\//,
  /^agent\/core\/(errors|units|bytes|integers|codec|hash|portableSha256|signature|sealing|verdict|homeFaults|notVotingText|reportedCause|spanText|healthReport)\.ts$/,
  /^agent\/core\/(council|forecast|installation|metering|records|market|grid|site|surplus|membership|consensus|ledger|wire|region|exchange)\//,
  /^agent\/adapters\/(clock|machine|metrics|notifications|fleet|homeAssistant|evcc|router|transport|signer|journal|store|rings|records|region|prices|log|http|systemd|mdns|outbound)\//,
  /^firmware-config\/(boards|bootPartition|main)\.ts$/,
  /^firmware-config\/(boot|edit|lint|settings|system)\//,
  /^systemd\/(bin\/(keep-name|set-clock)|edso(-[a-z]+)*@?\.(service|path|socket|timer)|(sysusers|tmpfiles)\.d\/edso\.conf)$/,
  /^drivers\/(line|registry|inverters|driverError|configuredActuators|configuredDispatchables)\.ts$/,
  /^drivers\/(definition|definitions|reading|actuator|commissioning|modbus|mbus|http|telegram|simulator)\//,
  /^deploy\/((deployError|runTool)\.ts|install\.sh)$/,
  /^deploy\/(access|build|card|deb|installer|launch|monitoring|region|release|sbom|takeOver|bootPartition|update|wifi)\//,
  /^test\/(run\.ts|architecture\.test\.ts|tsconfig\.json)$/,
  /^test\/(unit|vectors|contract|integration|e2e|released|rigs|case-study|bench|support)\//,
];
