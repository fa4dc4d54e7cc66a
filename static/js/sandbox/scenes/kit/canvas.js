/**
 * Collects the shapes of one drawing, and records the positions of its objects and texts.
 *
 * Every shape has a key. A shape with the same key in the next drawing, even in another scene, is the same
 * element: if it has moved, it is animated to its new position. Styles are in css/scenes/shapes.css.
 */
import { matchesReference } from '../../../shared/references.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { computeBoundingBox, edgesOf, overlaps } from './boxes.js';
import { findLearnerProgram } from './roles.js';
import { pickLabel, textWidth } from './text.js';

/** @import { Attributes, Content, Tree } from '../../../shared/tag.js' */
/** @import { Box, Point } from './boxes.js' */
/** @import { Drawing, Flow, Input } from './types.js' */

/** @typedef {string | string[]} Wordings A text, or alternative texts with the longest first. */
/** @typedef {'ink' | 'soft' | 'tone' | 'wait' | 'fail' | 'ok' | 'inverse'} TextColor */
/** @typedef {Content | Parts[]} Parts The parts of a shape, in arrays of any depth. */

/**
 * @typedef {object} TextStyle
 * @property {number} [size] In px, at least 12.
 * @property {boolean} [bold]
 * @property {boolean} [mono]
 * @property {TextColor} [color]
 * @property {'start' | 'middle' | 'end'} [anchor]
 * @property {number} [width] The available width in px.
 * @property {boolean} [isDetail] Whether a pale shape has it only in its tooltip.
 */

/**
 * @typedef {object} ShapeOptions
 * @property {keyof Canvas['layers']} [layer] Cards that contain other shapes are at the back.
 * @property {string} [tone] A component, "app1" to "app8", "you", "ok", "wait", "fail" or "plain".
 * @property {string} [className]
 * @property {string} [reference] Makes it selectable. Selecting it shows its causes.
 * @property {string[]} [aliases] Other references that it represents.
 * @property {string} [act] Makes it a button with this action, such as "scene:node:pods/shop/web-x".
 * @property {string} [label] For screen readers. Required for selectable shapes and buttons.
 * @property {boolean} [pale] Whether it is outside the cast. What is marked or selected is never pale.
 * @property {string} [motion] How it appears; see shared/motion.js.
 * @property {number} [radius]
 * @property {Attributes} [attributes]
 */

const MARGIN = 20; // px around a drawing
const PHONE_BELOW = 560; // px of width
const MONO_WIDTH = 0.6; // em

/** @type {TextStyle} */
export const SOFT = { size: 12, color: 'soft' };
/** @type {TextStyle} */
export const DETAIL = { ...SOFT, isDetail: true };
/** @type {TextStyle} */
export const TONED = { size: 12, bold: true, color: 'tone' };

/** @type {(parts: Parts) => Content[]} */
export const flattenParts = (parts) => (Array.isArray(parts) ? parts.flatMap(flattenParts) : [parts]);

/** @type {(text: string, style?: TextStyle) => number} */
export const widthOf = (text, { size = 13, bold = false, mono = false } = {}) =>
  mono ? [...text].length * size * MONO_WIDTH : textWidth(text, size, bold);

/** @type {(text: string, style: TextStyle) => boolean} */
const fits = (text, style) => widthOf(text, style) <= (style.width ?? Infinity);

/**
 * The first of the alternative texts that fits into `style.width`, or else the last one, truncated.
 *
 * @param {Wordings} wordings
 * @param {TextStyle} style
 */
export function fitText(wordings, style) {
  const alternatives = [wordings].flat();
  let text = alternatives.find((wording) => fits(wording, style)) ?? alternatives[alternatives.length - 1];
  if (fits(text, style)) return text;
  while (text && !fits(`${text}…`, style)) text = text.slice(0, -1);
  return text && `${text.trimEnd()}…`;
}

/**
 * Break a text into lines of at most `style.width`.
 *
 * @param {string} text
 * @param {TextStyle} style
 */
export function wrapText(text, style) {
  // A name that is too long for a line, such as DefaultTolerationSeconds, is broken before its last part.
  const words = text
    .split(' ')
    .flatMap((word) =>
      fits(word, style) ? word : word.split(/(?<=[a-z])(?=[A-Z][^A-Z]*$)|(?<=:)(?=[^:]+$)/),
    );
  /** @type {string[]} */
  const lines = [];
  for (const word of words) {
    const extendedLine = `${lines.at(-1)} ${word}`;
    if (lines.length && fits(extendedLine, style)) lines[lines.length - 1] = extendedLine;
    else lines.push(word);
  }
  return lines;
}

/** @param {ShapeOptions} options */
const listReferences = ({ reference, aliases = [] }) => (reference ? [reference, ...aliases] : aliases);

