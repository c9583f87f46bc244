// @ts-check
// The worker of the static site, which runs the Go program of internal/web/worker. The first message is its compiled
// module, and each further one a request; see base/simulator.js.
import './wasm_exec.js'; // make site copies it from Go
import { useFiles } from './files.js';

/**
 * What wasm_exec.js and the program define.
 * @typedef {object} Globals
 * @property {new () => {importObject: WebAssembly.Imports, run: (program: WebAssembly.Instance) => Promise<void>}} Go
 * @property {object} fs
 * @property {(path: string, type: string, body: string, reply: (status: number, text: string) => void) => void} serve
 */

const scope = /** @type {Globals} */ (/** @type {unknown} */ (globalThis));
/** @type {Map<string, Blob>} */
const dropped = new Map();
/** @type {Promise<void> | undefined} */
let started;

/**
 * @param {WebAssembly.Module} module
 * @returns {Promise<void>} resolves when the program waits for requests
 */
async function start(module) {
  useFiles(scope.fs, dropped);
  const go = new scope.Go();
  const program = await WebAssembly.instantiate(module, go.importObject);
  go.run(program).then(() => reportError(new Error('the program has ended')), reportError);
}

addEventListener('message', async ({ data }) => {
  try {
    await (started ??= start(data));
    if (!(data instanceof WebAssembly.Module)) {
      data.dropped.forEach((/** @type {Blob} */ file, /** @type {string} */ path) => dropped.set(path, file));
      scope.serve(data.path, data.type, data.body, (status, text) => postMessage({ status, text }));
    }
  } catch (error) {
    reportError(error); // the page would not hear of a rejected promise
  }
});
