/**
 * When xterm.js opens a terminal, it creates <style> elements, which the content security policy forbids.
 * During that call it gets substitutes that forward their text to constructed style sheets. Its option
 * `documentOverride` is not enough: the scrollbar ignores it.
 *
 * @param {() => void} open
 */
export function withAdoptedStyles(open) {
  const create = document.createElement.bind(document);
  const value = (/** @type {string} */ tag) => (tag === 'style' ? adoptedStyle() : create(tag));
  Object.defineProperty(document, 'createElement', { value, configurable: true });
  try {
    open();
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
}

function adoptedStyle() {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets.push(sheet);
  const remove = () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet);
  };
  return Object.defineProperties(document.createElement('template'), {
    textContent: { set: (text) => sheet.replaceSync(text) },
    remove: { value: remove },
  });
}

// xterm.js colours selected text by setting the `style` attribute of a <span>. The content security policy
// forbids that, so set the `style` property instead.
HTMLSpanElement.prototype.setAttribute = function (name, value) {
  if (name === 'style') this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
};
