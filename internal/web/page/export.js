// Saving: a still of this moment, and one file with the whole run that plays without the program.

function download(name, type, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

// savePicture writes all sides beside each other, as they are now.
export function savePicture({ sides, player }) {
  let width = 0;
  const parts = sides.map(({ box, caption, view, data }) => {
    const x = width;
    width += box.clientWidth;
    return view.toSVG(player.t).replace('<svg ', `<svg x="${x}" `) +
      `<g transform="translate(${x + 18} 8)" fill="${getComputedStyle(box).color}" font-family="sans-serif">
      ${captionToSVG(caption, data.judged, box.clientWidth - 36)}</g>`;
  });
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${sides[0].box.clientHeight}">`;
  download('gossip.svg', 'image/svg+xml', [svg, ...parts, '</svg>\n'].join('\n'));
}

/**
 * captionToSVG writes the title, the coverage, the count and the settings of a side, one below the other.
 * @param {HTMLElement} caption
 * @param {{program: string, verdict: string} | undefined} judged adds the outcome, the program and the verdict
 * @param {number} maxWidth the width at which a line is wrapped, in pixels
 * @returns {string} SVG text elements
 */
function captionToSVG(caption, judged, maxWidth) {
  const looks = [[17, 600, 22], [46, 650, 44], [15, 400, 24], [13, 400, 20]]; // size, weight, line height
  const context = document.createElement('canvas').getContext('2d');
  const texts = looks.map((_, i) => caption.children[i].textContent);
  if (judged) {
    texts.push(caption.querySelector('.outcome').textContent, judged.verdict,
      judged.program.replace(/^(.{80}).+/u, '$1…'));
  }
  let y = 0;
  return texts.flatMap((content, i) => {
    const [size, weight, height] = looks[i] ?? looks.at(-1);
    context.font = `${weight} ${size}px sans-serif`;
    const width = i < looks.length ? maxWidth : caption.offsetWidth; // the network is beside the caption
    const fits = (text) => context.measureText(text).width <= width;
    return wrap(content, fits).map((line) => {
      const escaped = new XMLSerializer().serializeToString(new Text(line));
      return `<text y="${y += height}" font-size="${size}" font-weight="${weight}">${escaped}</text>`;
    });
  }).join('\n');
}

/**
 * wrap breaks a text between words, and within a word that is wider than a line.
 * @param {string} text
 * @param {(line: string) => boolean} fits
 * @returns {string[]} the lines
 */
function wrap(text, fits) {
  const lines = [''];
  for (const piece of text.split(/(?= )/).flatMap((word) => fits(word) ? [word] : [...word])) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece.trimStart());
  }
  return lines;
}

// savePage puts the page's own files and the recordings into one file.
export async function savePage({ sides, settings, player, ask }) {
  await Promise.all(sides.map((side) => side.map(ask))); // there is nobody to ask later
  const saved = { settings: settings.toString(), at: player.t, recordings: sides.map((side) => side.data) };
  const html = new DOMParser().parseFromString(await read('./'), 'text/html');
  const sheets = [...html.querySelectorAll('[rel=stylesheet]')].map((link) => read(link.getAttribute('href')));
  html.querySelectorAll('script, link').forEach((element) => element.remove());
  const add = (kind, text, type = '') => {
    const element = html.createElement(kind);
    element.type = type;
    element.textContent = text;
    html.body.append(element);
  };
  add('style', (await Promise.all(sheets)).join('\n'));
  add('script', await read('vendor/uPlot.iife.min.js'));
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
// those in seen, because modules may import each other.
async function readModules(name, seen = new Set()) {
  if (seen.has(name)) {
    return {};
  }
  seen.add(name);
  const text = (await read(name)).replaceAll(" from './", " from '");
  const imported = [...text.matchAll(/^import .* from '(.*)';$/gm)].map((match) => readModules(match[1], seen));
  const address = `data:text/javascript,${encodeURIComponent(text)}`;
  return Object.assign({ [name]: address }, ...await Promise.all(imported));
}
