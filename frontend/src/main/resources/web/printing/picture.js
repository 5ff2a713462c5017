// @ts-check
// Draws a ticket as a picture, so that a printer needs no font for its script.

/**
 * @typedef {keyof typeof STYLES} Style
 * @typedef {object} Row
 * @property {string} text
 * @property {Style} [style]
 * @property {number} [quantity] stands before the text
 * @property {string} [right] stands at the right edge, such as a price
 * @property {number} [indent] in steps; the first is as wide as a quantity
 * @property {boolean} [hasRule] a line above it
 * @property {boolean} [isStruck] a line through it
 *
 * @typedef {{width: number, height: number, bits: Uint8Array}} Raster a bit for each dot, line by line and highest bit first; 1 is black
 */

/** Printers with 203 dots an inch have 384 or 576 on these papers. The widths of those with 180 fit both kinds. */
export const DOTS = {58: 360, 80: 512};

const STYLES = {
  title: {size: 76, weight: 800},
  banner: {size: 34, weight: 800},
  large: {size: 44, weight: 700},
  boxed: {size: 30, weight: 700},
  bold: {size: 32, weight: 700},
  normal: {size: 32, weight: 400},
  small: {size: 24, weight: 400},
};
const LINE_HEIGHT = 1.3;
const QUANTITY_DOTS = 76;
const NARROW_SCALE = 0.85;
const RIGHT_TO_LEFT = /^\P{L}*[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u;
/** Higher, and the strokes of bold Chinese run together. Lower, and thin ones break. */
const BLACK_BELOW = 140;

/** @type {(row: Row) => string} */
const textOf = ({quantity, text, right}) => [quantity !== undefined && `${quantity} ×`, text, right].filter(Boolean).join(' ');

/**
 * One canvas for each row, so that a page can end between any two.
 *
 * @param {Row[]} rows
 * @param {number} width in dots
 */
export const draw = (rows, width) => rows.map(row => drawRow(row, width));

/** @type {(row: Row, width: number) => HTMLCanvasElement} */
function drawRow(row, width) {
  const {text, style = 'normal', quantity, right, indent = 0, hasRule, isStruck} = row;
  const canvas = Object.assign(document.createElement('canvas'), {width, textContent: `${textOf(row)}\n`});
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', {willReadFrequently: true}));
  const scale = width < DOTS[80] ? NARROW_SCALE : 1;
  const size = Math.round(STYLES[style].size * scale);
  const lineHeight = Math.round(size * LINE_HEIGHT);
  /** @type {(pixels?: number, weight?: number) => string} */
  const useFont = (pixels = size, weight = STYLES[style].weight) => (pen.font = `${weight} ${pixels}px Arial, sans-serif`);
  const useRightFont = () => style === 'large' ? useFont(Math.round(STYLES.normal.size * scale), STYLES.normal.weight) : useFont();

  const column = Math.round(QUANTITY_DOTS * scale);
  const padding = style === 'banner' || style === 'boxed' ? 8 : 0;
  const start = quantity !== undefined ? column : indent && column + (indent - 1) * size;
  useRightFont();
  const end = width - padding - (right ? Math.ceil(pen.measureText(right).width) + size / 3 : 0);
  useFont();
  const lines = wrap(text, line => pen.measureText(line).width <= end - start - padding);
  const top = (hasRule ? 12 : 0) + (padding && 4);
  const height = lines.length * lineHeight + padding;
  // Setting the height resets the pen.
  canvas.height = top + height + (padding && 4);
  pen.fillStyle = '#fff';
  pen.fillRect(0, 0, width, canvas.height);
  pen.fillStyle = '#000';
  hasRule && pen.fillRect(0, 5, width, 2);
  pen.lineWidth = 4;
  padding && pen[style === 'banner' ? 'fillRect' : 'strokeRect'](start + 2, top + 2, width - start - 4, height - 4);
  const baseline = top + padding / 2 + size;

  if (right) {
    useRightFont();
    pen.textAlign = 'right';
    pen.fillText(right, width - padding, baseline);
  }
  useFont();
  if (quantity !== undefined) {
    // White on black, because a missed "2" is the commonest mistake.
    quantity > 1 && pen.fillRect(0, top + 2, column - 8, lineHeight - 4);
    pen.fillStyle = quantity > 1 ? '#fff' : '#000';
    pen.textAlign = 'center';
    pen.fillText(`${quantity}×`, (column - 8) / 2, baseline, column - 12);
  }
  pen.fillStyle = style === 'banner' ? '#fff' : '#000';
  pen.direction = RIGHT_TO_LEFT.test(text) ? 'rtl' : 'ltr';
  // A single line stays beside its quantity.
  const isAtEnd = pen.direction === 'rtl' && lines.length > 1;
  pen.textAlign = isAtEnd ? 'right' : 'left';
  lines.forEach((line, index) => pen.fillText(line, isAtEnd ? end : start + padding, baseline + index * lineHeight));
  isStruck && lines.forEach((_, index) => pen.fillRect(0, baseline + index * lineHeight - Math.round(size * 0.4), width, 4));
  return canvas;
}

/**
 * Breaks lines at spaces. Only a word that is longer than a line is broken, as Chinese and Thai sentences are.
 *
 * @type {(text: string, fits: (line: string) => boolean) => string[]}
 */
function wrap(text, fits) {
  return text.split('\n').flatMap(paragraph => {
    const lines = [''];
    for (const piece of paragraph.split(/( +)/).flatMap(word => fits(word) ? word : word.match(/\P{M}\p{M}*/gu) ?? [])) {
      const joined = lines[lines.length - 1] + piece;
      fits(joined.trimEnd()) ? (lines[lines.length - 1] = joined) : lines.push(piece);
    }
    return lines.map(line => line.trim());
  });
}

/** @type {(canvases: HTMLCanvasElement[]) => Raster} Their width must be a multiple of eight. */
export function rasterOf(canvases) {
  const {width} = canvases[0];
  const height = canvases.reduce((sum, canvas) => sum + canvas.height, 0);
  const bits = new Uint8Array(width / 8 * height);
  let dot = 0;
  for (const canvas of canvases) {
    const {data} = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d')).getImageData(0, 0, width, canvas.height);
    for (let green = 1; green < data.length; green += 4, dot++) {
      bits[dot >> 3] |= data[green] < BLACK_BELOW ? 0x80 >> (dot & 7) : 0;
    }
  }
  return {width, height, bits};
}
