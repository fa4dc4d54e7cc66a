/** Renders the scene as the picture that other sites show with a link to a moment. Loaded when first needed. */

// k8sarch/sandbox/web/preview_picture.py checks these.
const WIDTH = 960,
  HEIGHT = 504,
  LETTERS_MAX = 60_000;
const QUALITIES = [0.85, 0.7, 0.55, 0.4, 0.25];
const STYLES = `display visibility opacity color fill fill-opacity stroke stroke-opacity stroke-width
  stroke-dasharray stroke-linecap stroke-linejoin paint-order font-family font-size font-weight text-anchor
  text-decoration dominant-baseline`.split(/\s+/);

/**
 * A JPEG file of the scene in Base64, or null if the browser cannot make one.
 *
 * @param {Element} svg
 * @returns {Promise<string | null>}
 */
export async function previewOf(svg) {
  try {
    const copy = selfContained(svg);
    const background = getComputedStyle(document.body).backgroundColor;
    const text = new XMLSerializer().serializeToString(copy);
    const fonts = await fontFaces();
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(text.replace('>', `><style>${fonts}</style>`))}`;
    await image.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH, height: HEIGHT });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.fillStyle = background;
    context.fillRect(0, 0, WIDTH, HEIGHT);
    context.drawImage(image, 0, 0);
    for (const quality of QUALITIES) {
      const file = canvas.toDataURL('image/jpeg', quality).split(',')[1];
      if (file.length <= LETTERS_MAX) return file;
    }
  } catch {
    // The link works without a picture.
  }
  return null;
}

/**
 * A copy that has its styles as attributes. An image cannot use the stylesheets of the page.
 *
 * @param {Element} svg
 */
function selfContained(svg) {
  const copy = /** @type {Element} */ (svg.cloneNode(true));
  const copies = copy.querySelectorAll('*');
  svg.querySelectorAll('*').forEach((element, index) => {
    const style = getComputedStyle(element);
    copies[index].removeAttribute('style');
    for (const name of STYLES) copies[index].setAttribute(name, style.getPropertyValue(name));
    if (style.transform !== 'none') copies[index].setAttribute('transform', style.transform);
  });
  copy.removeAttribute('aria-label');
  copy.setAttribute('width', String(WIDTH));
  copy.setAttribute('height', String(HEIGHT));
  return copy;
}

/** The page's @font-face rules, with their files as data URLs. An image cannot load files. */
async function fontFaces() {
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const faces = rules.map(async ({ cssText, parentStyleSheet }) => {
    const path = /url\("(.+?)"\)/.exec(cssText)?.[1] ?? '';
    const response = await fetch(new URL(path, parentStyleSheet?.href ?? location.href));
    const bytes = new Uint8Array(await response.arrayBuffer());
    const file = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    return cssText.replace(path, `data:font/woff2;base64,${file}`);
  });
  return (await Promise.all(faces)).join('');
}
