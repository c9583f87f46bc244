// @ts-check
// Lessons: each step explains a run, or lets students predict it, watch it, and compare. The server has the texts.
import { saved } from '../base/backend.js';
import { element, find, fromHTML } from '../base/dom.js';
import { looksOf } from '../experiment/settings.js';
import { paragraphs, Quiz } from './quiz.js';
import { lessonToSave, notePrediction, predictionsOf } from './storage.js';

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

const isOwn = (/** @type {Lesson | undefined} */ lesson) => lesson && !/^\d+$/.test(lesson.id); // a user wrote it
const isStacked = matchMedia('(max-width: 760px)'); // as in layout.css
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
      <p class="hint">Choose an answer, and the run will show whether it is correct.</p>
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
  const faults = settings.has('at') ? settings.getAll('fault') : []; // a link to a moment needs the same run
  await new Lessons(page, lessons).open(settings.get('lesson'), settings.get('step'), faults);
  if (/\.toml$/i.test(settings.get('lesson')) && !lessons.some(({ id }) => id === settings.get('lesson'))) {
    page.fail(new Error(`There is no lesson ${settings.get('lesson')}. A site lists its own in my-lessons/index.txt.`));
  }
}

/**
 * showFailure keeps an error in view, so that the author of a lesson can read it while editing the file.
 * @param {Page} page
 * @param {Error & {hint?: string}} error
 * @returns {void}
 */
function showFailure(page, { message, hint }) {
  root.dataset.screen = 'failure';
  page.panel.append(element('div', { id: 'lesson-failure', className: 'lesson', role: 'alert' },
    element('h2', {}, 'The lesson cannot be shown'), element('p', {}, message),
    hint ? element('p', {}, `Hint: ${hint}`) : '', element('p', {}, 'Correct this, and reload the page.')));
}

class Lessons {
  /** @type {Screen | undefined} */
  screen;
  /** @type {Quiz | undefined} */
  quiz;
  faults = ''; // of the run as the step has it

  /**
   * @param {Page} page
   * @param {Lesson[]} lessons
   */
  constructor(page, lessons) {
    this.page = page;
    this.lessons = lessons.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
    this.screens = this.lessons.flatMap(screensOf);
    // Where the picture is below the text, a run must not play before the reader gets there.
    this.whenVisible = new IntersectionObserver((entries) => {
      if (entries.at(-1).intersectionRatio >= 0.6) {
        this.whenVisible.disconnect();
        page.autoplay();
      }
    }, { threshold: 0.6 });
    find('lessons').append(...this.lessons.map((lesson) => overviewItem(lesson, () => this.open(lesson.id))));
    find('all-lessons').onclick = () => showOverview(Boolean(find('lessons').hidden));
    find('step-back').onclick = () => this.show(this.neighbor(-1));
    find('step-on').onclick = () => this.goOn();
    find('restore-run').onclick = () => this.show(this.screen);
    page.onframe = () => this.follow();
    page.onrestyle = () => this.linkExperiment();
    page.contentToSave = () => lessonToSave(page, this.screen);
    find('save-page').textContent = 'The whole lesson as a page (HTML)';
  }

  /**
   * open shows a step, or else the start of its lesson, or else the start of the first lesson.
   * @param {string | null} lesson
   * @param {string | null} [step]
   * @param {string[]} [faults] see show
   * @returns {Promise<void>}
   */
  open(lesson, step, faults = []) {
    const own = this.screens.filter((screen) => screen.lesson.id === lesson);
    const screen = own.find(({ id }) => id === step);
    return screen ? this.show(screen, faults) : this.show(own[0] ?? this.screens[0]);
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
    if (this.quiz && !this.quiz.revealed) {
      this.page.player.go(this.page.player.end);
    } else {
      await this.show(this.neighbor(1));
    }
  }

