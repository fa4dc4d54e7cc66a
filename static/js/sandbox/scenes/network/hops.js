/** Describes the hops of a request. */
import { t } from '../../../shared/i18n.js';

/** @import { PathRow } from '../../../shared/protocol.js' */

/**
 * `isObvious`: the drawing shows its detail, too.
 *
 * @typedef {{kind: string, title: string, detail: string[], tone: string, isObvious?: boolean}} Hop
 */

/** @type {(key: string) => string} */
export const nameOf = (key) => key.slice(key.indexOf('/') + 1);

/**
 * Whether the client gets no answer from DNS, but still knows the address.
 *
 * @param {PathRow} path
 */
export const isRemembered = (path) =>
  path.origin === 'example' && path.name && !path.tried.length && path.fault !== 'no_dns';

/**
 * The hops that a request passed. The last one says how it ended.
 *
 * @param {PathRow} path
 * @returns {Hop[]}
 */
export function buildHops(path) {
  const { fault, name, node, ip } = path;
  /** @type {Hop[]} */
  const hops = [];
  /** @type {(kind: string, tone: string, title: string, ...detail: string[]) => void} */
  const addHop = (kind, tone, title, ...detail) => hops.push({ kind, tone, title, detail });
  /** @type {typeof addHop} */
  const addObviousHop = (kind, tone, title, ...detail) =>
    hops.push({ kind, tone, title, detail, isObvious: true });
  const host = path.rule.find(([address]) => address === ip)?.[2];
  if (path.balancer === '') {
    addHop('entry', 'wait', t('No load balancer'), 'EXTERNAL-IP <pending>', '<pending>');
    return hops;
  }
  if (path.balancer && path.client) addHop('entry', 'plain', t('Load balancer to proxy'), path.balancer);
  else if (path.balancer)
    addHop('entry', 'plain', t('Load balancer to node'), `${path.balancer} → ${node}`, node);
  else if (!path.client && path.node_port)
    addHop('entry', 'plain', t('Load balancer to node'), `${node}:${path.node_port}`);
  else if (!path.client && path.is_entrance) addHop('entry', 'plain', t('Load balancer to node'), node);
  if (fault === 'no_entry') addHop('end', 'fail', t('No answer'), t('from {node}', { node }));
  else if (fault === 'no_dns') addHop('name', 'fail', t('No DNS server answers'), `${name} → ?`);
  else if (fault === 'no_name') addHop('name', 'fail', t('No such name'), `${name} → NXDOMAIN`, 'NXDOMAIN');
  if (hops.at(-1)?.tone === 'fail') return hops;
  const address = path.cluster_ip || ip;
  if (path.ingress)
    addHop(
      'ingress',
      'plain',
      path.route ? t('Gateway route') : t('Ingress rule'),
      `${path.ingress} → ${nameOf(path.service)}`,
      `→ ${nameOf(path.service)}`,
    );
  if (isRemembered(path))
    addHop('name', 'wait', t('Remembered address'), `${name} → ${address}`, `→ ${address}`);
  else if (name) addHop('name', 'api-server', t('Name to address'), `${name} → ${address}`, `→ ${address}`);
  if (fault === 'no_endpoint') addHop('rule', 'fail', t('Connection refused'), t('no ready endpoint'));
  else if (!ip) addHop('rule', 'fail', t('No rule leads to a pod'), t('on {node}', { node }));
  if (!ip) return hops;
  if (path.service)
    addObviousHop('rule', 'kube-proxy', t('Rule chooses a pod'), `→ ${ip}:${path.target_port}`, ip);
  if (fault !== 'policy' && host !== node)
    addObviousHop('route', 'runtime', t('Route to its node'), ip.replace(/\d+$/, '0/24'));
  /** @type {Record<string, string[]>} */
  const endings = {
    policy: [t('NetworkPolicy drops it'), nameOf(path.policies[0] ?? '')],
    no_route: [t('No answer'), t('node is unreachable')],
    no_pod: [t('No pod has this address'), t('the pod is gone')],
    refused: [t('Connection refused'), t('nothing listens')],
    no_answer: [t('No answer'), t('the request fails')],
  };
  if (fault) addHop('end', 'fail', endings[fault][0], endings[fault][1]);
  else if (path.balancer && path.seen_as) addHop('end', 'ok', t('Client that the pod sees'), path.seen_as);
  else if (path.status)
    addHop('end', path.status < 400 ? 'ok' : 'wait', t('The pod answers'), `HTTP ${path.status}`);
  else addObviousHop('end', 'ok', t('A ready pod'), t('gets the request'));
  return hops;
}

/** @type {(hops: Hop[]) => string[]} */
export const describeHops = (hops) =>
  hops.map(({ title, detail }, index) => `${index + 1}. ${title}: ${detail[0]}.`);

/**
 * Alternative texts that name the sender of the request, longest first.
 *
 * @param {PathRow} path
 * @param {string} instant
 */
export function describePath(path, instant) {
  const target = path.name || nameOf(path.service) || path.ip;
  if (path.origin === 'typed')
    return [t('Your request to {target}, at {instant}', { target, instant }), t('Your request')];
  if (path.origin === 'visitor')
    return [t('A request to {target} failed', { target }), t('A request failed')];
  return [
    t('The path that a request to {target} would take now', { target }),
    t('A possible path to {target}', { target }),
  ];
}
