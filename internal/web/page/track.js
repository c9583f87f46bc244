// The histogram of arrivals below the slider for the time: one sees where something happens.

export function drawArrivals(picture, sides, { start, end }) {
  const fraction = (at) => (at - start) / (end - start);
  const arrivals = sides.map((side) => side.recording.deliveries.at);
  const count = Math.round(Math.min(150, Math.max(30, ...arrivals.map((times) => times.length / 2.5))));
  const lines = arrivals.map((times, side) => {
    const bars = new Array(count).fill(0);
    times.forEach((at) => bars[Math.min(count - 1, Math.floor(fraction(at) * count))]++);
    const highest = Math.max(1, ...bars);
    const x = (side + 0.5) / sides.length;
    return bars.map((arrived, i) => `M${i + x} 1v${-0.8 * Math.sqrt(arrived / highest)}`);
  });
  const faults = new Set(sides.flatMap(({ recording: { outages, judged } }) =>
    [...outages, ...judged?.faults ?? []].map((fault) => fault.from)));
  const marks = [...faults].filter((at) => at >= start).map((at) => `M${fraction(at) * count} 0v1`);
  picture.setAttribute('viewBox', `0 0 ${count} 1`);
  picture.setAttribute('stroke-width', 0.9 / sides.length);
  [...picture.children].forEach((path, i) => {
    path.setAttribute('d', [lines[0], lines[1] ?? [], marks][i].join(''));
  });
}
