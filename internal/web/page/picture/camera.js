// @ts-check
// Zoom by the wheel, by pinching or by keys, move by dragging, a double click resets, and a click chooses.

/** @typedef {{x: number, y: number}} Point in pixels from the upper left corner of the canvas */

const maxZoom = 40;
const keyZoom = { '+': 1.5, '=': 1.5, '-': 1 / 1.5 };

export class Camera {
  zoom = 1;
  x = 0; // how far the picture was moved, in pixels
  y = 0;
  middle = { x: 0, y: 0 }; // of the picture before it was moved
  /** @type {Map<number, Point>} the pointers that are down, and where each last moved the picture */
  #pointers = new Map();
  #drags = false;

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {object} view
   * @param {() => void} view.moved is called when the picture must be drawn anew
   * @param {(x: number, y: number) => void} view.clicked
   * @param {() => Point} view.focus returns the point that keys zoom toward
   */
  constructor(canvas, { moved, clicked, focus }) {
    this.moved = moved;
    canvas.onpointerdown = ({ pointerId, offsetX, offsetY }) => {
      canvas.setPointerCapture(pointerId);
      this.#pointers.set(pointerId, { x: offsetX, y: offsetY });
      this.#drags = this.#pointers.size > 1;
    };
    canvas.onpointermove = (event) => this.#follow(event);
    canvas.onpointerup = canvas.onpointercancel = ({ pointerId }) => this.#pointers.delete(pointerId);
    canvas.onclick = ({ offsetX, offsetY }) => {
      canvas.blur(); // or the next key would show a focus ring around the picture
      if (!this.#drags) {
        clicked(offsetX, offsetY);
      }
    };
    canvas.ondblclick = () => this.#reset();
    canvas.onwheel = (event) => {
      event.preventDefault();
      this.#zoomAt({ x: event.offsetX, y: event.offsetY }, Math.exp(-event.deltaY / 400));
    };
    canvas.onkeydown = ({ key, ctrlKey, metaKey }) => {
      if (key in keyZoom && !ctrlKey && !metaKey) {
        this.#zoomAt(focus(), keyZoom[key]);
      } else if (key === '0') {
        this.#reset();
      }
    };
    // Otherwise two fingers that move vertically would scroll the page, as one does.
    canvas.addEventListener('touchmove', (event) => {
      if (event.targetTouches.length > 1 && event.cancelable) {
        event.preventDefault();
      }
    }, { passive: false });
  }

  /**
   * follow moves the picture with one pointer, and zooms it with two.
   * @param {PointerEvent} event
   * @returns {void}
   */
  #follow({ pointerId, pointerType, buttons, offsetX, offsetY }) {
    const [last, now] = [this.#pointers.get(pointerId), { x: offsetX, y: offsetY }];
    if (!last || !buttons) {
      return;
    }
    this.#drags ||= distance(last, now) > 4;
    if (!this.#drags) {
      return;
    }
    this.#pointers.set(pointerId, now);
    const other = [...this.#pointers.values()].find((point) => point !== now);
    if (other) {
      const factor = distance(now, other) / distance(last, other) || 1;
      if (this.zoom * factor > 1) {
        this.#zoomAt(other, factor);
      } else {
        this.#reset();
      }
    } else if (pointerType !== 'touch' || this.zoom > 1) { // else the finger scrolls the page
      this.x += now.x - last.x;
      this.y += now.y - last.y;
      this.moved();
    }
  }

  /**
   * @param {Point} point what is there stays there
   * @param {number} factor
   * @returns {void}
   */
  #zoomAt(point, factor) {
    const zoom = Math.min(maxZoom, Math.max(0.5, this.zoom * factor));
    const [right, down] = [point.x - this.middle.x, point.y - this.middle.y];
    this.x = right - (right - this.x) * zoom / this.zoom;
    this.y = down - (down - this.y) * zoom / this.zoom;
    this.zoom = zoom;
    this.moved();
  }

  /** @returns {void} */
  #reset() {
    Object.assign(this, { x: 0, y: 0, zoom: 1 });
    this.moved();
  }
}

/**
 * @param {Point} a
 * @param {Point} b
 * @returns {number}
 */
function distance(a, b) {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
