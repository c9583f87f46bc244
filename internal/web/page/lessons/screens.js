// @ts-check
// The screens of the lessons: those of their steps, the list of all lessons, and the report of a broken one.
import { element, find } from '../base/dom.js';

/** @typedef {import('../app.js').Page} Page */
/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Screen} Screen */

/**
 * @param {Lesson | undefined} lesson
 * @returns {boolean | undefined} whether a user wrote it; undefined without a lesson
 */
export function isOwn(lesson) {
  return lesson && !/^\d+$/.test(lesson.id);
}

/**
 * @param {Lesson} lesson
 * @returns {Screen[]}
 */
export function screensOf(lesson) {
  const { intro = [], steps } = lesson;
  const introLabel = (/** @type {number} */ i) =>
    `Introduction${intro.length > 1 ? ` ${i + 1} of ${intro.length}` : ''}`;
  return [
    ...intro.map((step, i) => /** @type {Screen} */ (
      { lesson, step, kind: 'intro', id: `intro-${i + 1}`, label: introLabel(i) })),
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
export function overviewItem(lesson, onclick) {
  const { id, title, summary = '' } = lesson;
  return element('li', {}, element('button', { name: 'lesson', value: id, onclick },
    element('i', {}, isOwn(lesson) ? '★' : id), element('b', {}, title), element('small', {}, summary)));
}

/**
 * showOverview shows the list of all lessons in place of the step, or the step again.
 * @param {boolean} isShown
 * @returns {void}
 */
export function showOverview(isShown) {
  find('lessons').hidden = !isShown;
  find('all-lessons').ariaExpanded = String(isShown);
}

/**
 * showFailure keeps an error in view, so that the author of a lesson can read it while editing the file.
 * @param {Page} page
 * @param {Error & {hint?: string}} error
 * @returns {void}
 */
export function showFailure(page, { message, hint }) {
  document.documentElement.dataset.screen = 'failure';
  page.panel.append(element('div', { id: 'lesson-failure', className: 'lesson', role: 'alert' },
    element('h2', {}, 'The lesson cannot be shown'), element('p', {}, message),
    hint ? element('p', {}, `Hint: ${hint}`) : '', element('p', {}, 'Correct this, and reload the page.')));
}
