/** Preloaded into the built program. At exit it prints, as the last line of stderr, where each loaded part begins. */
const vm = require("node:vm");
const { writeSync } = require("node:fs");

const lineOffsets = [];
vm.Script = class extends vm.Script {
  constructor(code, options) {
    super(code, options);
    lineOffsets.push(options.lineOffset);
  }
};
process.on("exit", () => writeSync(2, `\n${JSON.stringify(lineOffsets)}`));
