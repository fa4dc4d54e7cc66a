/** The controller manager, and what the controllers of the subject did last. */
import { CircleOff, Power, RefreshCw } from 'lucide';
import { t } from '../../i18n.js';
import { componentState } from '../../stage/states.js';
import { classes, tag } from '../../stage/tag.js';
import { rowsOf } from '../../state/projection.js';
import { grid, rightOf } from '../kit/boxes.js';
import { icon } from '../kit/icons.js';
import { drawComponent } from '../kit/machines.js';
import { playedIn } from '../kit/roles.js';
import { drawCard, drawTile } from '../kit/shapes.js';

export const CONTROLLER_HEIGHT = 46; // px
const RECENT = 20e6; // microseconds for which a plan is shown
const NAMES = [
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'EndpointSlice',
  'Namespace',
];

/** The controller manager that is the leader, or else one that runs. `works`: whether it can act. */
export function managerOf({ projection, now }) {
  const all = rowsOf(projection, 'components').filter(([, row]) => row.program === 'controller-manager');
  const runs = ([, row]) => componentState(projection, now, row).on && !row.frozen;
  const leader = all.find((each) => runs(each) && each[1].leads);
  const [address] = leader ?? all.find(runs) ?? all[0] ?? [];
  const off = rowsOf(projection, 'switches')
    .filter(([, row]) => row.process === 'controller-manager')
    .map(([, row]) => row.part);
  return { address, works: Boolean(leader), off, aliases: all.map(([each]) => `components/${each}`) };
}

/** The main step of a plan, such as "create 2 pods". It is a request, which may have been refused. */
function stepWords(steps) {
  const [count, verb, resource] = steps.find((step) => step[2] === 'pods') ?? steps[0];
  if (verb === 'empty') return [t('deletes the content')];
  const singular = resource.replace(/s$/, '');
  const kind = NAMES.find((name) => name.toLowerCase() === singular) ?? singular;
  const request = `${verb} ${count} ${kind}${count === 1 ? '' : 's'}`;
  return [t('asked to {request}', { request }), request, verb];
}

/** Draw the row at `top`, for the controllers of some objects. */
export function drawControllers(canvas, manager, items, top) {
  const { tables, now } = canvas.input;
  const kinds = items.map(({ kind }) => (kind === 'Service' ? 'EndpointSlice' : kind));
  const needed = NAMES.filter((name) => kinds.includes(name)).map((name) => name.toLowerCase());
  const keys = new Set(items.map(({ namespace, name }) => (namespace ? `${namespace}/${name}` : name)));
  const columns = Math.max(Math.floor(canvas.area.width / 215), 2);
  const cells = grid({ ...canvas.area, y: top }, columns, { height: CONTROLLER_HEIGHT, gap: 8 });
  const [host] = manager.address.split('/');
  const detail = manager.works ? t('active on {host}', { host }) : t('waits for the Lease');
  drawComponent(canvas, manager.address, cells[0], { detail, aliases: manager.aliases });
  [...new Set([...manager.off, ...needed])].slice(0, columns - 1).forEach((name, index) => {
    const plan = Object.values(tables?.controllers ?? {})
      .filter((each) => each.controller === name && keys.has(each.key) && now - each.at < RECENT)
      .sort((a, b) => b.at - a.at)[0];
    const isOff = manager.off.includes(name);
    const runs = manager.works && !isOff;
    const kind = NAMES.find((each) => each.toLowerCase() === name) ?? name;
    const title = [t('{kind} controller', { kind }), kind];
    const doing = isOff
      ? t('switched off')
      : !runs
        ? t('does not run')
        : plan
          ? stepWords(plan.steps)
          : name === 'replicaset' && playedIn(canvas.input) === 'controller-manager'
            ? t('you decide for it')
            : t('watches');
    canvas.describe(`${title[0]}: ${[doing].flat()[0]}.`);
    const cell = cells[index + 1];
    const { mayAct } = canvas.input.viewer;
    drawTile(
      canvas,
      `controllers/${name}`,
      { ...cell, width: cell.width - (mayAct ? 28 : 0) },
      {
        icon: runs ? RefreshCw : CircleOff,
        title,
        detail: doing,
        detailColor: runs ? 'soft' : 'fail',
        tone: runs ? 'controller-manager' : 'fail',
        className: classes('loop', !runs && 'dashed', runs && now - plan?.at < 2e6 && 'active'),
      },
    );
    if (mayAct) drawSwitch(canvas, name, title[0], isOff, cell);
  });
}

/** A button beside a controller's tile that switches it off, or on again. */
function drawSwitch(canvas, name, title, isOff, box) {
  const place = { x: rightOf(box) - 24, y: box.y + 11, width: 24, height: 24 };
  const label = isOff ? t('Switch on the {title}', { title }) : t('Switch off the {title}', { title });
  const act = `switch:${isOff ? 'on' : 'off'}:controller-manager:${name}`;
  drawCard(canvas, `switches/${name}`, place, { act, label, tone: isOff ? 'fail' : 'plain' }, () => [
    tag('title', null, label),
    icon(Power, 5, 5, 14),
  ]);
}
