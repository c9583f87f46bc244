// @ts-check
// The question of a step of a lesson: its answers, and the feedback on the one that was chosen.
import { element, find } from '../base/dom.js';
import { inline, paragraphs } from './text.js';

/** @typedef {import('./lessons.js').Step} Step */

export class Quiz {
  chosen = -1; // the index of the answer that was predicted
  revealed = false;

  /**
   * @param {Step} step with a question
   * @param {() => void} onpredict called when an answer is chosen before the right one is revealed
   */
  constructor(step, onpredict) {
    this.step = step;
    this.buttons = step.answers.map(({ text }, i) => element('button', {
      ariaPressed: 'false',
      onclick: () => {
        if (this.revealed) {
          this.#explain(i);
          return;
        }
        this.chosen = i;
        this.buttons.forEach((button, k) => button.ariaPressed = String(k === i));
        find('quiz-hint').textContent = 'Watch the run. At its end, you see whether you were right.';
        onpredict();
      },
    }, element('i', { ariaHidden: 'true' }), element('span', {}, ...inline(text, true)), element('small')));
    find('question').replaceChildren(...inline(step.question));
    find('quiz-hint').textContent = 'Choose an answer, and the run will show whether it is correct.';
    find('answers').replaceChildren(...this.buttons);
  }

  /** @returns {boolean} */
  get isCorrect() {
    return this.chosen === this.step.right - 1;
  }

  /**
   * reveal marks the right answer and the chosen one, and explains them.
   * @returns {void}
   */
  reveal() {
    this.revealed = true;
    find('quiz-hint').textContent = '';
    this.buttons.forEach((button) => button.ariaPressed = null);
    this.#explain(this.chosen);
  }

  /**
   * @param {number} index of the answer to explain beside the right one, or -1
   * @returns {void}
   */
  #explain(index) {
    const { answers, right, look = '' } = this.step;
    const isWrong = index >= 0 && index !== right - 1;
    this.buttons.forEach((button, i) => {
      const mark = i === right - 1 ? 'right' : 'wrong';
      const isMarked = i === right - 1 || i === index || i === this.chosen;
      button.className = isMarked ? mark : '';
      const verdict = mark === 'right' ? 'Correct' : 'Wrong';
      const label = i === this.chosen ? `Your answer: ${verdict.toLowerCase()}` : verdict;
      button.querySelector('small').textContent = isMarked ? label : '';
    });
    const rightTitle = this.isCorrect && !isWrong ? 'Your prediction was correct'
      : `Correct answer: ${answers[right - 1].text}`;
    find('look').replaceChildren(
      isWrong ? explanation('wrong', `Wrong: ${answers[index].text}`, answers[index].why) : '',
      explanation('right', rightTitle, [answers[right - 1].why ?? '', look].join('\n\n')),
    );
  }
}

/**
 * @param {'right' | 'wrong'} mark
 * @param {string} title
 * @param {string} [text]
 * @returns {HTMLElement}
 */
export function explanation(mark, title, text) {
  return element('div', { className: mark }, element('h3', {}, ...inline(title, true)), ...paragraphs(text));
}

/**
 * @param {Step} step
 * @param {import('../stage/side.js').Side[]} sides
 * @returns {number | undefined} the moment to show with its answer, in µs; none if the end of the run will do
 */
export function momentOfAnswer(step, sides) {
  const recordings = sides.map(({ recording }) => recording);
  if (step.look_at !== undefined) {
    const unit = recordings[0].round || 1e6;
    return Math.round(step.look_at * unit);
  }

  // A false accusation is taken back before the end, whose picture would hide it.
  const detecting = recordings.filter(({ showsDetection }) => showsDetection);
  const mistakes = detecting.flatMap(({ detection }) => detection.worstMistake() ?? []);
  return mistakes[0];
}
