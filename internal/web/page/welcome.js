// @ts-check
// The first screen: what gossip is, a message that spreads again and again, and the ways into the other modes.
import { prepare } from './base/backend.js';
import { element, find, fromHTML } from './base/dom.js';
import { catalog } from './catalog.js';
import { networkStatus, startNetwork } from './live/network_start.js';

const markup = `
  <div id="pitch">
    <h2>Watch gossip spread</h2>
    <p>In a gossip network, each computer passes a message on to a few others, and soon all of them have it, without a
      central server.</p>
  </div>
  <nav id="ways" aria-label="Ways to begin">
    <div class="card" id="way-network">
      <a href="?show=network"><b>Control a real network</b></a>
      <span id="network-state">Send messages between processes on this machine, over TCP.</span>
    </div>
    <a class="card" href="?show=lesson&lesson=1">
      <b>Take the lessons</b><span>New to gossip? Predict what happens, then watch. Five minutes each.</span>
    </a>
    <a class="card" id="way-experiment">
      <b>Experiment</b><span>Choose a protocol, move the sliders, crash nodes, or bring your own graph.</span>
    </a>
    <a class="card" href="?show=systems">
      <b>Look at a real system</b><span>Simulate the settings of Bitcoin, Ethereum, Consul or Cassandra.</span>
    </a>
  </nav>`;

/**
 * @param {import('./app.js').Page} page
 * @returns {Promise<void>}
 */
export async function showWelcome(page) {
  page.panel.append(fromHTML(markup));
  find('way-experiment').setAttribute('href', document.querySelector('header [href*=simulation]').getAttribute('href'));
  if (catalog.isSite) {
    find('way-network').remove();
  }

  page.settings = new URLSearchParams(location.search); // the run is not a part of the URL
  page.restyle();
  document.querySelector('header [popovertarget=saving]').remove();
  const { player } = page;
  player.loop = true;
  const first = await (await fetch('first-run.json')).json(); // it needs no simulator
  let origin = 0;
  /** @type {(node: number) => Promise<void>} */
  const spreadFrom = async (node) => {
    origin = node;
    const data = node === 0 ? first.recording
      : await page.ask('/run', new URLSearchParams(`${first.settings}&from=${node + 1}`));
    if (node === origin) { // else the user has chosen another one meanwhile
      page.layout = 'map';
      page.chosen = -1; // show would select it again
      await page.show([{ ...data, map: first.map, title: 'Click a node to send a message from it' }]);
      page.chosen = origin; // the key N goes on from here
    }
  };
  page.choose = (node) => node >= 0 && spreadFrom(node).then(() => player.play());
  await spreadFrom(0);
  player.speed = 2;
  /** @type {HTMLInputElement} */ (find('speed')).value = '1';
  player.go(0.3 * player.end); // the wave has begun
  page.autoplay();
  if (catalog.isSite) {
    prepare();
  } else {
    await offerNetwork(page);
  }
}

/**
 * offerNetwork says that a network is running, or else adds a button that starts one.
 * @param {import('./app.js').Page} page
 * @returns {Promise<void>}
 */
async function offerNetwork(page) {
  const { running, name, default_nodes: nodes } = await networkStatus(page);
  if (running) {
    find('network-state').textContent = `The network "${name}" is running on this machine.`;
    return;
  }
  const label = `Start ${nodes} nodes`;
  const button = element('button', { id: 'way-start' }, label);
  button.addEventListener('click', async () => {
    Object.assign(button, { disabled: true, textContent: 'Starting …' });
    try {
      const warnings = await startNetwork(page);
      if (warnings) {
        alert(warnings);
      }
      find('way-network').querySelector('a').click();
    } finally {
      Object.assign(button, { disabled: false, textContent: label });
    }
  });
  find('way-network').append(button);
}
