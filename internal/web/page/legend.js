// @ts-check
// The legend below the picture: the color scale, and the marks that the runs have.
import { maxHues, messageColor, themes } from './colors.js';
import { find, fromHTML } from './dom.js';
import { kinds } from './recording.js';

/**
 * Entry is one item of the legend.
 * @typedef {object} Entry
 * @property {'dot' | 'small-dot' | 'hollow-dot' | 'small-square' | 'ring' | 'dashed-ring' | 'arc' | 'line' |
 *   'thin-line' | 'dashed-line' | 'dotted-line' | 'arrow' | 'cross' | 'square' | 'diamond' | 'triangle'} shape
 * @property {string} color
 * @property {string} label
 */

const markup = `
    <h2></h2>
    <div class="ramp"></div>
    <ul>
      <li><i class="first">●</i> first copy <li><i class="duplicate">●</i> duplicate
      <li><i class="waiting">●</i> not reached <li><i class="fault">×</i> crashed
      <li hidden><i class="lost">●</i><i class="lost judged">×</i> lost packet
      <li hidden><i class="control">●</i> <span>control packet</span>
      <li hidden><i class="missing">○</i> lacks the value <li hidden><i class="unknown">◌</i> sender unknown
      <li hidden><i class="paused">‖</i> paused <li hidden><i class="broken">╌</i> cut link
      <li hidden><i class="drop">□</i> drops <li hidden><i class="corrupt">◇</i> corrupts
      <li hidden><i class="lie">△</i> lies
      <li hidden><i class="changed">•</i> changed text <li hidden><i class="outsider">○</i> does not subscribe
    </ul>
    <ul class="members">
      <li><i class="suspect">◌</i> suspected <li><i class="dead">○</i> declared dead
    </ul>`;

/**
 * @param {import('./app.js').Page} page
 * @returns {void}
 */
export function showLegend(page) {
  const theme = themes[page.theme];
  const recordings = page.sides.map((side) => side.recording);
  find('legend').replaceChildren(fromHTML(markup));
  const [{ messages: all, hasKeys, outages, judged }] = recordings;
  const audiences = recordings.map(({ audience }) => audience);
  const hasPackets = (kind) => recordings.some(({ packets }) => packets.kind.includes(kind));
  const messages = all.length;
  const legend = find('legend');
  const hues = Array.from({ length: Math.min(messages, maxHues) }, (_, i) => messageColor(i));
  const colors = messages > 1 ? hues : theme.ramp;
  const bands = colors.map((color, i) => `${color} 0 ${100 * (i + 1) / colors.length}%`);
  legend.querySelector('h2').textContent = messages > 1 ? `${hasKeys ? 'Values' : 'Messages'} held by each node`
    : 'Delivery time, early to late';
  legend.querySelector('.ramp').style.background = `linear-gradient(90deg, ${bands})`;
  legend.querySelectorAll('.first, .duplicate').forEach((sign) => sign.parentElement.hidden = messages > 1);
  legend.querySelector('.control + span').textContent = judged ? 'no delivery' : 'control packet';
  const optional = {
    lost: hasPackets(kinds.lost),
    control: hasPackets(kinds.control),
    unknown: judged?.sources.some((source) => source.unknown),
    paused: judged?.faults.some((fault) => fault.paused.length > 0),
    broken: judged && outages.some((outage) => outage.peer >= 0),
    missing: judged?.missing.length > 0,
    drop: audiences.some((audience) => audience.has('drop')),
    corrupt: audiences.some((audience) => audience.has('corrupt')),
    lie: audiences.some((audience) => audience.has('lie')),
    changed: audiences.some((audience) => audience.texts.length > 0),
    outsider: audiences.some((audience) => audience.outsiders.length > 0),
  };
  for (const [name, isUsed] of Object.entries(optional)) {
    legend.querySelector(`.${name}`).parentElement.hidden = !isUsed;
  }
  legend.querySelectorAll('i').forEach((sign) => sign.style.color = theme[sign.classList[0]]);
}
