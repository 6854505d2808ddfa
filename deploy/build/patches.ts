/** Every change that the build makes to the code that it bundles. */

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { withOnlyCodePages } from "./codePageModels.ts";
import { gzipped } from "./gzipped.ts";
import { ROOT } from "./outputFiles.ts";
import { type Patch, redirect, rewrite, stub } from "./withPatches.ts";
import { withSlashes } from "./withSlashes.ts";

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
 * Leaves jschardet with the models of two code pages, and without its guess of a text's language. It would otherwise
 * unpack 353 models for any file, which takes 45 MiB more.
 */
export const SMALL_DETECTOR = [
  rewrite("jschardet/build/models/models.bin.js", withOnlyCodePages),
  stub("./language.js", "/jschardet/", "export const fillLanguages = (_, results) => results;"),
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
        return { contents: gzipped(readFileSync(path)), loader: "base64" };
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

function withoutSideEffects(folder: string): Patch {
  return redirect(folder, /^\./, ({ path, resolveDir }) => {
    const file = resolve(resolveDir, path);
    return withSlashes(file).includes(`/${folder}/`) ? { path: file, sideEffects: false } : null;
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
