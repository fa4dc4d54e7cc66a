/** One member of etcd on its machine: its role, its term, its election timer and its votes. */
import { CircleHelp, CircleOff, Crown, Database, Snowflake } from 'lucide';
import { inSeconds } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { bottomOf, clamp, port } from '../kit/boxes.js';
import { drawOfferedSwitch } from '../kit/controls.js';
import { icon } from '../kit/icons.js';
import { drawComponent, drawMachine, formatZone } from '../kit/machines.js';
import { isCandidate } from './model.js';

/** @import { IconNode } from 'lucide' */
/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Member, Model } from './model.js' */

export const FULL_SIZE = { width: 256, height: 168 }; // px; with the API server of the machine
export const COMPACT_SIZE = { width: 176, height: 122 };
const API_SERVER_HEIGHT = 28;

/**
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Member} member
 * @param {Box} box
 * @param {boolean} showsZone
 */
export function drawMember(canvas, model, member, box, showsZone) {
  const { name } = member;
  const isFull = box.height >= FULL_SIZE.height;
  const room = drawMachine(canvas, name, box, { note: showsZone ? formatZone(member.zone) : '' });
  const etcdBox = { ...room, y: room.y - 2, height: room.height + 2 - (isFull ? API_SERVER_HEIGHT + 6 : 0) };
  const look = chooseMemberLook(canvas, model, member);
  const term = member.term ? t('term {term}', { term: member.term }) : '';
  const sentence = joinLabel(
    t('etcd on {machine}', { machine: name }),
    look.title[0],
    term,
    ...look.lines.map((line) => line[0]),
  );
  const options = {
    tone: look.tone,
    reference: `components/${name}/etcd`,
    aliases: isFull ? [] : [`components/${name}/api-server`], // the API server has no shape of its own
    label: sentence,
    className: classes('program', member.state === 'off' && 'unpowered'),
    // The members are the subject of the scene, unless their logs are.
    pale: look.tone === 'etcd' && canvas.isInCast('logs/etcd') && !canvas.isInCast(`components/${name}/etcd`),
  };
  const radius = isFull ? 34 : 24;
  const left = 2 * radius + (isFull ? 20 : 10);
  const width = etcdBox.width - left - 6;
  const lines = isFull ? look.lines : [[term], look.lines[0] ?? []].filter((line) => line[0]);
  /** The middle of the title, which depends on whether the lines below it are drawn. */
  const findTop = () => etcdBox.height / 2 - (canvas.isPale ? 0 : lines.length * 9.5);
  canvas.shape(`components/${name}/etcd`, etcdBox, options, () => [
    tag('rect', { class: 'frame', width: etcdBox.width, height: etcdBox.height, rx: 10 }),
    drawDial(canvas, [radius + (isFull ? 9 : 2), etcdBox.height / 2], radius, look),
    canvas.text(
      left,
      findTop(),
      isFull && term ? [...look.title.map((title) => `${title}, ${term}`), ...look.title] : look.title,
      {
        size: isFull ? 15 : 13,
        bold: true,
        width,
      },
    ),
    lines.map((line, index) =>
      canvas.text(left, findTop() + 20 + index * 18, line, {
        size: 12,
        isDetail: true,
        color: line === look.lines[0] ? 'tone' : 'soft',
        bold: isFull && index === 0,
        width,
      }),
    ),
  ]);
  drawOfferedSwitch(canvas, `${name}/etcd`, [etcdBox.x + radius + 2, bottomOf(etcdBox) - 8]);
  canvas.describe(`${sentence}.`);
  if (!isFull) return;
  const server = { ...room, y: bottomOf(etcdBox) + 6, height: API_SERVER_HEIGHT };
  const word = rowOf(canvas.input.projection, 'components', `${name}/api-server`)?.word ?? '';
  const lacksLeader = word === 'serving' && !model.status.leader;
  drawComponent(canvas, `${name}/api-server`, server, {
    detail: lacksLeader ? t('no writes') : word,
    detailColor: word === 'serving' && !lacksLeader ? 'soft' : 'fail',
  });
  canvas.route(`${name}/api-server`, `${name}/etcd`, [port(server, 'top').point, port(etcdBox, 'top').point]);
}

/**
 * @typedef {object} Look
 * @property {string} tone
 * @property {string[]} title Alternative texts, longest first.
 * @property {string[][]} lines The alternative texts for up to two lines.
 * @property {IconNode} [icon] Shown in the dial if there is no timer.
 * @property {number} [left] Microseconds until the election timer expires.
 * @property {number} [timeout]
 * @property {boolean} [isActive]
 */

