/**
 * The cards of the step "Explain". The learner drags one, moves it by the arrow keys, or chooses two to
 * exchange them. The form sends the cards in the order of the page; the first places form the answer.
 */
import { closestToTarget } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { readStored, store } from '../shared/storage.js';

const DRAG_THRESHOLD = 5; // px that the pointer moves before a click becomes a drag

/** The card under the mouse button, and whether it has been dragged. */
let drag = /** @type {{card: Element, x: number, y: number, isDragged: boolean} | null} */ (null);
/**
 * The value of the chosen card, and the try. The server may replace the cards before the learner chooses the
 * second one.
 */
let choice = { value: '', tries: /** @type {string | undefined} */ ('') };

const getSection = () => /** @type {HTMLElement | null} */ (document.querySelector('[data-cards]'));
const getLists = () => [...(getSection()?.querySelectorAll('[data-places]') ?? [])];
const getCards = () => getLists().flatMap((list) => [...list.children]);
const findChosenCard = () => getSection()?.querySelector('[aria-pressed="true"]')?.closest('li') ?? null;
/** @param {Element} card */
const getValue = (card) => card.querySelector('input')?.value ?? '';
/** @param {EventTarget | null} target */
const cardAt = (target) => closestToTarget({ target }, '[data-places] > li');

/**
 * Show the cards in this order, and keep it until it is checked.
 *
 * @param {Element[]} order
 */
function arrangeCards(order) {
  const [answer, rest] = getLists();
  const neededCount = answer.children.length;
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  answer.replaceChildren(...order.slice(0, neededCount));
  rest.replaceChildren(...order.slice(neededCount));
  focused?.focus({ preventScroll: true });
  const { cards: question, tries } = getSection()?.dataset ?? {};
  if (question) store(`k8sarch-cards-${question}`, `${tries}:${order.map(getValue)}`);
  answer.dispatchEvent(new Event('cards-arranged', { bubbles: true }));
}

/** Show the order that the learner had not checked yet, and the card that was chosen. */
export function restoreCards() {
  const { cards: question, tries } = getSection()?.dataset ?? {};
  const [storedTries, order = ''] = readStored(`k8sarch-cards-${question}`)?.split(':') ?? [];
  const storedOrder = order.split(',');
  if (question && storedTries === tries && storedOrder.length === getCards().length)
    arrangeCards(
      getCards().sort(
        (one, other) => storedOrder.indexOf(getValue(one)) - storedOrder.indexOf(getValue(other)),
      ),
    );
  markChosen(
    (choice.value && choice.tries === tries && getCards().find((card) => getValue(card) === choice.value)) ||
      null,
  );
}

/**
 * Move a card to a place; those between make room.
 *
 * @param {Element} card
 * @param {number} position
 */
function moveCard(card, position) {
  const others = getCards().filter((other) => other !== card);
  if (position < 0 || position > others.length) return;
  arrangeCards([...others.slice(0, position), card, ...others.slice(position)]);
  card.scrollIntoView({ block: 'nearest' });
  const neededCount = getLists()[0].children.length;
  announce(
    position < neededCount
      ? t('Place {place} of {needed}.', { place: position + 1, needed: neededCount })
      : t('Not used.'),
  );
}

/**
 * Choose a card, or exchange it with the one that was chosen before.
 *
 * @param {Element} card
 */
function chooseCard(card) {
  const first = findChosenCard();
  if (first && first !== card) {
    const order = getCards();
    const [one, other] = [order.indexOf(first), order.indexOf(card)];
    [order[one], order[other]] = [card, first];
    arrangeCards(order);
    announce(t('The two cards are swapped.'));
  } else if (!first) announce(t('Choose a second card to swap the two.'));
  markChosen(first ? null : card);
}

/** @param {Element | null} chosen */
function markChosen(chosen) {
  choice = { value: chosen ? getValue(chosen) : '', tries: getSection()?.dataset.tries };
  for (const card of getCards())
    card.querySelector('.card')?.setAttribute('aria-pressed', String(card === chosen));
}

/**
 * For screen readers.
 *
 * @param {string} text
 */
function announce(text) {
  const status = getSection()?.querySelector('[data-cards-say]');
  if (status) status.textContent = text;
}

document.addEventListener('click', (event) => {
  const card = cardAt(closestToTarget(event, '.card'));
  if (card && !drag?.isDragged) chooseCard(card);
});
document.addEventListener('keydown', (event) => {
  const offset = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const card = /** @type {Element} */ (event.target).matches('.card') && cardAt(event.target);
  if (!offset || !card) return;
  event.preventDefault();
  moveCard(card, getCards().indexOf(card) + offset);
});

// A finger scrolls the page, so only a mouse drags.
document.addEventListener('pointerdown', ({ target, pointerType, button, clientX: x, clientY: y }) => {
  const card =
    pointerType === 'mouse' && button === 0 && closestToTarget({ target }, '.card') && cardAt(target);
  drag = card ? { card, x, y, isDragged: false } : null;
});
document.addEventListener('pointermove', ({ buttons, clientX: x, clientY: y }) => {
  if (!drag || !buttons) return;
  drag.isDragged ||= Math.hypot(x - drag.x, y - drag.y) > DRAG_THRESHOLD;
  if (!drag.isDragged) return;
  drag.card.classList.add('is-dragged');
  const cardUnderPointer = cardAt(document.elementFromPoint(x, y));
  const order = getCards();
  const [from, to] = [order.indexOf(drag.card), cardUnderPointer ? order.indexOf(cardUnderPointer) : -1];
  if (!cardUnderPointer || from === to) return;
  const { top, height } = cardUnderPointer.getBoundingClientRect();
  // Above the card under the pointer, or below it.
  const position = to + Number(y > top + height / 2) - Number(from < to);
  if (position !== from) moveCard(drag.card, position);
});
for (const eventName of ['pointerup', 'pointercancel'])
  document.addEventListener(eventName, () => {
    const endedDrag = drag;
    endedDrag?.card.classList.remove('is-dragged');
    // After the click that ends a drag; the next one may have begun.
    setTimeout(() => drag === endedDrag && (drag = null));
  });
