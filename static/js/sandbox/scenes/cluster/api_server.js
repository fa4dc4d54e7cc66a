/** The API server in detail: the stages of one request, the Role that allows it, and earlier requests. */
import { Check, DoorOpen, Link, ScrollText, SquareTerminal, UserRound, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { formatInstant } from '../../projection/instants.js';
import { bottomOf, grid, port, rightOf } from '../kit/boxes.js';
import { Canvas, DETAIL, widthOf, wrapText } from '../kit/canvas.js';
import { drawBadge } from '../kit/hexagons.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { showsNavigation } from '../kit/machines.js';
import {
  discOf,
  drawArrow,
  drawCard,
  drawChip,
  drawHeading,
  drawProgram,
  drawTile,
  LOST_MESSAGE,
} from '../kit/shapes.js';
import { drawLevels } from './priority_levels.js';
import { describeOutcome, shortenUser, buildStages } from './request_stages.js';

/** @import { AccessRow, RecentRequestRow, ShownRequestRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Drawing, Input } from '../kit/types.js' */
/** @import { Stage } from './request_stages.js' */

const ONE_COLUMN_BELOW = 800; // px of width
const LINE_HEIGHT = 17;
const ROW_HEIGHT = 28; // of the list of requests
const TONES = { passed: 'ok', refused: 'fail', waiting: 'wait', skipped: 'plain', unreached: 'plain' };

/** @type {ShownRequestRow} Stands in until the first request: it has reached no stage. */
const NO_REQUEST = {
  stage: 'connection',
  key: '',
  at: 0,
  client: '',
  server: '',
  agent: '',
  user: '',
  groups: [],
  credential: '',
  impersonates: false,
  built_in: false,
  verb: '',
  resource: '',
  namespace: '',
  name: '',
  changes: [],
  webhooks: [],
  code: 0,
  reason: '',
  message: '',
  revision: '',
};

/** @type {(request: RecentRequestRow) => string} */
const toneOf = ({ code, stage }) => (stage ? 'fail' : code ? 'ok' : 'wait');

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function drawApiServer(input) {
  const canvas = new Canvas(input);
  const { area } = canvas;
  const isNarrow = input.width < ONE_COLUMN_BELOW;
  const levels = Object.entries(input.tables?.levels ?? {});
  // The requests of a load are not recorded. Show none, rather than an unrelated one.
  const y =
    input.focus === 'api-server/load' && levels.length
      ? drawLevels(canvas, levels, area.y + 22, isNarrow)
      : drawShownRequest(canvas, isNarrow);
  if (!showsNavigation(canvas)) return canvas.finish(y);
  const label = t('Caches');
  const corner = isNarrow
    ? [area.x, y + 12]
    : [rightOf(area) - widthOf(label, { size: 12, bold: true }) - 16, area.y];
  const button = drawChip(canvas, 'api/caches', corner, label, { act: 'scene:cluster:caches', label });
  return canvas.finish(Math.max(y, bottomOf(button)));
}

/**
 * One request with its stages and its answer, and what else has room. Returns where they end.
 *
 * @type {(canvas: Canvas, isNarrow: boolean) => number}
 */
function drawShownRequest(canvas, isNarrow) {
  const { area, input } = canvas;
  const request = input.tables?.request?.shown;
  const access = input.tables?.access?.shown;
  const stages = buildStages(request ?? NO_REQUEST, access);
  const sender = { ...area, x: area.x + 6, width: isNarrow ? area.width - 6 : area.width - 100, height: 48 };
  drawSender(canvas, request, sender);
  let y = drawStages(canvas, request, stages, bottomOf(sender) + 24, isNarrow);
  const from = port(discOf(sender), 'bottom').point;
  const look = request?.stage === 'connection' ? LOST_MESSAGE : { tone: 'api-server' };
  if (request) drawArrow(canvas, 'api/send', [from, [from[0], bottomOf(sender) + 24]], look);
  if (request) y = drawAnswer(canvas, request, y + 12);
  const levels = Object.entries(input.tables?.levels ?? {});
  if (levels.length) y = drawLevels(canvas, levels, y + 22, isNarrow);
  if (access && (!(levels.length || canvas.isBare) || request?.stage === 'authorization'))
    y = drawAccess(canvas, access, y + 22, isNarrow);
  if (showsNavigation(canvas) && (isNarrow || bottomOf(area) - y >= 34 + 2 * ROW_HEIGHT))
    y = drawRequests(canvas, Object.entries(input.tables?.requests ?? {}), request?.key, y + 22, isNarrow);
  return y;
}

/** @type {(canvas: Canvas, request: ShownRequestRow | undefined, box: Box) => void} */
function drawSender(canvas, request, box) {
  if (!request) {
    const title = t('No request yet');
    const detail = t('Run a kubectl command to follow it here.');
    drawProgram(canvas, 'api/sender', box, { icon: SquareTerminal, tone: 'you', title, detail, aliases: [] });
    canvas.describe(title);
    return;
  }
  const program = request.client.split('/')[1];
  const component = COMPONENTS[program];
  const name =
    request.agent && program === 'controller-manager'
      ? t('{name} controller', { name: request.agent })
      : (component?.name ?? 'kubectl');
  const action = `${request.verb} ${request.resource} ${request.name}`.trim();
  const origin = request.namespace
    ? t('from {sender}, in the namespace {namespace}', { sender: name, namespace: request.namespace })
    : t('from {sender}', { sender: name });
  drawProgram(canvas, 'api/sender', box, {
    icon: component?.icon ?? SquareTerminal,
    tone: component ? program : 'you',
    title: [action, `${request.verb} ${request.resource}`],
    detail: [origin, name],
    aliases: [`components/${request.client}`],
  });
  canvas.describe(`${action}, ${origin}.`);
}

/**
 * The stages, side by side or one below the other. etcd is outside the API server. Returns where they end.
 *
 * @param {Canvas} canvas
 * @param {ShownRequestRow | undefined} request
 * @param {Stage[]} stages
 * @param {number} top
 * @param {boolean} isNarrow
 */
function drawStages(canvas, request, stages, top, isNarrow) {
  const { area } = canvas;
  const inside = { x: area.x + 10, y: top + 40, width: area.width - (isNarrow ? 20 : 10) };
  const width = isNarrow ? inside.width : (inside.width - 4 * 22) / 5;
  const lines = stages.map((stage) =>
    request
      ? stage.lines.flatMap((line, index) =>
          wrapText(line, { size: index ? 12 : 13, bold: !index, width: width - 24 }).map((text) => ({
            text,
            isFirst: !index,
          })),
        )
      : [],
  );
  const tallest =
    68 + LINE_HEIGHT * Math.max(canvas.isCompact ? 1 : 3, ...lines.map((stageLines) => stageLines.length));
  /** @param {number} index */
  const isBrief = (index) => ['unreached', 'skipped'].includes(stages[index].state);
  let y = inside.y;
  const boxes = isNarrow
    ? lines.map((stageLines, index) => {
        const box = {
          ...inside,
          y: y + (index === 4 ? 8 : 0),
          height: isBrief(index) ? 36 : 40 + LINE_HEIGHT * stageLines.length,
        };
        y = bottomOf(box) + 14;
        return box;
      })
    : grid(inside, 5, { height: tallest, gap: 22 });
  const frame = {
    x: area.x,
    y: top,
    width: isNarrow ? area.width : rightOf(boxes[3]) + 10 - area.x,
    height: bottomOf(boxes[3]) + 10 - top,
  };
  const host = request?.server.split('/')[0];
  const reference = host ? `components/${request?.server}` : undefined;
  const look = {
    tone: 'api-server',
    className: 'tinted',
    reference,
    label: 'API server',
    aliases: ['components/*/api-server'],
  };
  drawCard(canvas, 'api/server', frame, { ...look, layer: 'back' }, () => [
    drawBadge([30, 21], 16, { tone: 'api-server', shape: DoorOpen }),
    canvas.text(53, 21, 'API server', { size: 15, bold: true, color: 'tone' }),
    host && canvas.text(frame.width - 12, 21, host, { size: 12, color: 'soft', anchor: 'end' }),
  ]);
  stages.forEach((stage, index) => {
    const { state } = stage;
    const box = boxes[index];
    const tone = TONES[state];
    const className = state === 'refused' ? 'tinted' : state === 'passed' ? 'outlined' : '';
    const isStoredPod = index === 4 && request?.resource === 'pods' && state === 'passed';
    const aliases = isStoredPod ? [`pods/${request.namespace}/${request.name}`] : [];
    drawCard(
      canvas,
      `api/stages/${index}`,
      box,
      { tone, className, aliases, pale: Boolean(request) && isBrief(index) },
      () => [
        icon(state === 'passed' ? Check : state === 'refused' ? X : stage.icon, 9, 10, 17),
        canvas.text(31, 19, stage.name, { size: 14, bold: true, width: box.width - 34 }),
        isNarrow
          ? canvas.text(box.width - 10, 19, request && isBrief(index) ? stage.lines[0] : stage.question, {
              size: 12,
              color: 'soft',
              anchor: 'end',
            })
          : canvas.text(10, 40, stage.question, {
              ...DETAIL,
              isDetail: canvas.hasCast,
              width: box.width - 14,
            }),
        ...(isNarrow && isBrief(index) ? [] : lines[index]).map(({ text, isFirst }, line) =>
          canvas.text(10, (isNarrow ? 40 : 66) + line * LINE_HEIGHT, text, {
            size: isFirst && widthOf(text, { bold: true }) <= box.width - 14 ? 13 : 12,
            bold: isFirst,
            color: isFirst ? 'tone' : 'ink',
            width: box.width - 14,
          }),
        ),
      ],
    );
    const ends = isNarrow
      ? [port(boxes[index - 1] ?? box, 'bottom'), port(box, 'top')]
      : [port(boxes[index - 1] ?? box, 'right'), port(box, 'left')];
    if (index)
      drawArrow(
        canvas,
        `api/next/${index}`,
        ends.map(({ point }) => point),
        { tone: state === 'unreached' ? undefined : 'api-server' },
      );
    if (request) canvas.describe(`${stage.name}: ${stage.lines.join(', ')}.`);
  });
  return Math.max(bottomOf(frame), bottomOf(boxes[4]));
}

/**
 * The status code, and the message of a refusal.
 *
 * @type {(canvas: Canvas, request: ShownRequestRow, y: number) => number}
 */
function drawAnswer(canvas, request, y) {
  const { area } = canvas;
  const style = { size: 12, mono: true, width: area.width - 24 };
  const lines = request.message ? wrapText(request.message, style).slice(0, 8) : [];
  const box = { ...area, y, height: 40 + (lines.length ? lines.length * LINE_HEIGHT + 2 : 0) };
  drawCard(canvas, 'api/answer', box, { tone: toneOf(request), className: 'tinted' }, () => [
    canvas.text(12, 20, describeOutcome(request), { size: 16, bold: true, color: 'tone' }),
    ...lines.map((line, index) => canvas.text(12, 43 + index * LINE_HEIGHT, line, style)),
  ]);
  canvas.describe(`${describeOutcome(request)}. ${request.message}`);
  return bottomOf(box);
}

/** @type {(object: string[]) => string[]} The names of the default roles are too long for a narrow tile. */
const listTitles = ([kind, name]) => [`${kind} ${name}`, kind];

/**
 * User, binding and role. What is missing is dashed.
 *
 * @type {(canvas: Canvas, access: AccessRow, y: number, isNarrow: boolean) => number}
 */
function drawAccess(canvas, access, y, isNarrow) {
  const { area } = canvas;
  const { user, binding, role, allows } = access;
  const title = t('May {user} {action} now?', { user: shortenUser(user), action: access.needs });
  const answer = binding && allows ? t('Yes.') : t('No.');
  canvas.label('api/access', [area.x, y], [`${title} ${answer}`], {
    size: 14,
    bold: true,
    width: area.width,
  });
  const cells = grid({ ...area, y: y + 14 }, 3, {
    columns: isNarrow ? 1 : 3,
    height: 50,
    gap: isNarrow ? 16 : 34,
  });
  const isAccount = user.startsWith('system:serviceaccount:');
  const links = [
    {
      icon: UserRound,
      exists: true,
      title: listTitles([isAccount ? 'ServiceAccount' : 'User', shortenUser(user)]),
      detail: user === shortenUser(user) ? '' : [user, ''],
    },
    binding
      ? { icon: Link, exists: true, title: listTitles(binding), detail: t('gives the role to this user') }
      : { icon: Link, exists: false, title: t('No RoleBinding'), detail: t('names this user') },
    role
      ? {
          icon: ScrollText,
          exists: allows,
          title: listTitles(role),
          detail: allows
            ? [access.rule, t('allows {action}', { action: access.needs })]
            : t('only {rule}', { rule: access.rule }),
        }
      : {
          icon: ScrollText,
          exists: false,
          title: t('No Role'),
          detail: binding ? t('has the name in the binding') : t('allows {action}', { action: access.needs }),
        },
  ];
  links.forEach(({ exists, ...link }, index) => {
    drawTile(canvas, `api/access/${index}`, cells[index], {
      ...link,
      tone: exists ? 'api-server' : 'fail',
      className: exists ? '' : 'dashed',
    });
    canvas.describe(`${[link.title].flat()[0]}: ${[link.detail].flat()[0]}.`);
    if (!index) return;
    const ends = isNarrow
      ? [port(cells[index - 1], 'bottom'), port(cells[index], 'top')]
      : [port(cells[index - 1], 'right'), port(cells[index], 'left')];
    drawArrow(
      canvas,
      `api/access/${index}/link`,
      ends.map(({ point }) => point),
      binding ? { tone: 'api-server' } : { dashed: true },
    );
  });
  return bottomOf(cells[2]);
}

/**
 * The last requests, newest first. A click shows one. The space on the right is reserved for the caption.
 *
 * @param {Canvas} canvas
 * @param {[string, RecentRequestRow][]} requests
 * @param {string | undefined} shownKey The key of the request whose stages are drawn.
 * @param {number} y
 * @param {boolean} isNarrow
 */
function drawRequests(canvas, requests, shownKey, y, isNarrow) {
  const { area } = canvas;
  if (requests.length < 2) return y - 22;
  drawHeading(canvas, 'api/requests', [area.x, y], t('Recent requests'));
  const count = Math.max(Math.floor((bottomOf(area) - y - 12) / ROW_HEIGHT), isNarrow ? 3 : 2);
  const newest = requests
    .toReversed()
    .sort(([, one], [, other]) => other.at - one.at)
    .slice(0, count);
  const width = isNarrow ? area.width : Math.max(area.width - 360, 520);
  const hasUser = width >= 520;
  newest.forEach(([key, request], index) => {
    const box = { x: area.x, y: y + 12 + index * ROW_HEIGHT, width, height: ROW_HEIGHT - 3 };
    const action = `${request.verb} ${request.resource}`;
    const outcome = describeOutcome(request);
    const left = hasUser ? 236 : 10;
    const options = { act: `scene:cluster:api-server/${key}`, label: `${action}, ${outcome}`, radius: 7 };
    drawCard(
      canvas,
      `api/requests/${key}`,
      box,
      {
        ...options,
        tone: toneOf(request),
        className: key === shownKey ? 'outlined' : '',
      },
      () => [
        hasUser && canvas.text(10, 13, formatInstant(request.at), { size: 12, color: 'soft' }),
        hasUser &&
          canvas.text(76, 13, request.code === 401 ? t('unknown') : shortenUser(request.user), {
            size: 12,
            width: 156,
          }),
        canvas.text(left, 13, [`${action} ${request.name}`, action, `${request.verb} ${request.name}`], {
          size: 12,
          mono: true,
          width: width - left - 20 - widthOf(outcome, { size: 12, bold: true }),
        }),
        canvas.text(width - 10, 13, outcome, { size: 12, bold: true, color: 'tone', anchor: 'end' }),
      ],
    );
  });
  return y + 12 + newest.length * ROW_HEIGHT;
}