  /**
   * show loads the runs of a screen, and then shows its text.
   * @param {Screen} screen
   * @param {string[]} [faults] replace those of the step, unless there are none
   * @returns {Promise<void>}
   */
  async show(screen, faults = []) {
    const { page } = this;
    const { lesson, step, kind, id } = screen;
    this.whenVisible.disconnect();
    page.player.pause();
    page.choose(-1);
    const settings = new URLSearchParams([['show', 'lesson'], ['lesson', lesson.id], ['step', id],
      ...new URLSearchParams(step.settings)]);
    const ownFaults = String(settings.getAll('fault'));
    faults.forEach((fault, i) => settings[i === 0 ? 'set' : 'append']('fault', fault));
    looksOf(page.settings).forEach(([name, value]) => settings.set(name, value));
    if (!await page.load(settings, 0, { titles: step.titles })) {
      return;
    }
    const isFirst = !this.screen;
    const asks = kind !== 'end' && Boolean(step.question);
    this.screen = screen;
    this.faults = ownFaults;
    this.quiz = asks ? new Quiz(step, () => this.watch()) : undefined;
    root.dataset.screen = kind;
    root.classList.toggle('predicting', asks);
    this.showText();
    this.showActions();
    page.player.go(kind === 'end' ? page.player.end : 0);
    if (kind !== 'end' && !asks) {
      this.whenVisible.observe(find('stage'));
    }
    if (!isFirst) {
      find('lesson-heading').focus({ preventScroll: true });
      [page.panel, page.panel.parentElement, window].forEach((scroller) => scroller.scrollTo(0, 0));
    }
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
    find('quiz').hidden = !this.quiz;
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
    const isPredicting = Boolean(this.quiz && !this.quiz.revealed);
    const next = this.neighbor(1);
    const isEnd = this.screen.kind === 'end';
    const label = isEnd ? 'Next lesson' : next.kind === 'end' ? 'Finish' : 'Next';
    find('step-back').hidden = !this.neighbor(-1);
    Object.assign(find('step-on'), {
      hidden: !next,
      textContent: isPredicting ? 'Show the answer' : label,
      className: isPredicting ? '' : 'primary',
    });
    Object.assign(find('try-it'), {
      hidden: isPredicting || this.screen.kind === 'intro' || Boolean(saved),
      className: isEnd ? `button ${next ? '' : 'primary'}` : '',
    });
    this.linkExperiment();
  }

  /**
   * linkExperiment points "Try it yourself" at the run of this step, in the present theme.
   * @returns {void}
   */
  linkExperiment() {
    const settings = new URLSearchParams(`show=simulation&${this.screen?.step.settings ?? ''}`);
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
    if (isStacked.matches) {
      find('stage').scrollIntoView();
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
    if (!quiz || quiz.revealed) {
      return;
    }
    const { t, end } = page.player;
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
    root.classList.remove('predicting');
    // A false accusation is taken back before the end, whose picture would hide it.
    const mistakes = page.sides.filter(({ recording }) => recording.showsDetection)
      .flatMap(({ recording }) => recording.detection.worstMistake() ?? []);
    page.player.playing &&= mistakes.length === 0;
    page.player.go(mistakes[0] ?? page.player.t);
    this.showActions();
    // On a phone, scrolling to the whole explanation would push the result out of view.
    (isStacked.matches ? find('look').querySelector('h3') : find('look')).scrollIntoView({ block: 'nearest' });
  }
}

/**
 * @param {Lesson} lesson
 * @returns {Screen[]}
 */
function screensOf(lesson) {
  const { intro = [], steps } = lesson;
  return [
    ...intro.map((step, i) => /** @type {Screen} */ (
      { lesson, step, kind: 'intro', id: `intro-${i + 1}`, label: `Introduction ${i + 1} of ${intro.length}` })),
    ...steps.map((step, i) => /** @type {Screen} */ (
      { lesson, step, kind: 'step', id: `${i + 1}`, label: `Step ${i + 1} of ${steps.length}` })),
    { lesson, step: steps.at(-1), kind: 'end', id: 'end', label: 'Finished' },
  ];
}

/**
 * @param {Lesson} lesson
 * @param {() => void} onclick
 * @returns {HTMLElement}
 */
function overviewItem(lesson, onclick) {
  const { id, title, summary = '' } = lesson;
  return element('li', {}, element('button', { name: 'lesson', value: id, onclick },
    element('i', {}, isOwn(lesson) ? '★' : id), element('b', {}, title), element('small', {}, summary)));
}

/**
 * showOverview shows the list of all lessons in place of the step, or the step again.
 * @param {boolean} isShown
 * @returns {void}
 */
function showOverview(isShown) {
  find('lessons').hidden = !isShown;
  find('all-lessons').ariaExpanded = String(isShown);
}
