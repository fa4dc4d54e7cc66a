/** Handles what the user does: sends a command to the server or opens something on the page. It never changes the projection. */
import { t } from '../i18n.js';
import { isQuiet } from '../stage/motion.js';
import { rowByReference, rowOf } from '../state/projection.js';
import { mayTravel } from '../state/page.js';
import { instantAt } from '../state/playhead.js';
import { matchesReference } from '../stage/scene.js';
import { render } from '../stage/svg.js';
import { PRINTED_MAX } from '../connection/receive.js';
import * as faultmenu from '../panels/faultmenu.js';
import { isPlace, leaveDepth, moveWindow, openDepth, toggleKind, toggleLine } from '../components/depth.js';
import { areBothShown, compare, showOnly } from '../compare/comparison.js';
import { showCaused, toggleEvidence, toggleConsequences } from './causes.js';
import { recentEvents } from '../panels/narration.js';
import { SPEEDS } from '../panels/transport.js';
import { keep, kept } from '../state/storage.js';
import { endOf, instantForKey } from './scrub.js';
import { pointNow, pointsOf } from '../stage/turning_point.js';

const AGAIN_FROM = 1.5e6; // microseconds before a turning point from which it is seen again
const MANIFEST = 'k8sarch-manifest'; // where the browser keeps what is in the editor
const SURE_SHOWN = 4000; // milliseconds for which "Start over" waits for its second click
const TAKES_PODS = /\bpods?\b|^(kubectl\s+)?(attach|debug|exec|logs|port-forward)\s/; // lines in which the nickname of a pod can stand

/** @param {import('../state/page.js').Page} page @param {{toast: (message: string) => void, say: (words: string) => void, geometry: () => any}} show
 *  @returns {import('./gestures.js').Doing & {ask: (reference: string, unasked?: boolean) => void}} */
