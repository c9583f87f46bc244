// A canvas context that makes SVG. It has those calls that the picture uses.

const round = (number) => Math.round(number * 10) / 10;

export class SVGContext {
  globalAlpha = 1;
  font = '';
  textAlign = 'center'; // the only alignment that it has
  fillStyle = '';
  dashes = [];
  elements = [];

  constructor(width, height) {
    this.width = width;
    this.height = height;
  }

  beginPath = () => this.path = '';
  moveTo = (x, y) => this.path += `M${round(x)} ${round(y)}`;
  lineTo = (x, y) => this.path += `L${round(x)} ${round(y)}`;
  setLineDash = (dashes) => this.dashes = dashes;
  fill = () => this.#add('path', { d: this.path, fill: this.fillStyle });
  stroke = () => this.#add('path', { d: this.path, fill: 'none', stroke: this.strokeStyle,
    'stroke-width': this.lineWidth, 'stroke-dasharray': this.dashes });
  fillText = (text, x, y) => this.#add('text', { x: round(x), y: round(y), fill: this.fillStyle,
    style: `font: ${this.font}; text-anchor: middle` }, text);

  rect(x, y, width, height) {
    this.path += `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${round(-width)}Z`;
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   * @param {number} radius of the corners
   * @returns {void}
   */
  roundRect(x, y, width, height, radius) {
    const [left, top, right, bottom] = [x + radius, y + radius, x + width - radius, y + height - radius];
    this.moveTo(left, y);
    [[right, top], [right, bottom], [left, bottom], [left, top]].forEach(([centerX, centerY], corner) => {
      const start = (corner - 1) * Math.PI / 2;
      this.lineTo(centerX + radius * Math.cos(start), centerY + radius * Math.sin(start));
      this.arc(centerX, centerY, radius, start, start + Math.PI / 2);
    });
  }

  // SVG cannot draw a whole circle at once, so each arc has two halves.
  arc(x, y, radius, start, end) {
    for (const angle of [(start + end) / 2, end]) {
      const [right, down] = [radius * Math.cos(angle), radius * Math.sin(angle)];
      this.path += `A${round(radius)} ${round(radius)} 0 0 1 ${round(x + right)} ${round(y + down)}`;
    }
  }

  #add(name, attributes, text = '') {
    const element = document.createElement(name);
    const all = Object.entries({ ...attributes, opacity: this.globalAlpha });
    all.forEach((attribute) => element.setAttribute(...attribute));
    element.textContent = text;
    this.elements.push(element.outerHTML.replaceAll('&nbsp;', '&#160;')); // XML lacks that entity
  }

  toString() {
    const size = `width="${this.width}" height="${this.height}"`;
    return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>\n${this.elements.join('\n')}\n</svg>\n`;
  }
}
