// Curves over time, drawn by uPlot. The table beside them has their numbers, for those who cannot see them.
/* global uPlot */

// cssColor reads a color of style.css, which has one for each theme.
export function cssColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

export class Chart {
  // lines is [{name, color}]. format writes a value beside the vertical axis; the unit is that of the time.
  constructor(box, title, { lines, format = String, range, unit = { length: 1000, name: 'ms' } }) {
    this.unit = unit;
    this.box = document.createElement('div');
    this.box.role = 'img';
    this.box.ariaLabel = `${title}: ${lines.map((line) => line.name).join(', ')}`;
    const heading = document.createElement('h2');
    heading.textContent = title;
    this.box.append(heading);
    box.append(this.box);
    const size = () => ({ width: this.box.clientWidth, height: Math.max(76, innerHeight / 9) });
    const grid = { stroke: cssColor('--line'), width: 1 };
    const letter = parseFloat(getComputedStyle(document.documentElement).fontSize) * 0.8;
    const font = `${letter}px system-ui, sans-serif`;
    const axis = { stroke: cssColor('--dim'), grid, font, ticks: { show: false } };
    const times = (_, values) => values.map((x, i) => i === 0 ? `${x} ${unit.name}` : x);
    this.plot = new uPlot({
      ...size(), padding: [0.6 * letter, 16, 0, 0],
      legend: { show: false }, cursor: { y: false, drag: { x: false } },
      scales: { x: { time: false }, y: { range } },
      axes: [
        { ...axis, size: 1.8 * letter, values: times },
        { ...axis, size: 4.5 * letter, space: 20, values: (_, values) => values.map(format) },
      ],
      series: [{}, ...lines.map(({ color }, i) => ({
        stroke: color, width: 2.5, points: { show: false }, dash: i % 2 ? [8, 4] : undefined,
        fill: lines.length === 1 ? color + '22' : undefined,
      }))],
    }, [[0], ...lines.map(() => [0])], this.box);
    this.resized = new ResizeObserver(() => this.plot.setSize(size()));
    this.resized.observe(this.box);
  }

  // set takes times in µs, and the values of each line.
  set(times, ...values) {
    this.plot.setData([times.map((t) => t / this.unit.length), ...values]);
  }

  /**
   * recolor draws the chart again in the colors of the current theme.
   * @param {{color: string}[]} lines in the order that the constructor got them
   * @returns {void}
   */
  recolor(lines) {
    const { axes, series } = this.plot;
    for (const axis of axes) {
      axis.stroke = () => cssColor('--dim');
      axis.grid.stroke = () => cssColor('--line');
    }
    lines.forEach(({ color }, i) => Object.assign(series[i + 1], {
      stroke: () => color, fill: () => lines.length === 1 ? color + '22' : null,
    }));
    this.plot.redraw(false);
  }

  remove() {
    this.resized.disconnect();
    this.plot.destroy();
    this.box.remove();
  }
}