export function createActions(page, show) {
  /** @returns {boolean} whether the server has received it */
  const send = (action) => {
    const isSent = !page.place && page.send(action);
    if (!isSent) show.toast(unsentText(page));
    return isSent;
  };

  /** Handlers by the first word of data-act. The other words are the arguments. */
  const acts = {
    switch: (verb, process, controller) => {
      const fault = controller
        ? { fault: 'switch_off_controller', controller }
        : { fault: 'switch_off', process };
      send({ do: verb === 'off' ? 'inject' : 'heal', ...fault });
      menu(null);
      page.acted = true;
      goOn();
    },
    inject: (fault, machine, process) => applyFault('inject', fault, machine, process),
    heal: (fault, machine, process) => applyFault('heal', fault, machine, process),
    speed: (speed) => send({ do: 'pace', speed: Number(speed) }),
    next: () => approach(),
    again: () => {
      send({ do: 'go', at: Math.max(page.projection.at - AGAIN_FROM, 0) });
      approach(true);
    },
    previous: () => {
      const now = pointNow(page)?.at ?? page.projection.at;
      const points = pointsOf(page.projection).filter(({ at }) => at < now);
      if (points.length) send({ do: 'go', at: points[points.length - 1].at });
      else send({ do: 'step', what: 'event', back: true });
    },
    seconds: (seconds) => {
      page.approachSeconds = Number(seconds);
      if (page.approaching) approach();
    },
    details: () => {
      page.detailed = !page.detailed;
    },
    'hide-point': () => {
      page.hiddenPoint = page.part('turning').dataset.point ?? '';
    },
    story: () => {
      page.isEndSeen = true;
      page.root.dispatchEvent(new CustomEvent('sandbox:story', { bubbles: true }));
    },
    terminal: (/** @type {'unfocused'=} */ how) => {
      if (page.variant === 'lesson') page.detailed = true; // elsewhere the panels are always open
      page.manifest = null;
      openTerminal();
      if (how !== 'unfocused') focusTerminal();
    },
    manifest: () =>
      loadManifestHelp().then(({ example }) => edit(page.manifest?.text ?? kept(MANIFEST) ?? example)),
    add: () => {
      const counts = {};
      for (const { role, zone } of Object.values(page.projection.tables.machines ?? {}))
        if (role === 'worker') counts[zone] = (counts[zone] ?? 0) + 1;
      send({
        do: 'add_worker',
        zone: Object.keys(counts).sort((one, other) => counts[one] - counts[other])[0] ?? 'a',
      });
    },
    break: () => {
      page.picks = {
        among: Object.keys(page.projection.tables.machines ?? {}).map((name) => `machines/${name}`),
        picked: null,
      };
      show.toast(t('Click a machine, and choose what happens to it. Going back in time undoes it.'));
    },
    history: () => {
      acts.axis('whole');
      /** @type {HTMLElement | null} */ (page.root.querySelector('[data-scrub]'))?.focus();
      show.toast(
        t('Drag along the timeline, or use the arrow keys. What you do in the past starts another branch.'),
      );
    },
    idea: (name) => {
      const leader = Object.values(page.projection.tables.components ?? {}).find(
        ({ program, leads }) => program === 'etcd' && leads,
      );
      if (name === 'scale') run('kubectl scale deployment web --replicas=5 -n shop');
      else applyFault('inject', 'power_off', name === 'leader' ? (leader?.machine ?? 'cp-1') : 'worker-2');
      approach();
    },
    step: (what, way) =>
      what === 'cause' ? stepToCause(way === 'back') : send({ do: 'step', what, back: way === 'back' }),
    go: (at) => send({ do: 'go', at: Number(at) }),
    live: () => send({ do: 'live' }),
    until: (what) => send({ do: 'run_until', what }),
    axis: (which) => {
      page.whole = which === 'whole';
      page.span = null;
    },
    'drop-branch': (letter) => send({ do: 'drop_branch', branch: letter }),
    branch: (letter) => send({ do: 'branch', branch: letter }),
    compare: (letter) => compare(page, send, show.toast, letter),
    'side-by-side': () => {
      page.isSideBySide = true;
    },
    only: (letter) => showOnly(page, send, letter),
    play: () => send({ do: 'play' }),
    pause: () => send({ do: 'pause' }),
    'start-over': () => {
      page.sureUntil = performance.now() + SURE_SHOWN;
    },
    'start-over-yes': () => {
      page.sureUntil = 0;
      send({ do: 'start_over' });
    },
    'add-worker': (zone) => send({ do: 'add_worker', zone }),
    'remove-worker': (machine) => {
      menu(null);
      send({ do: 'remove_worker', machine });
    },
    why: (...words) => {
      see(words.join(':'), null, true);
      if (page.variant === 'lesson' && !page.isPhone()) page.tab = ''; // an open tab takes the place of the causes
    },
    back,
    evidence: (number) => {
      toggleEvidence(page, Number(number));
      requestAnimationFrame(() =>
        requestAnimationFrame(() =>
          page.root.querySelector('[data-behind]')?.closest('li')?.scrollIntoView({ block: 'start' }),
        ),
      );
    },
    caused: (number) => showCaused(page, Number(number)),
    chain: () => toggleConsequences(page),
    'because-turn': () => {
      const thing = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
      if (!thing || thing === page.asked.of) return toggleConsequences(page);
      page.asked.turns = true; // when it is known which change to show
      return see(thing);
    },
    tab,
    moment: () => send({ do: 'moment', of: page.selected }),
    keys: () => import('../panels/keys.js').then((keys) => keys.toggle()),
    recent: () => key('recent'),
    graph: (...words) =>
      import('../panels/graph.js').then((graph) =>
        graph.open(page.full || location.pathname, words.join(':'), (reference) => see(reference)),
      ),
    depth,
    'depth-line': (address) => toggleLine(page, address),
    'depth-kind': (kind) => toggleKind(page, kind),
    'depth-window': (last) => moveWindow(page, Number(last)),
    'unfold-timers': () => {
      page.unfolded = !page.unfolded;
      page.routineTimers = { rows: null, asked: 0 };
    },
    'read-before': (number) =>
      Object.assign(page.reading, { before: Number(number), answer: null, asked: 0 }),
    'copy-yaml': () =>
      navigator.clipboard?.writeText(page.reading.answer?.view.text ?? '').then(
        () => show.say(t('Copied.')),
        () => show.toast(t('This browser does not let the page copy. Select the text and copy it.')),
      ),
    stop: (id) => send({ do: 'interrupt', line: page.printed.find((each) => each.id === id)?.line }),
    field: (...words) => loadManifestHelp().then((help) => help.write(words.join(':'))),
    prompt: (verb, ...words) => commandLine?.[verb](words.join(':')),
    'timer-end': (due) => send({ do: 'run_until', what: 'instant', at: Number(due) }),
    'close-toast': () => {
      page.toastUntil = 0;
    },
  };

  /** Open the terminal; on a phone, in the large sheet. */
  function openTerminal() {
    page.tab = 'kubectl';
    if (!page.isPhone()) return;
    page.root.dataset.sheet = 'kubectl';
    page.root.classList.add('raised');
  }

  /** Run to the next turning point. With reduced motion, time jumps there. @param {boolean} [isSlower] */
  function approach(isSlower = false) {
    send({ do: 'approach', seconds: isQuiet() && !isSlower ? 0 : page.approachSeconds, slower: isSlower });
  }

  /** Where a story is told, the clock goes to the next turning point after each act. @param {string} [id] of the line in the terminal */
  function goOn(id) {
    if (page.variant === 'full' || !mayTravel(page)) return;
    const asked = page.printed.find((each) => each.id === id);
    if (asked) asked.before = page.head.paused ? 'pause' : 'play'; // a line that fails changes nothing, and the clock continues as before
    approach();
  }

  function act(words, origin) {
    const [verb, ...rest] = words.split(':');
    if (!verb.startsWith('start-over')) origin?.closest('[data-more]')?.removeAttribute('open');
    if (verb === 'menu') menu(rest[0], origin);
    else acts[verb]?.(...rest);
    page.redraw();
  }

  function applyFault(verb, fault, machine, process) {
    const isSent = send({ do: verb, fault, machine, ...(process ? { process } : {}) });
    menu(null);
    if (!isSent) return;
    if (page.variant === 'full') Object.assign(page, { picks: null, toastUntil: 0 }); // "Break something" is done
    if (document.activeElement?.closest('[data-invitation]'))
      // the button is about to disappear
      focus(page.root.querySelector(`[data-see="machines/${machine}"]`));
    page.acted = true;
    see(process ? `components/${machine}/${process}` : `machines/${machine}`);
    goOn();
  }

  /** Select a thing and ask for its causes. @param {string} reference @param {Element | null} origin */
  function see(reference, origin = null, isDeeper = false) {
    if (reference.startsWith('tiles/')) return openTile(reference.slice('tiles/'.length));
    const told = new CustomEvent('sandbox:see', {
      detail: { of: reference },
      bubbles: true,
      cancelable: true,
    });
    if (origin && !page.root.dispatchEvent(told)) return; // a lesson uses it as a pick
    const letter = origin?.closest('[data-branch]')?.getAttribute('data-branch'); // in a comparison, show that branch alone
    if (letter) showOnly(page, send, letter);
    if (!/^(change|waiting|request|field|missing|leader)\b/.test(reference)) page.selected = reference;
    if (!isDeeper) page.asked.trail = [];
    else if (page.asked.of && page.asked.of !== reference) page.asked.trail.push(page.asked.of);
    ask(reference);
    if (!origin || letter) return;
    menu(reference.startsWith('machines/') ? reference.slice('machines/'.length) : null, origin);
    if (page.variant === 'lesson' && !reference.startsWith('machines/'))
      Object.assign(page, { detailed: true, tab: '' }); // shows the causes
    if (page.variant === 'full' && page.tab === 'kubectl') page.tab = ''; // the causes stand in the same place
    page.root.dataset.sheet = 'because';
  }

  /** Expand or collapse a tile of many pods. */
  function openTile(name) {
    page.openTile = page.openTile === name ? null : name;
    page.redraw();
  }

  /** Open a depth and select what it shows. @param {string} level @param {...string} words */
  function depth(level, ...words) {
    if (page.isStill) return; // a moment keeps the projection and the causes, not what is inside components
    if (page.returning) return void page.returning.then(() => depth(level, ...words));
    menu(null);
    openDepth(page, level, words.join(':'));
    const { of } = page.depth;
    const about = of.startsWith('links/') ? `machines/${of.slice('links/'.length).split('|')[0]}` : of;
    if (isPlace(of) && page.asked.of !== about) see(about);
  }

  /** Ask for the causes of a thing. `unasked` is true when the page refreshes the panel by itself. */
  function ask(reference, unasked = false) {
    if (reference !== page.asked.of) Object.assign(page.asked, { answer: null, opened: 0 });
    page.asked.tree = null;
    Object.assign(page.asked, {
      of: reference,
      at: performance.now(),
      change: rowByReference(page.projection, reference)?.change ?? 0,
    });
    page.send({ do: 'why', of: reference, unasked });
    page.redraw();
  }

  function back() {
    const reference = page.asked.trail.pop();
    if (reference) ask(reference);
  }

  /** Open the fault menu of a machine and focus it, or close it and restore the focus. */
  function menu(machine, origin = null) {
    const before = page.menu,
      box = page.part('menu');
    page.menu =
      machine && page.mayAct && page.hasProjection && rowOf(page.projection, 'machines', machine)
        ? machine
        : null;
    page.redraw();
    if (page.menu) {
      if (before !== page.menu)
        page.menuOrigin =
          origin?.closest('[data-see]') ?? page.root.querySelector(`[data-see="machines/${page.menu}"]`);
      render(box, faultmenu.trees(page.projection, page.faults, page.menu, page.variant === 'full'));
      box.hidden = false;
      placeMenu(box, show.geometry().machines[page.menu], page.part('scroller'));
      focus(box.querySelector('[role="menuitem"]'));
    } else if (before) {
      const hadFocus = box.contains(document.activeElement);
      box.hidden = true;
      if (hadFocus)
        focus(
          page.menuOrigin?.isConnected
            ? page.menuOrigin
            : page.root.querySelector('[data-see][tabindex="0"]'),
        );
    }
  }

  /** Open a tab of the drawer. On a phone, tabs belong to the sheet, and a second tap enlarges it. */
  function tab(name) {
    page.redraw();
    if (page.isPhone()) {
      if (page.root.dataset.sheet === name) page.root.classList.toggle('raised');
      page.root.dataset.sheet = name;
      if (name === 'kubectl') requestAnimationFrame(showPrompt);
      return;
    }
    page.tab = page.tab === name ? '' : name;
    if (page.tab === 'kubectl') focusTerminal();
  }

  /** Focus the command line, or the editor, as soon as it is drawn. */
  function focusTerminal(field = '[data-kubectl] textarea', frames = 60) {
    requestAnimationFrame(() => {
      const line = /** @type {HTMLElement | null} */ (page.root.querySelector(field));
      if (line?.checkVisibility()) line.focus();
      else if (frames) focusTerminal(field, frames - 1);
    });
  }

  /** Highlight the words that name a shape, and the shape if any word names it. @param {string | null} reference */
  function light(reference) {
    for (const word of page.litWords) word.classList.remove('lit');
    const speaks = (word) =>
      matchesReference(word.getAttribute('data-shape'), reference ?? '') ||
      word.getAttribute('data-shape') === reference;
    page.litWords = reference ? [...document.querySelectorAll('[data-shape]')].filter(speaks) : [];
    for (const word of page.litWords) word.classList.add('lit');
    page.lit = page.litWords.length ? reference : null;
    page.redraw();
  }

  function key(name) {
    const thing = document.activeElement?.closest('[data-see]') ?? null;
    const reference = thing?.getAttribute('data-see') ?? '';
    const machine = reference.startsWith('pods/')
      ? rowByReference(page.projection, reference)?.node
      : reference.split('/')[1];
    page.redraw();
    if (name === 'escape' && areBothShown(page) && !page.menu && !page.tab) return acts.compare();
    if (name === 'escape' && page.depth.level !== 'map' && !page.menu && !page.tab) return leaveDepth(page);
    if (name === 'escape' && !page.menu && !page.part('turning').hidden) return acts['hide-point']();
    if (name === 'escape')
      return page.menu
        ? menu(null)
        : page.openTile
          ? openTile(page.openTile)
          : page.asked.trail.length
            ? back()
            : page.tab
              ? tab(page.tab)
              : (page.selected = null);
    if (name === 'because') return reference && see(reference);
    if (name === 'faults') return machine && menu(machine, thing);
    if (name === 'recent')
      return show.say(recentEvents(page.projection, instantAt(page.head, performance.now())));
    if (name === 'keys') return acts.keys();
    if (name === 'kubectl') return tab('kubectl');
    if (name === 'timers' || name === 'legend')
      return page.isPhone() ? tab(name) : page.part(name).scrollIntoView({ block: 'nearest' });
    if (!page.mayMove) return undefined;
    if (page.isHeld) return show.toast(t('Your instructor controls the clock.'));
    if (name === 'space' && page.variant !== 'full' && pointNow(page)) return acts.next();
    if (name === 'space') return send({ do: page.head.paused ? 'play' : 'pause' });
    if (name === 'live') return acts.live();
    if (name === 'next') return acts.next();
    if (name === 'event-back') return acts.previous();
    if (name === 'cause-back' || name === 'cause-on') return stepToCause(name === 'cause-back');
    const speed =
      SPEEDS[SPEEDS.indexOf(page.head.speed) + (name === 'faster' ? 1 : name === 'slower' ? -1 : NaN)];
    return speed && send({ do: 'pace', speed });
  }

  /** Go to the previous or next link of the open chain. Without one, go to the previous or next event. @param {boolean} isBack */
  function stepToCause(isBack) {
    const now = page.seek ?? page.projection.at;
    const links = (page.asked.answer?.links ?? [])
      .map((link) => link.at)
      .filter((at) => (isBack ? at < now : at > now));
    if (links.length) acts.go(isBack ? Math.max(...links) : Math.min(...links));
    else send({ do: 'step', what: 'cause', back: isBack });
  }

  /** Run what was entered on the command line. @param {string} text */
  const kubectl = (text) => loadCommandLine().then((line) => line.enter(text));

  let commandLine =
    /** @type {ReturnType<typeof import('../panels/command_line.js').createCommandLine> | null} */ (null);
  let commandLineLoads = /** @type {Promise<NonNullable<typeof commandLine>> | null} */ (null);
  const loadCommandLine = () =>
    (commandLineLoads ??= import('../panels/command_line.js').then(
      (module) => (commandLine = module.createCommandLine(page, run)),
    ));

  let manifestHelp =
    /** @type {Promise<ReturnType<typeof import('../panels/manifest_help.js').createManifestHelp>> | null} */ (
      null
    );
  const loadManifestHelp = () =>
    (manifestHelp ??= import('../panels/manifest_help.js').then((module) => module.createManifestHelp(page)));

  /** Handle a key on the command line. Without an event, only get ready. @param {KeyboardEvent | null} event */
  function type(event) {
    if (event && commandLine) return commandLine.key(event);
    const loads = loadCommandLine();
    if (event?.key !== 'Tab' || event.shiftKey) return false;
    event.preventDefault();
    loads.then((line) => line.press('Tab'));
    return true;
  }

  /** Run one command. @param {string} typed @param {string} [shown] what stands in the terminal @returns {string} its id */
  function run(typed, shown) {
    const line = withNames(typed.replace(/^k(?=\s|$)/, 'kubectl').replace(/(?<=\s)[—–](?=[a-z])/g, '--')); // phones turn two hyphens into a dash
    const { isSent, id } = sendToKubectl('kubectl', line, { line }, shown);
    const request = line.replace(/(^|\s)(-n|--namespace|--as)(=|\s+)?\S+/g, '').trim();
    if (isSent && !page.readingVerbs.some((verb) => new RegExp(`^(kubectl\\s+)?${verb}\\b`).test(request)))
      goOn(id);
    return id;
  }

  /** Open a manifest in the editor beside the terminal. @param {string} text */
  function edit(text) {
    if (text !== page.manifest?.text) page.manifest = { text, id: '', key: `manifest ${text}` };
    if (page.variant === 'lesson') page.detailed = true; // elsewhere the panels are always open
    openTerminal();
    focusTerminal('[data-manifest] textarea');
    loadManifestHelp();
    page.redraw();
  }

  /** Apply what is in the editor. */
  function apply() {
    if (!page.manifest) return;
    const { isSent, id } = sendToKubectl('apply', 'kubectl apply -f -', { manifest: page.manifest.text });
    page.manifest.id = id;
    if (isSent) goOn(id);
  }

  /** Send something to kubectl, and show it in the terminal. @param {string} verb @param {string} line @param {Record<string, string>} content
   * @param {string} [shown] */
  function sendToKubectl(verb, line, content, shown = `$ ${line}`) {
    const id = Math.random().toString(36).slice(2, 14);
    const isSent = !page.place && page.send({ do: verb, id, ...content }); // keys in this order: see protocol.py
    page.printed.push({
      id,
      line,
      shown,
      text: isSent ? null : unsentText(page),
      isDone: !isSent,
      since: performance.now(),
    });
    page.printed.splice(0, page.printed.length - PRINTED_MAX);
    showPrompt();
    page.redraw();
    return { isSent, id };
  }

  /** Scroll the terminal to its end, from where it follows the output. */
  function showPrompt() {
    const body = page.part('drawer');
    body.scrollTop = body.scrollHeight;
  }

  /** Keep what is written in the editor. @param {string} text */
  function write(text) {
    if (page.manifest) page.manifest.text = text;
    keep(MANIFEST, text);
    page.redraw();
  }

  /** Replace the nicknames of pods by their names, as the stage shows them. @param {string} typed */
  function withNames(typed) {
    const [line] = typed.split(/\s--\s/, 1); // what follows is a command for a container
    if (!TAKES_PODS.test(line)) return typed;
    const names = Object.entries(page.projection.tables.pods ?? {}).map(([key, row]) => [
      row.nickname,
      key.split('/')[1],
    ]);
    const byNickname = new Map(/** @type {[string, string][]} */ (names));
    return (
      line.replace(/(?<=\s)[a-z]+(?=\s|$)/g, (word) => byNickname.get(word) ?? word) +
      typed.slice(line.length)
    );
  }

  /** Choose the watcher, the etcd member or the filter that the drawer shows. */
  function choose(what, value) {
    if (what === 'watch') page.watcher = value;
    else if (what === 'raft') page.member = value;
    else page.sought = value;
    page.redraw();
  }

  /** Handle a key on the dock that moves in time. Returns false for other keys. @param {KeyboardEvent} event */
  function scrub(event) {
    const end = endOf(page),
      at =
        mayTravel(page) && page.hasProjection
          ? instantForKey(event, page.seek ?? Math.min(instantAt(page.head, performance.now()), end), end)
          : null;
    if (at === null) return false;
    page.seek = at;
    page.redraw();
    acts.go(at);
    return true;
  }

  return { act, scrub, see, ask, light, menu, key, kubectl, type, apply, edit, write, choose };
}

/** Why a command could not be sent. @param {import('../state/page.js').Page} page */
function unsentText({ place }) {
  return place
    ? t('The server is full and your cluster has not started yet, so nothing was done.')
    : t('There is no connection, so nothing was done. Try again when it is back.');
}

const focus = (element) => /** @type {HTMLElement | null} */ (element)?.focus({ preventScroll: true });

/** Place the menu beside its machine, and cover the machine only if there is no room. */
function placeMenu(box, place, scroller) {
  const width = box.offsetWidth,
    height = box.offsetHeight,
    room = [scroller.clientWidth, scroller.clientHeight];
  const left = place.x - scroller.scrollLeft,
    top = place.y - scroller.scrollTop,
    right = left + place.width + 10;
  const x =
    right + width + 8 <= room[0]
      ? right
      : left - width - 10 >= 8
        ? left - width - 10
        : Math.max(room[0] - width - 8, 8);
  box.style.left = `${x}px`;
  box.style.top = `${Math.max(Math.min(top, room[1] - height - 8), 8)}px`;
}