export class Canvas {
  /** @type {Record<'ground' | 'back' | 'lines' | 'front', Tree[]>} */
  layers = { ground: [], back: [], lines: [], front: [] };
  /** @type {Drawing['places']} */
  places = {};
  /**
   * The places of things that another shape only stands for. A shape of their own takes precedence.
   *
   * @type {Drawing['places']}
   */
  fallbackPlaces = {};
  /** @type {Drawing['texts']} */
  texts = [];
  /** @type {Box[]} */
  occupied = [];
  /** @type {Box[]} */
  #foreground = [];
  /** @type {Omit<Flow, 'covers'>[]} */
  flows = [];
  /** @type {Drawing['routes']} */
  routes = {};
  /** @type {string[]} */
  description = [];
  /**
   * Where new pods come from, if the scene shows who creates them.
   *
   * @type {Point | null}
   */
  birthplace = null;
  /** Whether the shapes that are added now lie on a machine without power. */
  isDark = false;
  /** The origin of the shape that is being built. */
  #origin = [0, 0];
  /** Whether the shape that is being built is pale. */
  isPale = false;
  /**
   * The details that it leaves out.
   *
   * @type {string[]}
   */
  #omitted = [];

  /** @param {Input} input */
  constructor(input) {
    this.input = input;
    this.isPhone = input.width < PHONE_BELOW;
    /** Whether a step has chosen what to show. Who does the work of a component needs to see everything. */
    this.hasCast = Boolean(input.viewer.cast) && !findLearnerProgram(input);
    const { compactness = 0 } = input;
    /** Shapes are smaller and closer together. */
    this.isCompact = compactness >= 1;
    /** Parts of lesser importance are left out. */
    this.isMinimal = compactness >= 2;
    /** Only the subject of the scene is left. */
    this.isBare = compactness >= 3;
    const margin = this.isPhone || this.isCompact ? 10 : MARGIN;
    /** The area inside the margins. */
    this.area = { x: margin, y: 8, width: input.width - 2 * margin, height: input.height - 8 - margin / 2 };
  }

