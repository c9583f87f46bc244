// Saving: a still of this moment, and one file with the whole run that plays without the program.
import { withMoment } from './moment.js';
import { mapOf } from './side.js';
import { diagramsToSVG, pictureToSVG } from './still.js';

function download(name, type, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * hasRun reports whether there is something to save, and tells the user if not.
 * @param {import('../app.js').Page} page
 * @returns {boolean}
 */
function hasRun({ sides, fail }) {
  if (sides.length === 0) {
    fail(new Error('There is nothing to save, because no run is shown.\nShow a run first, and then save it.'));
  }
  return sides.length > 0;
}

/**
 * savePicture writes all sides and the legend as they are now.
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function savePicture(page) {
  if (hasRun(page)) {
    download('gossip.svg', 'image/svg+xml', pictureToSVG(page.sides, page.player.t));
  }
}

/**
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function saveDiagram(page) {
  if (hasRun(page)) {
    download('gossip-sequence.svg', 'image/svg+xml', diagramsToSVG(page.sides));
  }
}

/**
 * savePage puts the page's own files and the recordings into one file. In a lesson, these are those of all its steps.
 * @param {import('../app.js').Page} page
 * @returns {Promise<void>}
 */
export async function savePage(page) {
  if (!hasRun(page)) {
    return;
  }
  const recordings = page.sides.map((side) => side.data);
  /** @type {import('../base/backend.js').Saved} */
  const saved = await page.contentToSave?.() ?? { settings: String(withMoment(page, page.settings)), recordings };
  await Promise.all(saved.recordings?.map(mapOf) ?? []); // there is nobody to ask later
  const html = new DOMParser().parseFromString(await read('index.html'), 'text/html');
  const sheets = [...html.querySelectorAll('[rel=stylesheet]')].map((link) => read(link.getAttribute('href')));
  html.querySelectorAll('script, link').forEach((element) => element.remove());
  const add = (kind, text, type = '') => {
    const element = html.createElement(kind);
    element.type = type;
    element.textContent = text;
    html.body.append(element);
  };
  add('style', (await Promise.all(sheets)).join('\n'));
  add('script', `window.savedRun = ${JSON.stringify(saved).replaceAll('<', '\\u003c')};`);
  add('script', JSON.stringify({ imports: await readModules('app.js') }), 'importmap');
  add('script', "import 'app.js';", 'module');
  download('gossip.html', 'text/html', `<!doctype html>\n${html.documentElement.outerHTML}`);
}

async function read(path) {
  const reply = await fetch(path);
  return reply.text();
}

// readModules returns a module and those that it imports, as addresses that have the text in them. It skips
// those in seen, because several modules import the same ones.
async function readModules(name, seen = new Set()) {
  if (seen.has(name)) {
    return {};
  }
  seen.add(name);
  const fromRoot = (path) => new URL(path, `file:///${name}`).pathname.slice(1);
  const text = (await read(name)).replace(/(?<=^import .* from ').*(?=';$)/gm, fromRoot);
  const imported = [...text.matchAll(/^import .* from '(.*)';$/gm)].map((match) => readModules(match[1], seen));
  const address = `data:text/javascript,${encodeURIComponent(text)}`;
  return Object.assign({ [name]: address }, ...await Promise.all(imported));
}
