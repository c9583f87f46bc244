// @ts-check
// Lessons: each step explains a run, or lets students predict it or act in it, watch it, and compare. The server has
// the texts.
import { saved } from '../base/backend.js';
import { element, find, fromHTML } from '../base/dom.js';
import { looksOf } from '../experiment/settings.js';
import { momentOfAnswer, Quiz } from './quiz.js';
import { isOwn, overviewItem, screensOf, showFailure, showOverview } from './screens.js';
import { lessonToSave, notePrediction, predictionsOf } from './storage.js';
import { settingsWith, Task } from './task.js';
import { listenToPointers, paragraphs, showPointers } from './text.js';

/**
 * @typedef {import('../app.js').Page} Page
 *
 * @typedef {object} Step see lessonStep in lessons.go
 * @property {string} [heading]
 * @property {string} text
 * @property {string} settings
 * @property {string[]} [titles]
 * @property {string} [question]
 * @property {{text: string, why?: string}[]} [answers]
 * @property {number} [right] counted from 1
 * @property {string} [look]
 * @property {number} [look_at] the moment to show with the answer, in seconds or in rounds
 * @property {string} [click] the settings that a task adds, with {nodes} for those that the student picks
 * @property {number[]} [solution] of the task
 * @property {{metric: string, label: string, unit: string, is_lowest: boolean}} [target] its goal
 *
 * @typedef {object} Lesson
 * @property {string} id
 * @property {string} title
 * @property {string} [summary]
 * @property {Step[]} [intro]
 * @property {Step[]} steps
 * @property {string} [conclusion]
 *
 * @typedef {object} Screen a step of a lesson, or its ending, which keeps the run of the last step
 * @property {Lesson} lesson
 * @property {Step} step
 * @property {'intro' | 'step' | 'end'} kind
 * @property {string} id the value of "step" in the URL
 * @property {string} label
 */

const root = document.documentElement;

const markup = `
  <p id="run-changed" class="lesson" hidden>
    You have changed this run, so the text may not match it. <button id="restore-run">Restore</button>
  </p>
  <div id="lesson-top" class="lesson">
    <div id="lesson-bar">
      <p id="lesson-name"></p>
      <button id="all-lessons" class="server" aria-expanded="false" aria-controls="lessons">All lessons</button>
    </div>
    <ol id="lessons" aria-label="All lessons" hidden></ol>
    <div id="lesson-progress"><div aria-hidden="true"></div><small id="step"></small></div>
    <h2 id="lesson-heading" tabindex="-1"></h2>
    <div id="lesson-text"></div>
    <div id="quiz" role="group" aria-labelledby="question">
      <h3 id="question"></h3><div id="answers"></div>
      <p id="quiz-hint" class="hint" role="status"></p>
    </div>
  </div>
  <div id="look" class="lesson" role="status"></div>
  <div id="lesson-actions" class="lesson">
    <button id="step-back">Back</button>
    <a id="try-it" title="Open this run with all its controls">Try it yourself</a>
    <button id="step-on"></button>
  </div>`;

/**
 * @param {Page} page
 * @returns {Promise<void>}
 */
export async function showLesson(page) {
  /** @type {Lesson[]} */
  let lessons;
  try {
    lessons = await page.ask('/lessons');
  } catch (error) {
    showFailure(page, error);
    return;
  }
  page.panel.append(fromHTML(markup));
  find('selection').prepend(element('button', { id: 'close-node', onclick: () => page.choose(-1) }, 'Close'));
  const { settings } = page;
  const moment = settings.has('at') ? settings : undefined; // a link to a moment needs the same run
  await new Lessons(page, lessons).open(settings.get('lesson'), settings.get('step'), moment);
  if (/\.toml$/i.test(settings.get('lesson')) && !lessons.some(({ id }) => id === settings.get('lesson'))) {
    page.fail(new Error(`There is no lesson ${settings.get('lesson')}. A site lists its own in my-lessons/index.txt.`));
  }
}