  /**
   * Add a shape. `content` returns its parts, in coordinates that start at the corner of `box`.
   *
   * @param {string} key
   * @param {Box} box
   * @param {ShapeOptions} options
   * @param {() => Parts} content
   */
  shape(key, box, options, content) {
    const { layer = 'front', reference, act, radius = 10 } = options;
    const references = listReferences(options);
    const marks = this.#computeMarks(references);
    const isButton = Boolean(reference || act);
    const { width, height } = box;
    this.#origin = [box.x, box.y];
    const isPale = this.willBePale(options);
    this.isPale = isPale;
    this.#omitted = [];
    const parts = flattenParts(content());
    if (this.#omitted.length) parts.push(tag('title', { key: 'details' }, joinLabel(...this.#omitted)));
    this.isPale = false;
    this.#origin = [0, 0];
    for (const name of references) this.places[name] ??= box;
    this.occupied.push(...(layer === 'front' ? [box] : edgesOf(box)));
    if (layer === 'front') this.#foreground.push(box);
    const attributes = {
      key,
      at: [Math.round(box.x), Math.round(box.y)],
      motion: options.motion ?? 'fade',
      class: classes(
        'shape',
        options.className,
        options.tone && `tone-${options.tone}`,
        isButton && 'thing',
        this.isDark && 'unpowered',
        isPale && 'pale',
        marks.selected && 'selected',
        marks.lit && 'lit',
        marks.named && 'named',
        marks.pick,
      ),
      ...(isButton && {
        'data-see': act ? null : reference,
        'data-aliases': options.aliases?.join(' '),
        'data-act': act,
        'data-walk': Boolean(act),
        role: 'button',
        tabindex: -1,
        'aria-label': joinLabel(options.label, pickLabel(marks.pick)),
      }),
      ...options.attributes,
    };
    const ring = { x: -4, y: -4, width: width + 8, height: height + 8, rx: radius + 4 };
    this.layers[layer].push(
      tag(
        'g',
        attributes,
        (isButton || references.length > 0) && tag('rect', { class: 'ring', ...ring }),
        parts,
      ),
    );
  }

  /** @param {ShapeOptions} options */
  willBePale(options) {
    return Boolean(options.pale) && !Object.values(this.#computeMarks(listReferences(options))).some(Boolean);
  }

  /** @param {string} reference */
  isNamed(reference) {
    return this.input.viewer.named?.some((pattern) => matchesReference(pattern, reference)) ?? false;
  }

  /**
   * Whether the step or the scene is about a thing, or the user points at it. Without a cast, that holds for
   * all things.
   *
   * @param {...string} references Those of the thing.
   */
  isInCast(...references) {
    if (!this.hasCast) return true;
    const { cast, selected, highlighted, picks } = this.input.viewer;
    const patterns = [...(cast ?? []), ...(picks?.among ?? []), selected, highlighted, this.input.focus];
    return patterns.some((pattern) => references.some((reference) => matchesReference(pattern, reference)));
  }

  /** @param {string[]} references */
  #computeMarks(references) {
    const { selected, highlighted, named = [], picks, isAsked } = this.input.viewer;
    /** @param {(string | null | undefined)[]} patterns */
    const matchesAny = (patterns) =>
      patterns.some((pattern) => references.some((reference) => matchesReference(pattern, reference)));
    let pick = '';
    if (matchesAny(picks?.right ?? [])) pick = 'right';
    else if (matchesAny([picks?.picked])) pick = 'picked';
    else if (matchesAny(picks?.among ?? [])) pick = 'pickable';
    return {
      selected: !isAsked && references.includes(selected ?? ''),
      lit: matchesAny([highlighted]),
      named: !isAsked && matchesAny(named),
      pick,
    };
  }

  /**
   * A line of text. Call it inside the `content` of a shape, to record its position. `y` is its middle.
   *
   * @param {number} x
   * @param {number} y
   * @param {Wordings} wordings
   * @param {TextStyle} [style]
   * @returns {Tree | null}
   */
  text(x, y, wordings, style = {}) {
    const { size = 13, anchor = 'start', color = 'ink' } = style;
    const text = fitText(wordings, style);
    if (!text) return null;
    if (style.isDetail && this.isPale) {
      this.#omitted.push([wordings].flat()[0]);
      return null;
    }
    const width = widthOf(text, style);
    const left = x - { start: 0, middle: width / 2, end: width }[anchor];
    this.texts.push({
      text,
      x: this.#origin[0] + left,
      y: this.#origin[1] + y - size / 2,
      width,
      height: size,
    });
    const attributes = {
      x: Math.round(x),
      y: Math.round(y + size * 0.36),
      'font-size': size,
      'text-anchor': anchor === 'start' ? null : anchor,
      class: classes(style.bold && 'bold', style.mono && 'mono', color !== 'ink' && `in-${color}`) || null,
    };
    return tag('text', attributes, text);
  }

  /**
   * One text that is broken into these lines. Call it like `text`, with the middle of the first line.
   *
   * @param {number} x
   * @param {number} y
   * @param {string[]} lines
   * @param {TextStyle} style
   */
  lines(x, y, lines, style) {
    const pitch = (style.size ?? 13) * 1.25;
    const index = this.texts.length;
    const trees = lines.flatMap((line, row) => this.text(x, y + row * pitch, line, style) ?? []);
    if (!trees.length) return null;
    const boxes = this.texts.splice(index);
    this.texts.push({ ...computeBoundingBox(boxes), text: boxes.map(({ text }) => text).join(' ') });
    const spans = trees.map(({ attributes, children }) =>
      tag('tspan', { x: attributes.x, y: attributes.y }, children),
    );
    return tag(
      'text',
      trees[0].attributes,
      spans.flatMap((span, row) => (row ? [' ', span] : [span])),
    );
  }

  /**
   * Add a line of text that belongs to no other shape. Returns its box.
   *
   * @param {string} key
   * @param {Point} point
   * @param {Wordings} wordings
   * @param {TextStyle & {tone?: string, className?: string}} [style]
   * @returns {Box}
   */
  label(key, [x, y], wordings, style = {}) {
    const box = { x, y, width: 0, height: 0 };
    const index = this.texts.length;
    const options = { tone: style.tone, className: classes('label', style.className) };
    this.shape(key, box, options, () => this.text(0, 0, wordings, style));
    return this.texts[index] ?? box;
  }

  /**
   * Let the messages between two addresses ("cp-1/etcd") travel along a path, in both directions.
   * "*" as the machine matches all machines.
   *
   * @param {string} sender
   * @param {string} receiver
   * @param {Point[]} points
   */
  route(sender, receiver, points) {
    this.routes[`${sender}>${receiver}`] = points;
    this.routes[`${receiver}>${sender}`] ??= points.toReversed();
  }

  /**
   * Add sentences to the text form of the scene.
   *
   * @param {...(string | false | null | undefined)} sentences
   */
  describe(...sentences) {
    for (const sentence of sentences) if (sentence) this.description.push(sentence);
  }

  /**
   * @param {number} bottom Where the lowest shape ends.
   * @returns {Drawing}
   */
  finish(bottom) {
    const { layers, texts, routes, description } = this;
    const flows = this.flows.map((flow) => {
      const bounds = computeBoundingBox(flow.points.map(([x, y]) => ({ x, y, width: 0, height: 0 })));
      return { ...flow, covers: this.#foreground.filter((box) => box.width > 0 && overlaps(box, bounds)) };
    });
    return {
      trees: [...layers.ground, ...layers.back, ...layers.lines, ...layers.front],
      height: Math.ceil(bottom + this.area.x / 2),
      places: { ...this.fallbackPlaces, ...this.places },
      texts,
      occupied: [...this.occupied, ...texts],
      flows,
      routes,
      description,
    };
  }
}
