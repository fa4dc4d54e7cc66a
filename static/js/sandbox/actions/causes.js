/** State of the Because panel. Loads the code that draws evidence when it is first needed. */

let drawing = /** @type {typeof import('../panels/evidence.js') | null} */ (null);
let isLoading = false;

/** The module that draws evidence and consequences, or null while it loads. @param {import('../state/page.js').Page} page */
export function evidenceModule(page) {
  if (page.asked.answer && !isLoading) load(page);
  return drawing;
}

async function load(page) {
  isLoading = true;
  const sheet = document.createElement('link');
  sheet.rel = 'stylesheet';
  sheet.href = page.root.dataset.reasonsSheet ?? '';
  const styled = new Promise((done) => {
    sheet.onload = sheet.onerror = done;
  });
  document.head.append(sheet);
  [drawing] = await Promise.all([import('../panels/evidence.js'), styled]);
  page.redraw();
}

/** Show or hide the evidence of a link. @param {import('../state/page.js').Page} page @param {number} number */
export function toggleEvidence({ asked }, number) {
  asked.opened = asked.opened === number ? 0 : number;
}

/** Show what a change caused instead of why it happened. @param {import('../state/page.js').Page} page @param {number} number */
export function showCaused(page, number) {
  const of = `change/${number}`;
  page.asked.tree = { of, answer: page.asked.tree?.of === of ? page.asked.tree.answer : null };
  page.send({ do: 'caused', of });
}

/** Switch between the causes of a thing and its consequences. @param {import('../state/page.js').Page} page */
export function toggleConsequences(page) {
  const { asked } = page,
    first = asked.answer?.links[0];
  if (asked.tree) asked.tree = null;
  else if (first && !page.isStill) showCaused(page, first.number);
}

/** Store the consequences from the server, unless another change was selected meanwhile.
 * @param {import('../state/page.js').Page} page @param {any} message */
export function receiveConsequences({ asked }, message) {
  if (asked.tree?.of === message.of) asked.tree.answer = message;
}
