/** Every change that the build makes to the code that it bundles. */

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { ROOT } from "./outputFiles.ts";
import { type Patch, redirect, rewrite, stub } from "./withPatches.ts";

/**
 * Keeps package.json out of the parts. The version is then stored only in the launcher, where packaging can
 * change it.
 */
export const MANIFEST_FROM_LAUNCHER = redirect("package.json", /\/package\.json$/, ({ path, resolveDir }) =>
  resolve(resolveDir, path) === resolve(ROOT, "package.json")
    ? { path: "edso:manifest", external: true }
    : null,
);

/** Keeps the regional service out of the gateway's program. */
export const WITHOUT_REGION = stub(
  "./region/cli/runRegion.ts",
  "/agent/main.ts",
  "export const runRegion = null;",
);

/**
 * Stubs out two WebAssembly modules that Noise instantiates when it loads, and that
 * adapters/transport/encryption.ts never calls.
 */
export const WITHOUT_NOISE_WASM = [
  stub("@chainsafe/as-sha256", "/@libp2p/noise/", "export const digest = null;"),
  stub(
    "@chainsafe/as-chacha20poly1305",
    "/@libp2p/noise/",
    "export const newInstance = () => null; export class ChaCha20Poly1305 {}",
  ),
];

/**
 * Replaces libp2p's `localeCompare`, which would page in 2 MiB of ICU. libp2p sorts addresses and keys only
 * to compare lists.
 */
export const WITHOUT_COLLATOR = [
  "@libp2p/peer-store/dist/src/utils/dedupe-addresses.js",
  "@libp2p/peer-store/dist/src/utils/to-peer-pb.js",
  "@libp2p/peer-record/dist/src/peer-record/utils.js",
].map((file) => rewrite(file, withCodeUnitOrder));

/**
 * Leaves out the modules that three CommonJS libraries load from their index, and that a gateway never calls:
 * prom-client's default metrics, summaries and other ways to publish, modbus-serial's own ports and servers, and
 * serialport's parsers and mock.
 */
export const WITHOUT_UNUSED_MODULES = [
  ...["defaultMetrics", "summary", "pushgateway", "cluster"].map((name) =>
    stub(`./lib/${name}`, "/prom-client/index.js", ""),
  ),
  ...["connection", "worker"].map((name) =>
    stub(`./apis/${name}`, "/modbus-serial/index.js", "module.exports = () => {};"),
  ),
  ...["testport", "rtubufferedport", "tcpport", "tcprtubufferedport", "telnetport", "c701port"].map((name) =>
    stub(`./ports/${name}`, "/modbus-serial/index.js", ""),
  ),
  ...["servertcp", "serverserial"].map((name) => stub(`./servers/${name}`, "/modbus-serial/index.js", "")),
  rewrite("serialport/dist/index.js", withOnlySerialPort),
];

/**
 * Leaves MQTT.js with TCP and TLS, and loads TLS only for `mqtts://`. A gateway uses no WebSocket, SOCKS proxy or topic
 * alias, and Node has the streams that the library brings along for browsers.
 */
export const SMALL_MQTT = [
  ...["./ws", "./wx", "./ali", "./socks", "./number-allocator", "worker-timers"].map((name) =>
    stub(name, "/node_modules/mqtt/", ""),
  ),
  stub("../topic-alias-send", "/node_modules/mqtt/", "export default class {}"),
  stub("readable-stream", "/node_modules/mqtt/", 'export { Readable, Writable } from "node:stream";'),
  stub("bl", "/mqtt-packet/", 'module.exports = require("bl/BufferList.js");'),
  rewrite("mqtt/build/lib/connect/tls.js", withTlsOnDemand),
];

/**
 * Lets zod's schemas of one kind share the set of their traits. zod gives each schema its own set, and the agent
 * and the web UI each have thousands of schemas.
 */
export const SHARED_ZOD_TRAITS = rewrite("zod/v4/core/core.js", withSharedTraits);

/** Lets all uses of a schema without options, such as `z.string().nullable()`, share one object. */
export const SHARED_ZOD_SCHEMAS = rewrite("zod/v4/classic/schemas.js", withSharedSchemas);

/**
 * Gives hono `Request`, `Response` and `Headers` from undici, the library from which Node takes them. Node's own
 * classes load the whole of `fetch`, with TLS and HTTP/2, which a gateway's servers do not use.
 */
export const WITHOUT_FETCH = [
  rewrite("@hono/node-server/dist/index.mjs", withUndiciClasses),
  stub(
    "node:http2",
    "/@hono/node-server/",
    "export class Http2ServerRequest {} export const constants = {};",
  ),
];

/**
 * Embeds the files that the PDF code would read from node_modules: the fonts and a Unicode table. It also stubs
 * out the libraries for PNG images and for the shaping of Indic scripts, neither of which a bill contains.
 */
