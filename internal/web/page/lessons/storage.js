// @ts-check
// What outlasts the page: the predictions of a student, and a whole lesson in a saved page.
import { ask, requestKey } from '../base/backend.js';
import { looksOf, runsOf, withDefaults } from '../experiment/settings.js';
import { mapOf } from '../stage/side.js';
import { flagsWith } from './task.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Step} Step */

const storageKey = 'gossip predictions';

/** @type {Record<string, boolean>} whether the first prediction of this tab was right, by keyOf */
const predictions = {};
try {
  Object.assign(predictions, JSON.parse(sessionStorage.getItem(storageKey)));
} catch {
  // The browser may refuse its storage. Then they last until the page is loaded again.
}

/** @type {(lesson: Lesson, step: Step) => string} */
const keyOf = ({ id }, { question, settings }) => JSON.stringify([id, question, settings]);
/** @type {(lesson: Lesson) => Step[]} */
const stepsOf = ({ intro = [], steps }) => [...intro, ...steps];

/**
 * notePrediction keeps only the first one of a step.
 * @param {Lesson} lesson
 * @param {Step} step
 * @param {boolean} isCorrect
 * @returns {void}
 */
export function notePrediction(lesson, step, isCorrect) {
  predictions[keyOf(lesson, step)] ??= isCorrect;
  try {
    sessionStorage.setItem(storageKey, JSON.stringify(predictions));
  } catch {
    // As above.
  }
}

/**
 * @param {Lesson} lesson
 * @returns {boolean[]} for each step with a prediction, whether that was right
 */
export function predictionsOf(lesson) {
  return stepsOf(lesson).flatMap((step) => predictions[keyOf(lesson, step)] ?? []);
}

/**
 * @param {import('../app.js').Page} page
 * @param {import('./lessons.js').Screen} screen at which the saved page opens
 * @returns {Promise<import('../base/backend.js').Saved>} the lesson with the runs of all its steps
 */
export async function lessonToSave(page, { lesson, id }) {
  /** @type {Record<string, unknown>} */
  const replies = { [requestKey('/lessons')]: [lesson] };
  for (const { flags } of stepsOf(lesson).flatMap((step) => runsOf(withDefaults(step.settings)))) {
    await mapOf(replies[requestKey('/run', flags)] ??= await ask('/run', flags));
  }
  for (const step of stepsOf(lesson).filter(({ click }) => click)) {
    const flags = flagsWith(step, step.solution);
    await mapOf(replies[requestKey('/run', flags)] ??= await ask('/run', flags));
    replies[requestKey('/measure', flags)] = await ask('/measure', flags);
  }

  const settings = [['show', 'lesson'], ['lesson', lesson.id], ['step', id], ...looksOf(page.settings)];
  return { settings: String(new URLSearchParams(settings)), replies };
}
