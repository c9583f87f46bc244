// @ts-check
// The user's own graph: a file that is dropped anywhere on the page, or chosen with a button.
import { element } from '../base/dom.js';

/**
 * acceptGraphFiles passes each such file to the server.
 * @param {import('../app.js').Page} page
 * @param {(topology: string) => unknown} use gets the value of the setting topology for the file
 * @returns {HTMLElement} the button
 */
export function acceptGraphFiles(page, use) {
  const { classList } = document.documentElement;
  /** @type {(files: FileList) => Promise<unknown>} */
  const send = async (files) => {
    if (files.length > 1) {
      throw new Error(`A network has one graph, but these are ${files.length} files. Drop only one of them.`);
    }
    const [file] = files;
    const content = await file.arrayBuffer().catch(() => {
      throw new Error(`Cannot read ${file.name}. Choose a file, not a folder.`);
    });
    return use(await page.ask(`/graph?name=${encodeURIComponent(file.name)}`, new Blob([content])));
  };
  addEventListener('dragover', (event) => {
    if (event.dataTransfer.types.includes('Files')) {
      event.preventDefault();
      classList.add('dropping');
    }
  });
  addEventListener('dragleave', (event) => event.relatedTarget || classList.remove('dropping'));
  addEventListener('drop', (event) => {
    classList.remove('dropping');
    if (event.dataTransfer.files.length > 0) {
      event.preventDefault();
      send(event.dataTransfer.files);
    }
  });
  const chooser = element('input', { id: 'graph-file', type: 'file', hidden: true });
  chooser.addEventListener('change', () => send(chooser.files).finally(() => chooser.value = ''));
  const button = element('button', {
    id: 'open-graph', onclick: () => chooser.click(),
    title: 'An edge list, CSV, GraphML, GEXF, GML, DOT, Pajek, Matrix Market or JSON',
  }, 'Open a graph file');
  return element('p', { className: 'graph-file hint' }, button, 'or drop it here', chooser);
}