export const SELF_CONTAINED_PDF = [
  rewrite("pdf/fontFiles.ts", withEmbeddedFonts),
  {
    name: "*.ttf",
    setup: (build, applied) =>
      build.onLoad({ filter: /\.ttf$/ }, ({ path }) => {
        applied();
        return { contents: gzipSync(readFileSync(path), { level: 9 }), loader: "base64" };
      }),
  } satisfies Patch,
  redirect("#binary-trie", /^#binary-trie$/, ({ resolveDir }) => ({
    path: join(resolveDir, "binaryTrie.browser.js"),
  })),
  stub("png-js", "/pdfkit/", "export default null;"),
  stub("dfa", "/fontkit/", "export class StateMachine {}"),
];

/** Leaves the unused files of the core and of its CBOR library out of the browser's code. */
export const ONLY_USED_CORE = ["agent/core", "node_modules/cborg"].map(withoutSideEffects);

/** Gives the browser a smaller CBOR codec. */
export const SMALL_CBOR = redirect("@ipld/dag-cbor", /^@ipld\/dag-cbor$/, () => ({
  path: resolve(ROOT, "agent/ui/messageCbor.ts"),
}));

function withoutSideEffects(folder: string): Patch {
  return redirect(folder, /^\./, ({ path, resolveDir }) => {
    const file = resolve(resolveDir, path);
    return file.includes(`/${folder}/`) ? { path: file, sideEffects: false } : null;
  });
}

function withCodeUnitOrder(source: string): string | null {
  const changed = source.replace(/\b(a(?:\.\w+(?:\(\))?)*)\.localeCompare\(/g, "byCodeUnits($1, ");
  if (changed === source || changed.includes("localeCompare")) return null;
  return `${changed}\nfunction byCodeUnits(left, right) { return left < right ? -1 : left > right ? 1 : 0; }`;
}

function withOnlySerialPort(source: string): string | null {
  return source.includes('require("./serialport")') ? 'module.exports = require("./serialport");' : null;
}

function withTlsOnDemand(source: string): string | null {
  const load = 'const tls_1 = require("tls");';
  if (!source.includes(load)) return null;
  return source.replace(load, 'const tls_1 = { connect: (options) => require("tls").connect(options) };');
}

function withSharedTraits(source: string): string | null {
  const create = "this.traits = new Set();";
  const add = "inst._zod.traits.add(name);";
  if (!source.includes(create) || !source.includes(add)) return null;
  const changed = source
    .replace(create, "this.traits = NO_TRAITS;")
    .replace(add, "inst._zod.traits = withTrait(inst._zod.traits, name);");
  return `const NO_TRAITS = new Set(), largerTraits = new Map();
    function withTrait(traits, name) {
      if (!largerTraits.has(traits)) largerTraits.set(traits, new Map());
      const larger = largerTraits.get(traits);
      if (!larger.has(name)) larger.set(name, new Set(traits).add(name));
      return larger.get(name);
    }
    ${changed}`;
}

function withSharedSchemas(source: string): string | null {
  const names = ["string", "number", "int", "boolean", "never", "optional", "nullable", "array"];
  if (!names.every((name) => source.includes(`export function ${name}(`))) return null;
  const shared = names.map(
    (name) => `const ${name}Schemas = new WeakMap();
      export function ${name}(...args) {
        const [key = ${name}, ...options] = args;
        if (options.length > 0 || !(key === ${name} || key._zod)) return new_${name}(...args);
        if (!${name}Schemas.has(key)) ${name}Schemas.set(key, new_${name}(...args));
        return ${name}Schemas.get(key);
      }`,
  );
  const renamed = source.replace(
    new RegExp(`export function (${names.join("|")})\\(`, "g"),
    "function new_$1(",
  );
  return [...shared, renamed].join("\n");
}

/** The server reads two classes for WebSockets at its start, which would load `fetch` too. It has replacements. */
function withUndiciClasses(source: string): string | null {
  const events = /globalThis\.(?:Close|Error)Event \?\? /g;
  if (source.match(events)?.length !== 2) return null;
  // `Request` uses a converter for bodies that the module of `Response` defines, so the order matters.
  const classes = ["Headers", "Response", "Request"].map(
    (name) => `import { ${name} as Undici${name} } from "undici/lib/web/fetch/${name.toLowerCase()}.js";
      delete globalThis.${name};
      globalThis.${name} = Undici${name};`,
  );
  return [...classes, source.replace(events, "")].join("\n");
}

function withEmbeddedFonts(source: string): string | null {
  const fonts = [...source.matchAll(/export const (\w+) = fontFile\(\s*("[^"]+")/g)];
  if (fonts.length !== source.match(/^export /gm)?.length) return null;
  return [
    'import { gunzipSync } from "node:zlib"; const unpack = (text) => gunzipSync(Buffer.from(text, "base64"));',
    ...fonts.map(
      ([, name, file]) => `import _${name} from ${file}; export const ${name} = unpack(_${name});`,
    ),
  ].join("\n");
}
