// @ts-check
// The section of the experiment's panel that lists the faults and adds one.
import { element, fromHTML } from '../base/dom.js';
import { addFault, addTimedFault, nextMoment, setFaults, timeWord } from './faults.js';
import { fillMenu } from './fields.js';
import { Group } from './groups.js';

/** @typedef {{name: string, doc: string, text: string, ending: string}} FaultKind see package form */

const markup = `
  <ul id="fault-list"></ul>
  <form id="fault-form" method="dialog">
    <label class="wide">Fault <select name="kind" aria-describedby="fault-doc"></select></label>
    <p id="fault-doc" class="hint wide"></p>
    <label>Nodes <select name="nodes">
      <option>10% <option selected>30% <option>50% <option>70% <option>10% hubs <option>1 node
    </select></label>
    <label>Start <select name="start">
      <option value="start">At the start <option value="now">Now
    </select></label>
    <label><span id="fault-length">Duration</span> <select name="duration"></select></label>
    <button>Add the fault</button>
  </form>
  <p class="hint">Or click a node in the picture, or type a fault:</p>
  <form id="fault-words" method="dialog" class="buttons">
    <input name="words" aria-label="Fault in words" placeholder="crash 3,7 at 20ms" list="fault-examples" required
      autocomplete="off">
    <datalist id="fault-examples"></datalist>
    <button>Add</button>
  </form>`;

const examples = ['crash 3,7 at 20ms for 50ms', 'restart all at 100ms', 'partition 1..4 | 5..8 from 0s to 50ms',
  'pause 5 for 20ms', 'cut 10% -> all for 20ms', 'slow 10% by 3', 'cut 1..4 -> rest by 50%',
  'cut 5 <-> rest on udp', 'pause 5 for 6s every 10s to 30s', 'lag 5 by 2s', 'leave 5 at 1s for 5s',
  'crash 3 hubs'];

export class FaultForm {
  /** @type {FaultKind[]} */
  kinds = [];
  /** @type {import('./fields.js').Choice[]} */
  lengths = [];

  /** @param {import('../app.js').Page} page */
  constructor(page) {
    this.page = page;
    this.group = new Group('faults', 'Faults', fromHTML(markup));
    const { box } = this.group;
    const [form, typed] = box.querySelectorAll('form');
    const menus = form.querySelectorAll('select');
    this.kind = menus[0];
    this.nodes = menus[1];
    this.start = menus[2];
    this.length = menus[3];
    box.querySelector('datalist').append(...examples.map((example) => new Option(example)));
    this.kind.addEventListener('change', () => {
      this.length.selectedIndex = -1; // the duration was meant for the other kind
      this.#showKind();
    });
    form.addEventListener('submit', () => this.#add());
    typed.addEventListener('submit', async () => {
      const input = typed.querySelector('input');
      if (await addFault(page, input.value.trim())) {
        typed.reset();
        input.blur(); // gives the keys back
      }
    });
  }

  /**
   * @param {FaultKind[]} kinds those that are possible
   * @param {import('./fields.js').Choice[]} lengths in µs, or in rounds
   * @returns {void}
   */
  update(kinds, lengths) {
    Object.assign(this, { kinds, lengths });
    fillMenu(this.kind, kinds.map(({ name, doc }) => ({ value: name, label: name, doc })), this.kind.value);
    this.kind.form.hidden = kinds.length === 0;
    if (kinds.length > 0) {
      this.#showKind();
    }
    const faults = this.page.settings.getAll('fault');
    this.group.summary.textContent = faults.length === 1 ? faults[0] : String(faults.length || 'none');
    this.group.box.querySelector('ul').replaceChildren(...faults.map((fault, i) => {
      const remove = element('button', { className: 'quiet', ariaLabel: `Remove ${fault}` }, '✕');
      remove.addEventListener('click', () => {
        this.group.box.querySelector('summary').focus({ preventScroll: true }); // this button is about to go
        return setFaults(this.page, faults.toSpliced(i, 1), 0);
      });
      return element('li', {}, element('code', {}, fault), remove);
    }));
  }

  /** @returns {void} */
  #showKind() {
    const { doc, text, ending } = this.kinds[this.kind.selectedIndex];
    const isPeriodic = text.includes('{length}');
    const forever = { value: '', label: ending ? 'Until the end' : 'Instant' };
    const lengths = isPeriodic ? this.lengths : [forever, ...ending ? this.lengths : []];
    fillMenu(this.length, lengths, this.length.value);
    this.group.box.querySelector('#fault-doc').textContent = doc;
    this.group.box.querySelector('#fault-length').textContent = isPeriodic ? 'Interval' : 'Duration';
    const oneNode = this.nodes.options[this.nodes.length - 1];
    oneNode.disabled = isPeriodic; // it needs a percentage
    if (oneNode.selected && isPeriodic) {
      this.nodes.selectedIndex = 0;
    }
  }

  /** @returns {Promise<boolean>} whether the run accepts the fault that the form describes */
  #add() {
    const { page } = this;
    const { text, ending } = this.kinds[this.kind.selectedIndex];
    const start = this.start.value === 'now' ? nextMoment(page) : 0;
    const length = Number(this.length.value) * (page.sides[0].recording.round || 1);
    const words = {
      nodes: this.nodes.value, start: timeWord(page, start), length: timeWord(page, length),
      end: timeWord(page, start + length),
    };
    const fault = (length > 0 ? text + ending : text).replace(/{(\w+)}/g, (_, name) => words[name]);
    return addTimedFault(page, fault, start);
  }
}
