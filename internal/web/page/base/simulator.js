// @ts-check
// The back end of the static site: the routes of the program, which a worker runs as WebAssembly. The worker answers
// one request at a time and cannot be interrupted, so canceling a long request replaces the worker.
import { find } from './dom.js';

/** @typedef {import('./backend.js').Reply} Reply */

/**
 * @typedef {object} Request
 * @property {{path: string, type: string, body: string}} content
 * @property {(reply: Reply) => void} resolve
 * @property {(error: unknown) => void} reject
 */

const graceMs = 300; // for a canceled request to end by itself, which is faster than a new worker
const gzipMark = 0x1f; // the first byte

export class Simulator {
  /** @type {Promise<WebAssembly.Module> | undefined} */
  #module;
  /** @type {Worker | undefined} */
  #worker;
  /** @type {Request | undefined} */
  #running;
  /** @type {Request[]} */
  #waiting = [];
  /** @type {Map<string, Blob>} by path */
  #dropped = new Map();

  /** @returns {Promise<WebAssembly.Module>} after a failure, the next call tries again */
  load() {
    const { classList } = document.documentElement;
    if (!this.#module) {
      classList.add('loading-simulator');
      this.#module = compile().catch((error) => {
        this.#module = undefined;
        throw Object.assign(new Error(`Cannot load the simulator: ${error.message}`),
          { hint: 'Check your connection, and reload the page.' });
      }).finally(() => classList.remove('loading-simulator'));
    }
    return this.#module;
  }

  /**
   * @param {string} path
   * @param {URLSearchParams | Blob | string} body a form, a graph file or JSON
   * @param {AbortSignal} [signal]
   * @returns {Promise<Reply>}
   */
  async post(path, body, signal) {
    if (body instanceof Blob) {
      return this.#store(new URLSearchParams(path.split('?')[1]).get('name'), body);
    }
    const module = await this.load();
    if (path === '/form') {
      await new Promise((resolve) => setTimeout(resolve)); // lets the request for the map go first
    }
    signal?.throwIfAborted();
    const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'application/json';
    return new Promise((resolve, reject) => {
      const request = { content: { path, type, body: String(body) }, resolve, reject };
      signal?.addEventListener('abort', () => {
        reject(signal.reason);
        this.#waiting = this.#waiting.filter((other) => other !== request);
        setTimeout(() => this.#running === request && this.#replaceWorker(module), graceMs);
      });
      this.#waiting.push(request);
      this.#sendNext(module);
    });
  }

  /**
   * store keeps a file in the page, because a new worker needs it too.
   * @param {string} name
   * @param {Blob} file
   * @returns {Reply} as that of storeGraph in uploads.go
   */
  #store(name, file) {
    const path = `/dropped/${this.#dropped.size + 1}/${name.trim()}`;
    this.#dropped.set(path, file);
    return { status: 200, text: JSON.stringify(`file ${path}`) };
  }

  /**
   * @param {WebAssembly.Module} module
   * @returns {void}
   */
  #sendNext(module) {
    if (!this.#running && this.#waiting.length > 0) {
      this.#running = this.#waiting.shift();
      this.#worker ??= this.#startWorker(module);
      this.#worker.postMessage({ ...this.#running.content, dropped: this.#dropped });
    }
  }

  /**
   * @param {WebAssembly.Module} module
   * @returns {Worker}
   */
  #startWorker(module) {
    const worker = new Worker('worker/worker.js', { type: 'module' });
    worker.onmessage = ({ data }) => {
      this.#running.resolve(data);
      this.#running = undefined;
      this.#sendNext(module);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      this.#running?.reject(Object.assign(new Error(`The simulator has stopped: ${event.message ?? 'it did not load'}`),
        { hint: 'If the run is too large for this browser, choose fewer nodes. Otherwise reload the page.' }));
      this.#replaceWorker(module);
    };
    worker.postMessage(module);
    return worker;
  }

  /**
   * @param {WebAssembly.Module} module
   * @returns {void}
   */
  #replaceWorker(module) {
    Object.assign(this.#worker, { onmessage: null, onerror: null }).terminate();
    this.#worker = this.#running = undefined;
    this.#sendNext(module);
  }
}

/** @returns {Promise<WebAssembly.Module>} */
async function compile() {
  const reply = await fetch('worker/simulator.wasm.gz');
  if (!reply.ok) {
    throw new Error(`${reply.url} has the status ${reply.status}`);
  }

  const size = Number(reply.headers.get('Content-Length')); // 0 if the host does not tell it
  find('download-size').textContent = size > 0 ? ` (${(size / 1e6).toFixed(1)} MB)` : '';

  let bytes = await reply.arrayBuffer();
  if (new Uint8Array(bytes)[0] === gzipMark) { // else the host has made the browser decompress it
    bytes = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  }
  return WebAssembly.compile(bytes);
}
