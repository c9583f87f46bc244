// @ts-check
// The task of a step of a lesson: the student picks nodes in the picture, watches the run with them, and compares its
// result with that of the solution.
import { saved } from '../base/backend.js';
import { element, find } from '../base/dom.js';
import { amount, percent } from '../base/words.js';
import { runsOf, withDefaults } from '../experiment/settings.js';
import { writeMetric } from '../run/findings.js';
import { usualSeconds } from '../run/player.js';
import { explanation } from './quiz.js';
import { inline } from './text.js';

/** @typedef {import('../app.js').Page} Page */
/** @typedef {import('./lessons.js').Step} Step */

const taskSeconds = 6; // that a run plays; a student may need several attempts
const listed = new Intl.ListFormat('en');

export class Task {
  /** @type {number[]} the IDs of the nodes that the student has picked */
  picks = [];
  /** @type {'picking' | 'loading' | 'watching' | 'missed' | 'solved'} */
  phase = 'picking';
  /** @type {{own?: number, best: number} | undefined} the metric of the goal, for the picks and for the solution */
  #results;
  #showsSolution = false;
  #isRemoved = false; // the student has gone to another step

  /**
   * @param {Page} page
   * @param {Step} step with a task
   * @param {object} lesson
   * @param {(picks: number[]) => Promise<boolean | undefined>} lesson.load shows the run of the step with these nodes;
   *   without any, the run as the step has it
   * @param {() => void} lesson.onchange is called when the phase has changed
   */
  constructor(page, step, { load, onchange }) {
    this.page = page;
    this.step = step;
    this.load = load;
    this.onchange = onchange;
    this.choosesOrigin = new URLSearchParams(step.click).has('from');

    this.again = element('button', { id: 'try-again', onclick: () => this.#restart() }, 'Try again');
    find('question').replaceChildren(...inline(step.question));
    find('answers').replaceChildren();
    page.player.seconds = taskSeconds;
    this.#ask();
  }

  /** @returns {boolean} whether the student has found or seen the solution */
  get revealed() {
    return this.phase === 'solved';
  }

  /** @returns {void} */
  remove() {
    this.#isRemoved = true;
    this.page.player.seconds = usualSeconds;
    this.#stopPicking();
  }

  /**
   * showPicks puts the picks into the next picture, and their number into its caption until the run begins.
   * @returns {void}
   */
  showPicks() {
    const { picks, phase, step: { solution } } = this;
    const [side] = this.page.sides;
    side.view.picked = picks.map((id) => side.recording.ids.indexOf(id));

    const text = solution.length > 1 ? 'nodes chosen' : 'node chosen';
    const prompt = { figure: `${picks.length} of ${solution.length}`, text, hidesRun: this.choosesOrigin };
    side.prompt = phase === 'picking' || phase === 'loading' ? prompt : undefined;
  }

  /**
   * ask shows the picks so far, and waits for the next one.
   * @param {string} [objection] to the last click
   * @returns {void}
   */
  #ask(objection) {
    const { page, step: { solution } } = this;
    page.pick = (node) => this.pick(node);
    document.documentElement.classList.add('picking');

    const undo = solution.length > 1 ? ' Click a node again to take it back.' : '';
    const limit = saved ? ' This saved page then plays the solution, whatever you choose.' : '';
    const instruction = `Click ${amount(solution.length, 'node')} in the picture.${undo}${limit}`;
    find('quiz-hint').textContent = objection ?? instruction;
    this.showPicks();
    page.player.playing = false;
    page.player.go(0);
  }

  /** @returns {void} */
  #stopPicking() {
    this.page.pick = undefined;
    document.documentElement.classList.remove('picking');
  }

  /**
   * pick adds a node to the picks, or takes it back. The last one starts the run.
   * @param {number} node an index, or -1
   * @returns {Promise<void>}
   */
  async pick(node) {
    const { ids, messages } = this.page.sides[0].recording;
    this.page.choose(-1);
    if (node < 0 || this.phase !== 'picking') {
      return;
    }

    const id = ids[node];
    if (!this.choosesOrigin && messages.some(({ origin }) => origin === node)) {
      this.#ask(`Node ${id} is the origin of the message. Choose other nodes.`);
      return;
    }
    this.picks = this.picks.includes(id) ? this.picks.filter((other) => other !== id) : [...this.picks, id];
    this.#ask();
    if (this.picks.length === this.step.solution.length) {
      const isSolution = this.picks.every((each) => this.step.solution.includes(each));
      await (saved && !isSolution ? this.solve() : this.run(this.picks)); // a saved page has no other run
    }
  }