class Lessons {
  /** @type {Screen | undefined} */
  screen;
  /** @type {Quiz | undefined} */
  quiz;
  /** @type {Task | undefined} */
  task;
  faults = ''; // of the run as the step and its task have it

  /**
   * @param {Page} page
   * @param {Lesson[]} lessons
   */
  constructor(page, lessons) {
    this.page = page;
    this.lessons = lessons;
    this.screens = this.lessons.flatMap(screensOf);
    find('lessons').append(...this.lessons.map((lesson) => overviewItem(lesson, () => this.open(lesson.id))));
    find('all-lessons').onclick = () => showOverview(Boolean(find('lessons').hidden));
    find('step-back').onclick = () => this.show(this.neighbor(-1));
    let hasAsked = false; // at the last click
    find('step-on').onclick = ({ detail }) => {
      const wouldSkipAnswer = hasAsked && detail > 1; // a double click
      hasAsked = this.isAsking;
      return wouldSkipAnswer || this.goOn();
    };
    find('restore-run').onclick = () => this.show(this.screen);
    page.onframe = () => this.follow();
    page.onhistory = () => {
      const address = new URLSearchParams(location.search);
      return this.open(address.get('lesson'), address.get('step'));
    };
    page.onrestyle = () => {
      this.linkExperiment();
      this.task?.showPicks();
      showPointers(page);
    };
    const usualActions = page.nodeActions;
    page.nodeActions = (node) => this.task?.phase === 'picking'
      ? [{ label: 'Choose this node', key: 'k', run: () => this.task.pick(node) }] : usualActions(node);
    listenToPointers(page);
    page.contentToSave = () => lessonToSave(page, this.screen);
    find('save-page').textContent = 'The whole lesson as a page (HTML)';
  }

  /**
   * open shows a step, or else the start of its lesson, or else the start of the first lesson.
   * @param {string | null} lesson
   * @param {string | null} [step]
   * @param {URLSearchParams} [moment] see show
   * @returns {Promise<void>}
   */
  open(lesson, step, moment) {
    const own = this.screens.filter((screen) => screen.lesson.id === lesson);
    const screen = own.find(({ id }) => id === step);
    return screen ? this.show(screen, moment) : this.show(own[0] ?? this.screens[0]);
  }

  /**
   * @param {1 | -1} direction
   * @returns {Screen | undefined} the next or the previous screen; a user's lesson leads to no built-in one
   */
  neighbor(direction) {
    const other = this.screens[this.screens.indexOf(this.screen) + direction];
    return isOwn(other?.lesson) === isOwn(this.screen.lesson) ? other : undefined;
  }

  /**
   * goOn skips to the answer, or goes to the next screen.
   * @returns {Promise<void>}
   */
  async goOn() {
    if (!this.isAsking) {
      await this.show(this.neighbor(1));
    } else if (this.task) {
      await this.task.solve();
    } else {
      this.page.player.go(this.page.player.end);
    }
  }

  /** @returns {boolean} whether the step has a question or a task whose answer is still to come */
  get isAsking() {
    return (this.quiz ?? this.task)?.revealed === false;
  }

