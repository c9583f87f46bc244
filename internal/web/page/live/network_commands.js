// @ts-check
// Running commands of the gossip program, and showing the last one with its output.
import { element, find } from '../base/dom.js';
import { catalog } from '../catalog.js';

export class Commands {
  #count = 0; // of the commands that were begun

  /**
   * @param {import('../app.js').Page} page
   * @param {string[]} flags that a command line needs to address the network
   */
  constructor(page, flags) {
    this.page = page;
    this.flags = flags;
  }

  /**
   * run runs a command, or shows why it failed. Its effect is shown when the server reports it.
   * @param {(string | number)[]} words the command and its flags
   * @param {(string | number)[]} [operands] which are never taken as flags
   * @param {AbortSignal} [signal] interrupts the command
   * @returns {Promise<void>}
   */
  async run(words, operands = [], signal = undefined) {
    const separator = operands.some((word) => String(word).startsWith('-')) ? ['--'] : [];
    const all = [...words, ...separator, ...operands].map(String);
    this.page.player.pause();
    this.show(all, 'Running…');
    const count = this.#count;
    const output = await this.page.ask('/do', all, signal).then(shorten, (error) => {
      if (signal?.aborted) {
        return 'Interrupted';
      }
      this.page.fail(error);
      return `Failed: ${error.message}`;
    });
    if (count === this.#count) {
      find('said').textContent = output;
    }
  }

  /**
   * show presents a command as the last action.
   * @param {string[]} words
   * @param {string} output
   * @returns {void}
   */
  show(words, output) {
    this.#count++;
    // The quoted words are the texts of users, which may be written from right to left.
    const parts = this.line(words).split(/('[^']*')/);
    find('last-command').replaceChildren(...parts.map((part) => element('bdi', {}, part)));
    find('said').textContent = output;
  }

  /**
   * @param {string[]} words
   * @returns {string} the command line for a POSIX shell
   */
  line(words) {
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    return [catalog.program, ...words.toSpliced(end, 0, ...this.flags).map(quote)].join(' ');
  }
}

/**
 * @param {string} word
 * @returns {string}
 */
function quote(word) {
  return /^[\w%+,./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/**
 * shorten leaves out faults, which are listed while they are in force, seeds, and most lines about a load.
 * @param {string} output
 * @returns {string}
 */
function shorten(output) {
  const load = output.match(/^(delivered|latency) .*/gm);
  const known = /^(Injected ".*|Cleared ".*|seed: .*)$/gm;
  return (load?.join('\n').replace(/ +/g, ' ') ?? output.replace(known, '')).trim();
}
