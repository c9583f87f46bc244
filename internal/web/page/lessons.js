// Lessons: in each step students predict what a run will do, watch it, and compare. The server has the texts.
import { fromHTML } from './dom.js';
import { looksOf } from './settings.js';

const find = (id) => document.getElementById(id);

const markup = `
  <select id="lessons" aria-label="lesson"></select>
  <div id="lesson-text"></div>
  <h2 id="question"></h2>
  <div id="answers"></div>
  <div id="look" role="status"></div>
  <button id="step-back">back</button> <button id="step-on"></button> <small id="step"></small>`;

export async function showLesson(page) {
  page.panel.append(fromHTML(markup));
  const lessons = new Lessons(page, await page.ask('/lessons'));
  await lessons.open(page.settings.get('lesson'), page.settings.get('step'));
}

class Lessons {
  constructor(page, lessons) {
    const steps = lessons.flatMap((lesson, i) => lesson.steps.map((step, k) => (
      { ...step, lesson: i + 1, number: k + 1, count: lesson.steps.length }
    )));
    Object.assign(this, { page, steps, menu: find('lessons') });
    this.menu.append(...lessons.map(({ title }, i) => new Option(`${i + 1}. ${title}`, i + 1)));
    this.menu.addEventListener('change', () => this.open(this.menu.value));
    find('step-back').addEventListener('click', () => this.show(this.index - 1));
    find('step-on').addEventListener('click', () => {
      return this.answered ? this.show(this.index + 1) : page.player.go(page.player.end);
    });
    page.onframe = (t) => this.follow(t);
  }

  // open shows a step by its numbers, or else the first one of all.
  open(lesson, number) {
    const isWanted = (step) => step.lesson === Number(lesson) && step.number === Number(number ?? 1);
    return this.show(Math.max(0, this.steps.findIndex(isWanted)));
  }

  // show loads the runs of a step, and then shows its text.
  async show(index) {
    const { menu, steps, page } = this;
    const step = steps[index];
    document.documentElement.classList.add('predicting');
    page.player.pause();
    page.layout = '';
    page.choose(-1);
    const address = `show=lesson&lesson=${step.lesson}&step=${step.number}`;
    const settings = new URLSearchParams(`${address}&${step.settings}`);
    looksOf(page.settings).forEach(([name, value]) => settings.set(name, value));
    if (!await page.load(settings)) {
      return;
    }
    Object.assign(this, { index, step, answered: false });
    menu.value = step.lesson;
    find('step').textContent = `${step.number} of ${step.count}`;
    find('step-back').hidden = index === 0;
    find('step-on').hidden = false;
    find('step-on').textContent = 'show the answer';
    find('lesson-text').replaceChildren(...paragraphs(step.text));
    find('question').textContent = step.question;
    find('answers').replaceChildren(...step.answers.map(({ text }) => this.button(text)));
    find('look').textContent = '';
  }

  // button makes one for an answer. It starts the run.
  button(text) {
    const button = Object.assign(document.createElement('button'), { textContent: text });
    button.addEventListener('click', () => {
      [...find('answers').children].forEach((other) => other.classList.toggle('chosen', other === button));
      this.page.player.go(0);
      this.page.player.play();
      find('stage').scrollIntoView({ block: 'nearest' }); // on a phone
    });
    return button;
  }

  // follow tells the answer at the end of the run. Until then, nothing shows what is still to come.
  follow(t) {
    if (!this.step || this.answered || t < this.page.player.end) {
      return;
    }
    this.answered = true;
    document.documentElement.classList.remove('predicting');
    find('answers').children[this.step.right - 1].classList.add('right');
    find('look').replaceChildren(...paragraphs(this.step.look));
    find('step-on').textContent = 'next';
    find('step-on').hidden = this.index === this.steps.length - 1;
    find('step').scrollIntoView({ block: 'nearest' });
  }
}

function paragraphs(text) {
  const make = (line) => Object.assign(document.createElement('p'), { textContent: line });
  return text.trim().split('\n\n').map(make);
}