  /**
   * show loads the runs of a screen, and then shows its text.
   * @param {Screen} screen
   * @param {URLSearchParams} [moment] a link whose faults or picks replace those of the step
   * @returns {Promise<void>}
   */
  async show(screen, moment) {
    const { page } = this;
    const { step, kind } = screen;
    const hasTask = kind !== 'end' && Boolean(step.click);
    const picks = kind === 'end' ? step.solution : [];
    this.task?.remove();
    this.task = undefined;
    if (!await this.load(screen, picks ?? [], hasTask ? [] : moment?.getAll('fault'))) {
      return;
    }

    const isFirst = !this.screen;
    this.screen = screen;
    this.quiz = kind !== 'end' && step.answers ? new Quiz(step, () => this.watch()) : undefined;
    root.dataset.screen = kind;
    this.showText();
    if (hasTask) {
      this.task = new Task(page, step, { load: (nodes) => this.load(screen, nodes), onchange: () => this.update() });
    }
    find('quiz').hidden = !this.isAsking;
    this.update();
    page.player.go(kind === 'end' ? page.player.end : 0);

    const linkedPicks = moment?.get('picks')?.split(',').map(Number);
    if (hasTask && linkedPicks?.length === step.solution.length) {
      await this.task.run(linkedPicks, false);
    } else if (kind !== 'end' && !this.isAsking) {
      page.autoplay();
    }
    if (!isFirst) {
      find('lesson-heading').focus({ preventScroll: true });
      [page.panel, page.panel.parentElement, window].forEach((scroller) => scroller.scrollTo(0, 0));
    }
  }

  /**
   * load shows the runs of a screen.
   * @param {Screen} screen
   * @param {number[]} picks the nodes for its task, or none
   * @param {string[]} [faults] replace those of the step, unless there are none
   * @returns {Promise<boolean | undefined>} whether that worked
   */
  load({ lesson, step, id }, picks, faults = []) {
    const { page } = this;
    page.player.pause();
    page.choose(-1);

    const settings = new URLSearchParams([['show', 'lesson'], ['lesson', lesson.id], ['step', id],
      ...picks.length > 0 ? [['picks', picks.join(',')]] : [], ...settingsWith(step, picks)]);
    const ownFaults = String(settings.getAll('fault'));
    faults.forEach((fault, i) => settings[i === 0 ? 'set' : 'append']('fault', fault));
    looksOf(page.settings).forEach(([name, value]) => settings.set(name, value));

    page.onload = () => {
      this.faults = ownFaults;
      page.lessonText = textOf(step, id === 'end');
    };
    // The places by arrival would change with the picks.
    return page.load(settings, 0, { titles: step.titles, layout: step.click ? 'map' : '' });
  }

  /**
   * update shows what depends on whether the answer is known: the buttons, the marks, the pointers and the charts.
   * @returns {void}
   */
  update() {
    const { page, isAsking } = this;
    const isHidingResult = this.task ? this.task.phase !== 'missed' && isAsking : isAsking;
    root.classList.toggle('predicting', isHidingResult);
    page.lessonText = textOf(this.screen.step, !isAsking);
    this.showActions();
    page.restyle();
  }

  /** @returns {void} */
  showText() {
    const { lesson, step, kind, label } = this.screen;
    const own = this.screens.filter((screen) => screen.lesson === lesson && screen.kind !== 'end');
    const current = kind === 'end' ? own.length : own.indexOf(this.screen);
    const heading = kind === 'end' ? 'Lesson complete' : step.heading || lesson.title;
    find('lesson-name').textContent = isOwn(lesson) ? lesson.title : `Lesson ${lesson.id}: ${lesson.title}`;
    find('lesson-progress').firstElementChild.replaceChildren(...own.map((_, i) =>
      element('i', { className: ['done', 'current', ''][Math.sign(i - current) + 1] })));
    find('step').textContent = label;
    find('lesson-heading').textContent = heading;
    find('lesson-text').replaceChildren(...kind === 'end' ? this.ending() : paragraphs(step.text));
    find('look').replaceChildren();
    find('lessons').querySelectorAll('button').forEach((button) => {
      button.ariaCurrent = button.value === lesson.id ? 'true' : null;
    });
    showOverview(false);
    document.title = `${heading} – gossip`;
  }

