// What the classic scripts of a page add to it. Only the parts that our modules use are declared.

/** Django's JavaScriptCatalog. English pages do not load it. */
declare var django: { gettext(sentence: string): string } | undefined;

/** https://htmx.org/api/ */
declare var htmx: {
  ajax(verb: 'GET', url: string, context: { source?: Element; target: string; swap: string }): Promise<void>;
  process(element: Element): void;
  createWebSocket(url: string): WebSocket;
};

type HtmxRequestEvent = CustomEvent<{
  requestConfig: { elt: HTMLElement; verb: string };
  target: Element;
  serverResponse: string;
  shouldSwap: boolean;
  successful: boolean;
  xhr: XMLHttpRequest;
}>;

/** An event of https://htmx.org/extensions/ws/. Our sockets come from shared/heartbeat.js. */
type HtmxSocketEvent<Cause extends Event> = CustomEvent<{
  event: Cause & { target: WebSocket & { heardAt: number } };
  socketWrapper: { send(message: string): void; reconnect(): void };
}>;

interface HTMLElementEventMap {
  'htmx:afterRequest': HtmxRequestEvent;
  'htmx:afterSwap': CustomEvent<Partial<HtmxRequestEvent['detail']>>;
  'htmx:beforeSwap': HtmxRequestEvent;
  'htmx:configRequest': CustomEvent<{ formData: FormData }>;
  'htmx:responseError': HtmxRequestEvent;
  'htmx:sendError': HtmxRequestEvent;
  'htmx:wsBeforeMessage': CustomEvent<{ message: string }>;
  'htmx:wsClose': HtmxSocketEvent<CloseEvent>;
  'htmx:wsOpen': HtmxSocketEvent<Event>;
}