/** @type {(canvas: Canvas, model: Model, member: Member) => Look} */
function chooseMemberLook(canvas, model, member) {
  const { state, timeout, due } = member;
  const logOnDiskLines = member.log ? [[t('its log stays on disk'), t('log on disk')]] : [];
  if (state === 'off')
    return { tone: 'plain', icon: CircleOff, title: [t('Stopped')], lines: logOnDiskLines };
  if (state === 'crashed')
    return { tone: 'fail', icon: CircleOff, title: [t('Stopped')], lines: logOnDiskLines };
  if (state === 'silent') return { tone: 'wait', icon: CircleHelp, title: [t('No answer')], lines: [] };
  if (state === 'frozen')
    return {
      tone: 'wait',
      icon: Snowflake,
      title: [t('Frozen')],
      lines: [[t('answers nobody'), t('silent')]],
    };
  if (member.role === 'leader') return chooseLeaderLook(model, member);
  const title = [member.role ? t('Follower') : 'etcd'];
  if (!timeout) return { tone: 'etcd', icon: Database, title, lines: [] };
  const timer = { timeout, left: due ? clamp(due - canvas.input.now, 0, timeout) : timeout };
  if (isCandidate(member)) {
    const votes = { count: member.votes?.length ?? 0, needed: model.quorum, all: model.members.length };
    const isPreVote = member.role === 'pre-candidate';
    const count = isPreVote
      ? t('pre-votes: {count}, needs {needed}', votes)
      : t('votes: {count}, needs {needed}', votes);
    return {
      ...timer,
      tone: 'wait',
      isActive: true,
      title: isPreVote ? [t('Pre-candidate'), t('Pre-vote')] : [t('Candidate')],
      lines: [[count, t('{count} of {all} votes', votes)], [t('tries again at 0')]],
    };
  }
  const vote = [
    t('voted for {member}', { member: member.vote }),
    t('vote: {member}', { member: member.vote }),
  ];
  if (member.vote && !member.leader && model.isJustElected)
    return { ...timer, tone: 'etcd', title, lines: [vote, [t('its vote reset the timer')]] };
  if (due) {
    const lines = [[t('hears no heartbeat'), t('no heartbeat')], [t('at 0 it asks for votes')]];
    return { ...timer, tone: 'wait', title, lines };
  }
  const leaderWordings = [t('follows {member}', { member: member.leader })];
  return {
    ...timer,
    tone: 'etcd',
    title,
    lines: [leaderWordings, [t('heartbeats reset the timer'), t('heartbeats reset it')]],
  };
}

/** @type {(model: Model, member: Member) => Look} */
function chooseLeaderLook(model, member) {
  const look = { tone: 'etcd', icon: Crown, isActive: true, title: [t('Leader')] };
  if (model.status.leader !== member.name)
    return { ...look, tone: 'wait', lines: [[t('reaches no majority'), t('no majority')]] };
  if (model.members.length === 1) return { ...look, lines: [[t('the only member'), t('alone')]] };
  const count = model.members.filter(
    (voter) => voter.vote === member.name && voter.term === member.term,
  ).length;
  const votes = { count, all: model.members.length };
  const electionWordings = [t('won {count} of {all} votes', votes), t('{count} of {all} votes', votes)];
  const dutyWordings = [t('orders all writes'), t('takes writes')];
  return {
    ...look,
    lines: model.isJustElected
      ? [electionWordings, dutyWordings]
      : [dutyWordings, [t('heartbeat every 100 ms')]],
  };
}

/**
 * The election timer as a ring that empties, or an icon.
 *
 * @param {Canvas} canvas
 * @param {Point} centre
 * @param {number} radius
 * @param {Look} look
 */
function drawDial(canvas, [cx, cy], radius, { icon: shape, left = 0, timeout = 1, isActive }) {
  if (shape) {
    const size = radius;
    return [
      tag('circle', { class: isActive ? 'badge' : 'dial-face', cx, cy, r: radius }),
      icon(shape, cx - size / 2, cy - size / 2, size, isActive ? 'on-badge' : ''),
    ];
  }
  const isLarge = radius >= 30;
  const ring = { cx, cy, r: radius - 3, 'stroke-width': isLarge ? 7 : 4 };
  return [
    tag('circle', { class: 'dial-face dial-track', ...ring }),
    tag('circle', {
      class: 'dial-left',
      ...ring,
      pathLength: 100,
      'stroke-dasharray': `${((100 * left) / timeout).toFixed(1)} 100`,
      transform: `rotate(-90 ${cx} ${cy})`,
    }),
    canvas.text(cx, cy - (isLarge ? 6 : 0), inSeconds(left), {
      size: isLarge ? 16 : 12,
      bold: true,
      anchor: 'middle',
    }),
    isLarge && canvas.text(cx, cy + 11, t('timer'), { size: 12, color: 'soft', anchor: 'middle' }),
  ];
}
