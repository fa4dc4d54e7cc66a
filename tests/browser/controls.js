/**
 * The part of controls.py that runs in the page, before the page's own scripts. It finds controls, compares
 * what is visible before and after a press, and knows when the page has nothing left to do.
 */
(() => {
  const CONTROLS = `a[href], button, summary, select, textarea, input:not([type=hidden]), label:has(input),
    [role=button], [role=slider], [data-act], [data-see]`;
  const FIELDS = 'textarea, select, input:not([type=checkbox], [type=radio], [type=submit])';
  const CHOSEN = `[aria-pressed=true], [aria-current]:not([aria-current=false]), :checked, :has(input:checked),
    .selected, :is(${FIELDS}):focus`;
  const PANELS = 'details[open] > :not(summary), :popover-open, dialog[open], [role=dialog], [role=alert]';
  const READS = /^(hello|seen|attend|why|caused|component_view|read|complete|fields|check|moment)$/;
  const SLACK = 2; // px
  const SOON = 500; // milliseconds; a later timer is not a part of the reaction to a press
  // Milliseconds for each request, so that a fast machine keeps the limits of sandbox/limits.py.
  const PACE = { read: 260, complete: 260, fields: 260, check: 260, other: 55, burst: 2000 };

  const { setTimeout, clearTimeout, requestAnimationFrame, cancelAnimationFrame } = window;
  const pause = (delay) => new Promise((resolve) => setTimeout(resolve, delay));
  const scheduled = new Set();
  let socket = null; // of the stage
  let isAsked = false; // a request was sent since the server last caught up
  let readyAt = 0;
  let press = {};

  // Pending work

  const watched = (kind, schedule) =>
    function (callback, delay, ...rest) {
      const id = schedule(
        (...given) => {
          scheduled.delete(`${kind} ${id}`);
          callback(...given);
        },
        delay,
        ...rest,
      );
      if (!(delay > SOON)) scheduled.add(`${kind} ${id}`);
      return id;
    };
  const cancelling = (kind, cancel) => (id) => {
    scheduled.delete(`${kind} ${id}`);
    cancel(id);
  };
  window.setTimeout = watched('timer', setTimeout);
  window.clearTimeout = cancelling('timer', clearTimeout);
  window.requestAnimationFrame = watched('frame', requestAnimationFrame);
  window.cancelAnimationFrame = cancelling('frame', cancelAnimationFrame);

  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (text) {
    const request = JSON.parse(text).do;
    if (request === 'hello') socket = this;
    if (this === socket && request !== 'seen') {
      isAsked = true;
      // Requests that the page sends while it loads are not commands.
      if (press.control) press.isCommand ||= !READS.test(request);
      spend(request);
    }
    send.call(this, text);
  };

  function spend(request) {
    readyAt = Math.max(readyAt, performance.now() - PACE.burst) + (PACE[request] ?? PACE.other);
  }

  /** The server answers in order, so after its answer to one more question it has handled all requests. */
  function catchUp() {
    isAsked = false;
    if (socket.readyState !== WebSocket.OPEN) return null;
    const of = `pods/none/${Math.random().toString(36).slice(2)}`;
    spend('why');
    send.call(socket, JSON.stringify({ do: 'why', of, unasked: true }));
    return new Promise((resolve) => {
      socket.addEventListener(
        'message',
        ({ data }) => (data.includes(of) || data.includes('"kind":"error"')) && resolve(),
      );
      socket.addEventListener('close', resolve);
    });
  }

  /** Wait until the page is idle, or until `isEnough()`. */
  async function settle(timeout, isEnough = () => false) {
    const deadline = performance.now() + timeout;
    while (!isEnough()) {
      if (performance.now() > deadline) throw new Error('The page does not come to rest.');
      const isBusy = [...document.querySelectorAll('[aria-busy=true], [data-stage].loading')].some(isShown);
      if (isAsked) await catchUp();
      else if (!scheduled.size && !isBusy && performance.now() >= readyAt) return;
      await pause(press.isCommand ? 40 : 10);
    }
  }

  // Controls

  const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
  const general = (text) => text.replace(/[\da-f-]{32,}[\w.-]*|\d[\d.]*/g, '#').replace(/\s+/g, ' ');
  const nameOf = (element) => (element.ariaLabel ?? element.textContent).trim().slice(0, 40);
  const step = (element) => [element.localName, element.classList[0]].filter(Boolean).join('.');

  function destinationOf(link) {
    const { origin, pathname, hash } = new URL(link.getAttribute('href'), location.href);
    if (origin !== location.origin) return 'another site';
    return pathname.replace(/^\/(lessons|skip|handouts)(\/[^/]+){1,2}/, '/$1/NAME') + hash.slice(0, 1);
  }

  /**
   * A description that controls of one kind share: those that differ only in the pod, the lesson or the row
   * that they are about.
   */
  function kindOf(control) {
    const { act, see } = control.dataset;
    const part = control.parentElement.closest('[data-part], [data-stage-head]');
    const place = part && (part.dataset.part ?? step(part));
    if (see) return `${place}: ${see.replace(/^components\/[^/]+\/|\/.*/, ' ').trim()}`;
    if (act) {
      const [verb, word = ''] = act.split(':');
      const isName = control.closest('li, tr, .choices');
      return `${place}: ${step(control)} ${verb} ${isName ? '' : general(word.split('/')[0])}`.trim();
    }
    const item = control.closest('li, tr, dl, svg, p:has(.gloss, [data-shape]), label');
    const path = [];
    for (let each = control; each !== document.body; each = each.parentElement) {
      const isInItem = item?.matches('li, tr') && item !== each && item.contains(each) && !each.closest('p');
      path.unshift(step(each) + (isInItem ? `:${[...each.parentElement.children].indexOf(each)}` : ''));
    }
    const field = control.querySelector('input') ?? control;
    const form = field.form?.getAttribute('action') ?? '';
    const isNamed = !item && !control.matches('.tabs summary'); // that menu takes the name of its open tab
    const name = control.href ? destinationOf(control) : field.name || (isNamed ? nameOf(control) : '');
    const value =
      control.matches('button') && !item ? (control.getAttribute('formaction') ?? control.value) : '';
    return general(`${path.filter((each) => each !== 'div').join(' ')}: ${form} ${name} ${value}`).trim();
  }

  /** A radio button or checkbox is pressed by its label. */
  const isControl = (element) =>
    element.matches('label')
      ? element.querySelector('[type=radio], [type=checkbox]') !== null
      : !element.matches('label :is([type=radio], [type=checkbox]), .skip');

  const visibleControls = () =>
    [...document.querySelectorAll(CONTROLS)].filter(
      (each) => isShown(each) && isControl(each) && each.getClientRects().length,
    );

  const enabledControls = () =>
    visibleControls().filter((each) => !each.matches(':disabled, :has(> :disabled), [aria-disabled=true]'));

  function controlAt(element) {
    const found = element?.closest(CONTROLS);
    return found && !isControl(found) ? (found.closest('label') ?? found) : found;
  }

  /** A point at which a click reaches the control, or undefined if it is covered or out of view. */
  const pointOn = (control) =>
    [...control.getClientRects()]
      .flatMap(({ x, y, width, height }) =>
        [0.5, 0.1, 0.9].flatMap((down) =>
          [0.5, 0.1, 0.9].map((right) => [Math.round(x + right * width), Math.round(y + down * height)]),
        ),
      )
      .find(([x, y]) => controlAt(document.elementFromPoint(x, y)) === control);

  // What is visible

  /** A description of each visible element → that element. */
  function look() {
    const { activeElement, body } = document;
    const seen = new Map([[getComputedStyle(body).backgroundColor, body]]);
    for (const element of body.querySelectorAll('*')) {
      const { x, y, width, height } = element.getBoundingClientRect();
      const isInWindow = x < innerWidth && y < innerHeight && x + width > 0 && y + height > 0;
      if (Math.max(width, height) <= 1 || !isInWindow || !isShown(element)) continue;
      const description = [
        [x, y, width, height].map(Math.round),
        [...element.classList].filter((name) => !/^(lit|htmx-.*)$/.test(name)), // those come without a press
        [...element.childNodes].map((node) => node.nodeValue),
        [element.ariaPressed, element.ariaCurrent, element.checked, element.value, element.disabled],
        element === activeElement && element.matches(FIELDS),
      ];
      seen.set(description.join(), element);
    }
    return seen;
  }

  const floats = (element) => /absolute|fixed/.test(getComputedStyle(element).position);
  const openPanels = () =>
    [...document.querySelectorAll(PANELS)].filter((each) => isShown(each) && floats(each));

  /** That a menu has closed is no effect of its item, unless that is what the item is for. */
  function hasEffect() {
    const { before, control, panels, target } = press;
    if (press.isNative || (target && [...look().values()].some((each) => target.contains(each)))) return true;
    const menu = /close|cancel/i.test(press.name)
      ? null
      : panels.find((panel) => panel.contains(control) && !panel.matches('dialog'));
    const after = look();
    return (
      [...after.keys()].some((each) => !before.has(each)) ||
      [...before].some(([each, element]) => !after.has(each) && !menu?.contains(element))
    );
  }

  /** What cuts the element off, or "". A control may need scrolling; a panel that has just opened may not. */
  function cutOffBy(element, mayScroll) {
    const box = element.getBoundingClientRect();
    for (const [start, end, overflow, scrolled, size] of [
      ['left', 'right', 'overflowX', 'scrollLeft', innerWidth],
      ['top', 'bottom', 'overflowY', 'scrollTop', innerHeight],
    ]) {
      let [from, to] = [box[start], box[end]];
      let { position } = getComputedStyle(element);
      for (let outer = element.parentElement; outer && position !== 'fixed'; outer = outer.parentElement) {
        const style = getComputedStyle(outer);
        if (style.display === 'contents' || (position === 'absolute' && style.position === 'static'))
          continue;
        position = style.position;
        if (style[overflow] === 'visible') continue;
        const room = outer.getBoundingClientRect();
        const isReachable =
          (mayScroll && /auto|scroll/.test(style[overflow])) || style.textOverflow !== 'clip';
        if (from < room[start] - SLACK - (isReachable ? outer[scrolled] : 0)) return step(outer);
        if (isReachable) [from, to] = [room[start], room[end]];
        else if (to > room[end] + SLACK) return step(outer);
      }
      const isScrollable = mayScroll && start === 'top' && position !== 'fixed';
      if (!isScrollable && (from < -SLACK || to > size + SLACK)) return 'the window';
    }
    return '';
  }

  function describeExcessWidth() {
    const sticksOut = (element) => element.getBoundingClientRect().right > innerWidth;
    const culprits = [...document.body.querySelectorAll('*')].filter(sticksOut).slice(0, 4);
    return `the page is wider than the window: ${culprits.map(step).join(', ')}`;
  }

  function layoutProblems() {
    const problem = (element, name, mayScroll) => {
      const outer = cutOffBy(element, mayScroll);
      return outer ? [`${name()} is cut off by ${outer}`] : [];
    };
    return [
      ...(document.documentElement.scrollWidth > innerWidth ? [describeExcessWidth()] : []),
      ...openPanels()
        .filter((panel) => press.panels && !press.panels.includes(panel))
        .flatMap((panel) => problem(panel, () => `${step(panel.parentElement)} ${step(panel)}`, false)),
      ...visibleControls()
        .filter((control) => control instanceof HTMLElement)
        // The field of xterm.js is invisible, and stays where the cursor was when the terminal shrinks.
        .flatMap((control) => problem(control.closest('.xterm') ?? control, () => kindOf(control), true)),
    ];
  }

  // What the browser would do. Loading every page that a link leads to would take too long, so links and
  // forms are followed with fetch().

  const native = () => (press.isNative = true);
  window.print = native;
  addEventListener('invalid', native, true); // the browser says what is missing
  addEventListener('htmx:beforeSend', ({ detail: { requestConfig, xhr } }) => {
    if (requestConfig.verb === 'get') return;
    press.isSaving = true;
    scheduled.add(xhr);
    xhr.addEventListener('loadend', () => scheduled.delete(xhr));
  });
  addEventListener('htmx:beforeOnLoad', (event) => {
    const address = event.detail.xhr.getResponseHeader('HX-Redirect');
    if (!address || !press.control) return;
    event.preventDefault();
    native();
    press.isSubmitted = true;
    press.request = load(address).then(({ error }) => error);
  });
  addEventListener(
    'pointerdown',
    ({ target }) => (press.hit ??= controlAt(target) && kindOf(controlAt(target))),
    true,
  );
  addEventListener('click', (event) => {
    const link = event.target.closest('a[href], [type=file]');
    if (!link || !press.control) return;
    const address = new URL(link.getAttribute('href') ?? '', location.href);
    const isInPage = address.hash && address.href.split('#')[0] === location.href.split('#')[0];
    if (isInPage && !link.dataset.shape) press.target = document.getElementById(address.hash.slice(1));
    if (isInPage || event.defaultPrevented) return;
    event.preventDefault();
    native();
    if (address.origin === location.origin) press.request = load(address).then(({ error }) => error);
  });
  addEventListener('submit', (event) => {
    const { target: form, submitter } = event;
    if (!press.control || event.defaultPrevented || form.method === 'dialog') return;
    event.preventDefault();
    native();
    press.isSubmitted = true;
    press.request = submit(form, submitter);
  });

  async function load(address, options) {
    const response = await fetch(address, options);
    const { body } = new DOMParser().parseFromString(await response.text(), 'text/html');
    const isRefused = response.status === 400 && body.querySelector('.error, [role=alert]');
    return {
      shown: `${response.url} ${body.textContent}`,
      error: response.ok || isRefused ? '' : `leads to ${response.url}, with status ${response.status}`,
    };
  }

  async function submit(form, submitter) {
    const action = submitter?.getAttribute('formaction') ?? form.getAttribute('action') ?? '';
    const [address, body] = [new URL(action, location.href), new FormData(form, submitter)];
    if (form.method === 'get') return (await load(`${address.pathname}?${new URLSearchParams(body)}`)).error;
    const before = await load(location.href);
    const { shown, error } = await load(address, { method: 'POST', body });
    return error || (shown === before.shown ? 'loads the same page again, and says nothing' : '');
  }

  window.controls = {
    /** When the page is idle: {controls: [[kind, rank]], problems}. A higher rank is pressed later. */
    async survey({ timeout, within, skip }) {
      if (!press.isCommand) await settle(timeout);
      const rankOf = (each) => (each.form && each.type === 'submit' ? 2 : each.matches(CHOSEN) ? 1 : 0);
      return {
        controls: enabledControls()
          .filter((each) => each.closest(within) && !(skip && each.closest(skip)))
          .map((each) => [kindOf(each), rankOf(each)]),
        problems: layoutProblems(),
      };
    },

    /** Scroll to a control of that kind, and return the point to click. Null if none can be reached. */
    aim(kind) {
      const alike = enabledControls()
        .filter((each) => kindOf(each) === kind)
        .sort((one, other) => one.matches(CHOSEN) - other.matches(CHOSEN));
      for (const block of [null, 'nearest', 'center'])
        for (const control of alike.slice(0, 12)) {
          if (block) control.scrollIntoView({ block, inline: block });
          const point = pointOn(control);
          if (!point) continue;
          const [name, isChosen] = [nameOf(control), control.matches(CHOSEN)];
          press = { control, kind, name, isChosen, before: look(), panels: openPanels() };
          return point;
        }
      return null;
    },

    /** What the click did. If the page is idle and unchanged, it gets `grace` milliseconds more. */
    async outcome({ timeout, grace }) {
      if (press.hit !== press.kind) return { is_missed: true, is_command: Boolean(press.isCommand) };
      if (press.control.matches('select')) {
        press.control.selectedIndex = (press.control.selectedIndex + 1) % press.control.length;
        for (const type of ['input', 'change'])
          press.control.dispatchEvent(new Event(type, { bubbles: true }));
      }
      await settle(timeout, () => press.isCommand && hasEffect());
      const openBy = performance.now() + (press.control.ariaHasPopup === 'dialog' ? timeout : 0);
      while (!document.querySelector('dialog[open]') && performance.now() < openBy) await pause(40);
      const error = await press.request;
      const deadline = performance.now() + (press.isSaving && grace ? timeout : grace);
      let isEffective = press.isChosen || hasEffect();
      while (!isEffective && performance.now() < deadline) isEffective = await pause(100).then(hasEffect);
      return {
        name: press.name,
        error: error ?? '',
        has_effect: isEffective,
        is_command: Boolean(press.isCommand),
        is_saving: Boolean(press.isSaving),
        is_submitted: Boolean(press.isSubmitted),
      };
    },

    /** The test goes on by itself: links and forms work as usual again. */
    release() {
      press = {};
    },

    /** Send requests to the cluster. Once the server has handled them, return the instant and its past. */
    async send(requests) {
      for (const request of requests) socket.send(JSON.stringify(request));
      await catchUp();
      press = {};
      const { projection } = document.querySelector('[data-stage]').stage;
      return { at: projection.at, points: Object.values(projection.tables.turning_points) };
    },
  };
})();
