/** The layouts of the Network scene and of the opened API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { draw as drawCluster } from '../../static/js/sandbox/scenes/cluster/index.js';
import { overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { draw } from '../../static/js/sandbox/scenes/network/index.js';
import { HEALTHY } from './support.js';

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
  ready: RULE.map(([ip]) => [ip, true]),
  ready_count: 3,
  unready_count: 0,
  policies: [],
  services: ['shop/api', 'shop/web'],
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

function assertReadable({ texts }, width) {
  texts.forEach((text, index) => {
    assert.ok(text.x >= 0 && rightOf(text) <= width && !text.text.endsWith('…'), text.text);
    for (const other of texts.slice(index + 1))
      assert.ok(!overlaps(text, other), `${text.text} | ${other.text}`);
  });
}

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

test('the stages after a refusal are not reached', () => {
  const { description } = drawCluster(inputOf({ request: { shown: REQUEST } }, 960, 'api-server'));

  assert.ok(description.includes('Admission: ResourceQuota, refuses it.'));
  assert.ok(description.includes('etcd: Not reached.'));
});
