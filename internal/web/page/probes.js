// @ts-check

/** @type {(c: CanvasRenderingContext2D | import('./svg.js').SVGContext, view: import('./view.js').View) => void} */
export const paintProbes = () => {};

/** @type {(c: CanvasRenderingContext2D | import('./svg.js').SVGContext, view: import('./view.js').View) => void} */
export const paintOpinions = () => {};

/** @type {(recordings: import('./recording.js').Recording[], theme: string) => import('./legend.js').Entry[]} */
export const memberLegend = () => [];

/** @type {(side: import('./side.js').Side, t: number) => {figure: string, text: string} | undefined} */
export const memberHeadline = () => undefined;
