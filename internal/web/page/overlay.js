// @ts-check

/** @type {(c: CanvasRenderingContext2D | import('./svg.js').SVGContext, view: import('./view.js').View) => void} */
export const paintOverlay = () => {};

/** @type {(recording: import('./recording.js').Recording, t: number) => number} */
export const overlayVersion = () => 0;

/** @type {(recordings: import('./recording.js').Recording[], theme: string) => import('./legend.js').Entry[]} */
export const packetLegend = () => [];

/** @type {(side: import('./side.js').Side, node: number) => string} */
export const describeLinks = () => '';
