/** The layouts of the Network scene and of the opened API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { draw as drawCluster } from '../../static/js/sandbox/scenes/cluster/index.js';
import { overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { draw } from '../../static/js/sandbox/scenes/network/index.js';
import { assertFits, HEALTHY, PHONE_SIZES } from './support.js';

const podsOf = (app) => Object.entries(HEALTHY.tables.pods).filter(([, row]) => row.app === app);
const [[CLIENT, { node }]] = podsOf('web');
const RULE = podsOf('api').map(([key, row]) => [row.ip, key, row.node, true]);
const PATH = {
  origin: 'typed',
  at: 0,
  fault: '',
  status: 200,
  client: CLIENT,
  name: 'api',
  ingress: '',
  tried: ['api.shop.svc.cluster.local'],
  has_dns_pods: false,
  node,
  service: 'shop/api',
  cluster_ip: '10.96.1.2',
  port: 80,
  node_port: 0,
  ip: RULE[0][0],
  target_port: 8080,
  rule: RULE,
  rule_size: 3,
  is_stale: false,
  is_assumed: false,
  slice: 'api-x9f2c',
  ready: RULE,
  ready_count: 3,
  unready_count: 0,
  policies: [],
  is_egress: false,
  unreached: null,
  services: ['shop/api', 'shop/web'],
};
const DROPPED = { ...PATH, fault: 'policy', policies: ['shop/deny'] };
const LOOKUP_DROPPED = {
  ...DROPPED,
  fault: 'no_dns',
  is_egress: true,
  service: '',
  ip: '',
  rule: [],
  unreached: { service: 'shop/api', pods: RULE.map(([, key]) => key), ready_count: 3, unready_count: 0 },
};
const REQUEST = {
  key: '1',
  at: 0,
  client: 'workstation/kubectl',
  server: 'cp-1/api-server',
  user: 'anna',
  groups: [],
  verb: 'create',
  resource: 'pods',
  namespace: 'shop',
  name: 'one',
  code: 403,
  reason: 'Forbidden',
  message: 'exceeded quota',
  stage: 'admission: ResourceQuota',
  changes: [],
  webhooks: [],
};

const inputOf = (tables, width, focus = '') => ({
  projection: HEALTHY,
  tables,
  focus,
  now: HEALTHY.at,
  width,
  height: 690,
  viewer: {},
});

const drawPath = (shown, width = 960) => draw(inputOf({ path: { shown } }, width));

/** The boxes of the crosses that mark where a packet is lost. */
const crossesOf = ({ trees }) =>
  trees
    .filter(({ key }) => key.endsWith('/cross'))
    .map(({ attributes: { at } }) => ({ x: at[0], y: at[1], width: 22, height: 22 }));

function assertReadable({ texts }, width) {
  texts.forEach((text, index) => {
    assert.ok(text.x >= 0 && rightOf(text) <= width && !text.text.endsWith('…'), text.text);
    for (const other of texts.slice(index + 1))
      assert.ok(!overlaps(text, other), `${text.text} | ${other.text}`);
  });
}

test('the path of a request fits a laptop', () => assertFits(draw, inputOf({ path: { shown: PATH } })));

test('the request of a visitor fits a narrow picture, also if the EndpointSlice is named', () => {
  const sizes = [...PHONE_SIZES, { width: 560, height: 496 }];
  for (const [ip] of RULE)
    for (const named of [[], ['object/endpointslices/shop/api-*']]) {
      const shown = { ...PATH, origin: 'visitor', client: '', name: '', node_port: 30080, ip };
      assertFits(draw, { ...inputOf({ path: { shown } }), viewer: { named } }, sizes);
    }
});

test('an address whose pod is gone is marked, and a pod that the rule lacks is drawn', () => {
  const gone = ['10.244.2.99', 'shop/api-gone', 'worker-2', true];
  for (const [ip, key, host] of RULE) {
    const path = { ...PATH, client: '', name: '', ip: gone[0], rule: [gone] };
    const { places, description } = drawPath({ ...path, ready: [gone, [ip, key, host, false]] });

    assert.ok(description.includes(`10.244.2.99 gone, ${ip} new`));
    assert.ok(places[`pods/${key}`]);
  }
});

for (const width of [340, 700, 960, 1600])
  test(`all texts are readable at ${width} px`, () => {
    for (const fault of ['', 'no_route', 'no_pod', 'refused'])
      assertReadable(draw(inputOf({ path: { shown: { ...PATH, fault } } }, width)), width);
    assertReadable(draw(inputOf(null, width)), width);
    for (const tables of [null, { request: { shown: REQUEST } }])
      assertReadable(drawCluster(inputOf(tables, width, 'api-server')), width);
  });

test('a policy that drops the request is drawn', () => {
  const shown = { ...PATH, fault: 'policy', policies: ['shop/deny'] };
  const drawing = draw(inputOf({ path: { shown } }, 960));

  assert.ok(drawing.places['object/networkpolicies/shop/deny']);
  assert.ok(drawing.description.includes('3. NetworkPolicy drops it: deny.'));
});

for (const width of [340, 700, 960])
  test(`an egress policy drops the packet on the node of the sender at ${width} px`, () => {
    for (const path of [LOOKUP_DROPPED, { ...DROPPED, is_egress: true }]) {
      const drawing = drawPath(path, width);
      const policy = drawing.places['object/networkpolicies/shop/deny'];

      assert.ok(overlaps(policy, drawing.places[`machines/${node}`]));
      assert.deepEqual(
        crossesOf(drawing).map((cross) => overlaps(cross, policy)),
        [true],
      );
      assertReadable(drawing, width);
    }
  });

test('an ingress policy stays at the receiver', () => {
  for (const path of [DROPPED, { ...LOOKUP_DROPPED, is_egress: false }]) {
    const { places } = drawPath(path);

    assert.ok(places['object/networkpolicies/shop/deny'].x > rightOf(places[`machines/${node}`]));
  }
});

test('after a failed lookup, the Service and its ready pods are pale and not reached', () => {
  const { trees, description } = drawPath(LOOKUP_DROPPED);

  for (const [, pod] of RULE)
    assert.match(trees.find(({ key }) => key === `pods/${pod}`).attributes.class, /pale/);
  assert.match(description.join(' '), /Service api: not reached\. 3 ready, 0 not ready\./);
});

test('the stages after a refusal are not reached', () => {
  const { description } = drawCluster(inputOf({ request: { shown: REQUEST } }, 960, 'api-server'));

  assert.ok(description.includes('Admission: ResourceQuota, refuses it.'));
  assert.ok(description.includes('etcd: Not reached.'));
});
