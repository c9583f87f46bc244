// @ts-check
// What the static site shows for a link to the live network.
import { fromHTML } from '../base/dom.js';

const markup = `
  <div id="elsewhere">
    <h2>A live network needs the program</h2>
    <p>A web page cannot start a process for each node. Ask the publisher of this site for
      <code>gossip</code>, and run:</p>
    <pre>gossip start-network\ngossip ui</pre>
    <p><a class="button" href="?show=systems">Simulate a real system instead</a></p>
  </div>`;

/**
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function showElsewhere(page) {
  document.documentElement.classList.add('no-network');
  document.title = 'gossip: live network';
  page.panel.append(fromHTML(markup));
  page.restyle();
}