  /**
   * run loads the run with some nodes, and plays it.
   * @param {number[]} picks
   * @param {boolean} [plays]
   * @returns {Promise<void>}
   */
  async run(picks, plays = true) {
    const { page, step } = this;
    this.#setPhase('loading');
    const [own, best] = await Promise.all([picks, step.solution].map((each) => this.#measure(each)));
    const isLoaded = !this.#isRemoved && await this.load(picks);
    if (!isLoaded) {
      if (!this.#isRemoved) {
        this.picks = [];
        this.#showsSolution = false;
        this.#setPhase('picking');
        this.#ask();
      }
      return;
    }

    this.#stopPicking();
    this.#results = { own: this.#showsSolution ? undefined : own, best };
    find('quiz-hint').textContent = this.#describe(picks);
    this.picks = picks;
    this.#setPhase('watching');
    page.player.go(0);
    if (plays) {
      page.player.play();
    }
  }

  /**
   * @param {number[]} picks those of the run that is about to play
   * @returns {string}
   */
  #describe(picks) {
    if (!this.#showsSolution) {
      return `You chose ${nodesText(picks)}.`;
    }
    const hasChosen = saved && this.picks.length === picks.length;
    return hasChosen
      ? `You chose ${nodesText(this.picks)}, but a saved page can play only the solution: ${nodesText(picks)}.`
      : `The solution is ${nodesText(picks)}.`;
  }

  /**
   * @param {number[]} picks
   * @returns {Promise<number | undefined>} the metric of the goal in the run with them; none if it has no value, or if
   *   the run is invalid
   */
  async #measure(picks) {
    const outcome = await this.page.ask('/measure', flagsWith(this.step, picks)).catch(() => undefined);
    return outcome?.metrics[this.step.target.metric];
  }

  /**
   * solve skips to the end of a run that is playing, or else plays the solution.
   * @returns {Promise<void>}
   */
  async solve() {
    if (this.phase === 'watching') {
      this.page.player.go(this.page.player.end);
    } else if (this.phase !== 'loading') {
      this.#showsSolution = true;
      await this.run(this.step.solution);
    }
  }

  /**
   * conclude says how good the run was that has just ended.
   * @returns {void}
   */
  conclude() {
    const { target: { label, is_lowest: isLowest }, look } = this.step;
    const { own, best } = this.#results;
    const [ownText, bestText] = this.#writeResults();
    const isSolved = this.#showsSolution || (isLowest ? own <= best : own >= best);

    if (isSolved) {
      const title = this.#showsSolution ? `The solution. ${label}: ${bestText}` : `Solved. ${label}: ${ownText}`;
      find('look').replaceChildren(explanation('right', title, look));
    } else {
      find('look').replaceChildren(explanation('wrong', `${label}: ${ownText}`,
        `A better choice gives ${bestText}. Try again, or look at the answer.`));
    }
    find('look').append(this.again);
    this.#setPhase(isSolved ? 'solved' : 'missed');
  }

  /** @returns {string[]} the results of the picks and of the solution */
  #writeResults() {
    const { own, best } = this.#results;
    const { unit } = this.step.target;
    // A fraction is rounded as in the caption, unless that would hide the difference.
    const isRounded = unit === 'fraction' && (own === best || percent(own, 1) !== percent(best, 1));
    return [own, best].map((value) => {
      if (value === undefined) {
        return 'none in this run';
      }
      return isRounded ? percent(value, 1) : writeMetric(value, unit, this.page.sides[0].recording);
    });
  }

  /** @returns {Promise<void>} */
  async #restart() {
    this.picks = [];
    this.#showsSolution = false;
    this.#setPhase('loading');
    if (await this.load([])) {
      this.#setPhase('picking');
      this.#ask();
      find('lesson-heading').focus({ preventScroll: true }); // the button is gone
    }
  }

  /**
   * @param {Task['phase']} phase
   * @returns {void}
   */
  #setPhase(phase) {
    this.phase = phase;
    if (phase === 'loading') {
      find('look').replaceChildren();
    }
    this.onchange();
  }
}

/**
 * @param {Step} step
 * @param {number[]} picks IDs of nodes
 * @returns {URLSearchParams} the settings of the step, and those of its task for these nodes; see withPicks in task.go
 */
export function settingsWith({ settings, click }, picks) {
  const all = new URLSearchParams(settings);
  for (const [name, value] of new URLSearchParams(picks.length > 0 ? click : '')) {
    const filled = value.replaceAll('{nodes}', picks.toSorted((a, b) => a - b).join(','));
    all[['fault', 'write', 'param'].includes(name) ? 'append' : 'set'](name, filled);
  }
  return all;
}

/**
 * @param {Step} step
 * @param {number[]} picks
 * @returns {URLSearchParams} the flags of its only run with these nodes
 */
export function flagsWith(step, picks) {
  return runsOf(withDefaults(settingsWith(step, picks)))[0].flags;
}

/**
 * @param {number[]} ids
 * @returns {string} such as "nodes 1, 4, and 9"
 */
function nodesText(ids) {
  return `${ids.length > 1 ? 'nodes' : 'node'} ${listed.format(ids.toSorted((a, b) => a - b).map(String))}`;
}