  /** @returns {HTMLElement[]} the conclusion, the score, and what comes next */
  ending() {
    const { lesson } = this.screen;
    const results = predictionsOf(lesson);
    const score = `Correct predictions: ${results.filter(Boolean).length} of ${results.length}.`;
    const next = this.neighbor(1)?.lesson;
    const invitation = 'Try it yourself: open the last run with all its controls, and change a setting.';
    const texts = [lesson.conclusion ?? '', results.length > 0 ? score : '', saved ? '' : invitation];
    const preview = next && element('div', { className: 'card' },
      element('h3', {}, `Next: ${next.title}`), element('p', {}, next.summary ?? ''));
    return [...paragraphs(texts.join('\n\n')), ...preview ? [preview] : []];
  }

  /** @returns {void} */
  showActions() {
    const { isAsking } = this;
    const next = this.neighbor(1);
    const isEnd = this.screen.kind === 'end';
    const label = isEnd ? 'Next lesson' : next.kind === 'end' ? 'Finish' : 'Next';
    const askingLabel = this.task?.phase === 'watching' ? 'Skip to the result' : 'Show the answer';
    find('step-back').hidden = !this.neighbor(-1);
    Object.assign(find('step-on'), {
      hidden: !next,
      textContent: isAsking ? askingLabel : label,
      className: isAsking ? '' : 'primary',
    });
    Object.assign(find('try-it'), {
      hidden: isAsking || this.screen.kind === 'intro' || Boolean(saved),
      className: isEnd ? `button ${next ? '' : 'primary'}` : '',
    });
    this.linkExperiment();
  }

  /**
   * linkExperiment points "Try it yourself" at the run of this step, in the present theme.
   * @returns {void}
   */
  linkExperiment() {
    const picks = this.page.settings.get('picks')?.split(',').map(Number) ?? [];
    const settings = new URLSearchParams(`show=simulation&${this.screen ? settingsWith(this.screen.step, picks) : ''}`);
    looksOf(this.page.settings).forEach(([name, value]) => settings.set(name, value));
    settings.delete('projector'); // it would hide the controls
    find('try-it').setAttribute('href', `?${settings}`);
  }

  /**
   * watch plays the run after a prediction.
   * @returns {void}
   */
  watch() {
    this.page.player.go(0);
    this.page.player.play();
    if (document.activeElement.matches('#answers :focus-visible')) {
      find('step-on').focus({ preventScroll: true });
    }
  }

  /**
   * follow reveals the answer at the end of the run.
   * @returns {void}
   */
  follow() {
    const { page, quiz } = this;
    if (page.settings.get('step') !== this.screen?.id ||
      page.settings.get('lesson') !== this.screen.lesson.id) {
      return; // another screen is loading
    }
    find('run-changed').toggleAttribute('hidden', String(page.settings.getAll('fault')) === this.faults);
    const { t, end } = page.player;
    if (this.task?.phase === 'watching' && t >= end) {
      this.task.conclude();
      scrollToResult();
    }
    if (!quiz || quiz.revealed) {
      return;
    }
    const { messages } = page.sides[0].recording; // a value that arises later, such as a sum, may be the answer
    find('legend').querySelectorAll('.values li')
      .forEach((item, i) => item.classList.toggle('later', messages[i]?.at > t));
    if (t >= end) {
      this.reveal();
    }
  }

  /** @returns {void} */
  reveal() {
    const { page, quiz } = this;
    quiz.reveal();
    if (quiz.chosen >= 0) {
      notePrediction(this.screen.lesson, quiz.step, quiz.isCorrect);
    }
    this.update();

    const moment = momentOfAnswer(quiz.step, page.sides);
    page.player.playing &&= moment === undefined;
    page.player.go(moment ?? page.player.t);
    scrollToResult();
  }
}

/** @returns {void} */
function scrollToResult() {
  find('look').scrollIntoView({ block: 'nearest' });
}

/**
 * @param {Step} step
 * @param {boolean} isAnswered
 * @returns {string} what the student reads beside its picture
 */
function textOf({ heading, text, question, look }, isAnswered) {
  return [heading, text, question, isAnswered && look].filter(Boolean).join('\n');
}
