// Settings are flags of gossip simulate by name, in the address of the page and in what the server gets.
// Those that begin with "right." are only for the second side; without any there is none.
// The server generates catalog.js from its protocols, memberships and presets.
import { catalog } from '../catalog.js';

// What belongs to the page and is no flag.
const looks = ['theme', 'projector', 'keys', 'diagram', 'details'];
const ownNames = ['show', 'lesson', 'step', 'picks', 'at', 'node', 'value', ...looks];
const defaults = { topology: 'random-regular', 'num-nodes': '16', protocol: 'dedup', seed: '3' };
const presetNodes = '100'; // the default is too small for the topologies of real systems

// looksOf returns the settings that only say how the page looks.
export function looksOf(settings) {
  return [...settings].filter(([name]) => looks.includes(name));
}

/**
 * @param {URLSearchParams} settings
 * @returns {URLSearchParams} those that describe the runs
 */
export function flagsOf(settings) {
  return new URLSearchParams([...settings].filter(([name]) => !ownNames.includes(name)));
}

/**
 * @param {URLSearchParams} settings
 * @param {URLSearchParams | string[][] | string} flags
 * @returns {URLSearchParams} the settings of the page itself, with other flags
 */
export function withFlags(settings, flags) {
  return new URLSearchParams([...[...settings].filter(([name]) => ownNames.includes(name)),
    ...new URLSearchParams(flags)]);
}

/**
 * presetOf returns the topology and the flags that the chosen preset has. The server applies them.
 * @param {URLSearchParams} settings
 * @returns {Record<string, string>}
 */
export function presetOf(settings) {
  return catalog.presets.find(({ name }) => name === settings.get('preset'))?.settings ?? {};
}

/**
 * @param {URLSearchParams} settings
 * @returns {string} the membership that was chosen, or else that of the preset
 */
function membershipOf(settings) {
  return settings.get('membership') ?? presetOf(settings).membership ?? 'static';
}

/**
 * @param {string} topology a kind, and perhaps its argument, such as "powerlaw 2"
 * @returns {string} the same with the usual name of the kind, such as "power-law 2"
 */
function withUsualName(topology) {
  const [kind, ...rest] = topology.split(' ');
  const continuesName = /^[a-z]/i.test(rest[0] ?? ''); // as in "random regular"
  const isKnown = Object.hasOwn(catalog.topologyNames, kind);
  return isKnown && !continuesName ? [catalog.topologyNames[kind], ...rest].join(' ') : topology;
}

export function withDefaults(query) {
  const settings = new URLSearchParams(query);
  for (const name of ['topology', 'right.topology'].filter((each) => settings.has(each))) {
    settings.set(name, withUsualName(settings.get(name)));
  }

  const wanted = settings.get('preset') ? { ...defaults, 'num-nodes': presetNodes } : defaults;
  const missing = fitTo(membershipOf(settings), Object.entries(wanted))
    .filter(([name]) => !settings.get(name) && !presetOf(settings)[name]);
  missing.forEach(([name, value]) => settings.set(name, value));
  return settings;
}

// runsOf returns the flags for each side, and those that the other side has not, for the title.
export function runsOf(settings) {
  const flags = [...flagsOf(settings)];
  const left = flags.filter(([name]) => !name.startsWith('right.'));
  const changes = flags.filter((flag) => !left.includes(flag)).map(([name, value]) => [name.slice(6), value]);
  const changed = new Set(changes.map(([name]) => name));
  const right = [...left.filter(([name]) => !changed.has(name)), ...changes.filter(([, value]) => value)];
  changed.delete('protocol'); // the title has it already
  changed.delete('membership');
  changed.delete('processes');
  if (flags.some(([name]) => name === 'right.protocol') && settings.get('right.param') === '') {
    changed.delete('param'); // the protocols differ anyway
  }
  const write = (flag) => flag.join(' ').replace(/^(topology|param|fault) /, '');
  return (changes.length > 0 ? [left, right] : [left]).map((side) => ({
    flags: new URLSearchParams(side),
    differences: side.filter(([name]) => changed.has(name)).map(write),
  }));
}

/**
 * @param {string} membership
 * @returns {(string | null)[]} the protocols that cannot run over it
 */
function refusedBy(membership) {
  const lacksLinks = catalog.memberships.some(({ name, hasLinks }) => name === membership && !hasLinks);
  return catalog.protocols.filter(({ needsLinks }) => lacksLinks && needsLinks).map(({ name }) => name);
}

/**
 * @param {string} membership
 * @param {string[][]} settings
 * @returns {string[][]} the settings, with another protocol if the membership would refuse theirs
 */
function fitTo(membership, settings) {
  const isRefused = (name, value) => name === 'protocol' && refusedBy(membership).includes(value);
  return settings.map(([name, value]) => [name, isRefused(name, value) ? catalog.periodicProtocol : value]);
}
