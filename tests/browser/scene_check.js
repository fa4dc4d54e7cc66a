/** Draws scenes in an empty page, and reports layout problems. test_scenes.py bundles it. */
import { withSystemRows } from '../../static/js/sandbox/projection/projection.js';
import { SCENES } from '../../static/js/sandbox/scenes/index.js';
import { setLetterWidths } from '../../static/js/sandbox/scenes/kit/text.js';
import { fitScene } from '../../static/js/sandbox/stage/fit.js';
import { measureLetters } from '../../static/js/sandbox/stage/letter_widths.js';
import { matchesReference } from '../../static/js/shared/references.js';
import { render } from '../../static/js/shared/svg.js';

globalThis.render = render;

const DESKTOP = 896; // px of width from which nothing may need scrolling
const SLACK = 1.5; // px

/** The box of a text without the space above and below its letters. */
function boxOf(element) {
  const { left, right, top, bottom, height } = element.getBoundingClientRect();
  return {
    left,
    right,
    top: top + height * 0.2,
    bottom: bottom - height * 0.2,
    text: element.textContent,
    element,
  };
}

const cross = (one, other) =>
  Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK &&
  Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK;

/** @param {SVGElement} picture */
globalThis.textProblems = (picture) => {
  const boxes = [...picture.querySelectorAll('text')].map(boxOf);
  return boxes.flatMap((box, index) => {
    const room = (
      box.element.closest('.shape')?.querySelector(':scope > .frame') ?? picture
    ).getBoundingClientRect();
    return [
      box.text.endsWith('…') && `"${box.text}" is cut off`,
      (box.left < room.left - SLACK || box.right > room.right + SLACK) && `"${box.text}" leaves its shape`,
      ...boxes.slice(index + 1).map((other) => cross(box, other) && `"${box.text}" overlaps "${other.text}"`),
    ].filter(Boolean);
  });
};

/** `sample` is from tests/support/scenes.py, with the patterns of what its caption names. */
globalThis.sceneProblems = async (sample, width, height) => {
  await Promise.all(['1em Inter', '1em "JetBrains Mono"'].map((font) => document.fonts.load(font)));
  setLetterWidths(measureLetters(document.body));
  const { draw } = await SCENES[sample.scene].load();
  const projection = withSystemRows(sample.projection, sample.tables);
  const drawing = fitScene(draw, {
    ...sample,
    projection,
    width,
    height,
    viewer: { mayAct: true, named: sample.named, introduced: sample.introduced },
  });
  const picture = document.querySelector('svg');
  picture.setAttribute('width', width);
  picture.setAttribute('height', drawing.height);
  render(picture, drawing.trees);
  const isDrawn = (pattern) => Object.keys(drawing.places).some((each) => matchesReference(pattern, each));
  return [
    ...globalThis.textProblems(picture),
    ...sample.named.filter((pattern) => !isDrawn(pattern)).map((pattern) => `${pattern} is not drawn`),
    ...(width >= DESKTOP && drawing.height > height ? [`it needs ${drawing.height} px of height`] : []),
    ...(drawing.description.length ? [] : ['there is no text form']),
  ];
};
