// @ts-check
// The files that the program in the worker can read: those that the user has dropped on the page, and the folder of
// the site that has a teacher's lessons. Go reads them through the calls of the fs module of Node.js.

/** @typedef {{bytes: Uint8Array, inode: number}} ReadFile */
/** @typedef {(error: Error | null, result?: unknown) => void} Callback */

const lessonFolder = '/my-lessons/'; // as in site.go
const readOnlyFile = 0o100444;

/** @type {Map<string, ReadFile>} by path */
const known = new Map();

/**
 * @param {object} fs the object of wasm_exec.js, whose calls all fail
 * @param {Map<string, Blob>} dropped by path
 * @returns {void}
 */
export function useFiles(fs, dropped) {
  /** @type {Map<number, {file: ReadFile, position: number}>} by descriptor */
  const opened = new Map();
  let lastDescriptor = 2;
  const calls = {
    stat: async (/** @type {string} */ path) => describe(await load(path, dropped)),
    fstat: async (/** @type {number} */ descriptor) => describe(opened.get(descriptor).file),
    close: async (/** @type {number} */ descriptor) => opened.delete(descriptor),
    /** @type {(path: string) => Promise<number>} */
    async open(path) {
      const file = await load(path, dropped);
      opened.set(++lastDescriptor, { file, position: 0 });
      return lastDescriptor;
    },
    /** @type {(descriptor: number, to: Uint8Array, offset: number, length: number, at?: number) => Promise<number>} */
    async read(descriptor, to, offset, length, at) {
      const open = opened.get(descriptor);
      const part = open.file.bytes.subarray(at ?? open.position).subarray(0, length);
      to.set(part, offset);
      open.position += at === null ? part.length : 0;
      return part.length;
    },
  };
  for (const [name, call] of Object.entries(calls)) {
    fs[name] = (/** @type {unknown[]} */ ...values) => {
      const done = /** @type {Callback} */ (values.pop());
      Reflect.apply(call, undefined, values).then((/** @type {unknown} */ result) => done(null, result),
        (/** @type {{code?: unknown}} */ { code }) => done(failure(code === 'ENOENT' ? code : 'EIO')));
    };
  }
}

/**
 * @param {string} path
 * @param {Map<string, Blob>} dropped
 * @returns {Promise<ReadFile>}
 */
async function load(path, dropped) {
  if (!known.has(path)) {
    const content = dropped.get(path) ?? await download(path);
    known.set(path, { bytes: new Uint8Array(await content.arrayBuffer()), inode: known.size + 1 });
  }
  return known.get(path);
}

/**
 * @param {string} path
 * @returns {Promise<Response>}
 */
async function download(path) {
  const names = path.split('/');
  if (!path.startsWith(lessonFolder) || names.includes('..')) {
    throw failure('ENOENT');
  }
  const reply = await fetch(`..${names.map(encodeURIComponent).join('/')}`, { cache: 'no-cache' });
  const isPage = reply.headers.get('Content-Type')?.startsWith('text/html'); // some hosts send one for a missing file
  if (!reply.ok || isPage) {
    throw failure(reply.status >= 500 ? 'EIO' : 'ENOENT');
  }
  return reply;
}

/**
 * @param {string} code
 * @returns {Error}
 */
function failure(code) {
  return Object.assign(new Error(code), { code });
}

/**
 * @param {ReadFile} file
 * @returns {object} what fs.stat returns
 */
function describe({ bytes, inode }) {
  const unused = ['dev', 'nlink', 'uid', 'gid', 'rdev', 'blksize', 'blocks', 'atimeMs', 'mtimeMs', 'ctimeMs'];
  return {
    ...Object.fromEntries(unused.map((name) => [name, 0])),
    ino: inode, mode: readOnlyFile, size: bytes.length, isDirectory: () => false,
  };
}
