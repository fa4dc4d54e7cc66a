/** The pod that the scene shows: its sandbox, its volumes, and one of its containers in detail. */
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { bottomOf, clamp } from '../kit/boxes.js';
import { fitText, SOFT, TONED, widthOf } from '../kit/canvas.js';
import { drawHexagon, drawSlip } from '../kit/hexagons.js';
import { hidesMachines } from '../kit/machines.js';
import { drawCard } from '../kit/shapes.js';
import { drawPullPanel, drawRestartsPanel } from './attempts.js';
import { drawProbesPanel } from './probes.js';
import { drawCpuPanel, drawGauges, GAUGES_HEIGHT, drawMemoryPanel } from './resources.js';
import { drawSettingsPanel } from './settings.js';
import {
  drawShutdownPanel,
  drawStartPanel,
  drawStatusPanel,
  drawUnattendedPanel,
  wasRouted,
} from './steps.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, Wordings } from '../kit/canvas.js' */
/** @import { Panel } from './marks.js' */
/** @import { Container, PodSubject, Subject } from './subject.js' */

/** @type {Record<string, Panel>} The panel of the main container, by topic. */
const PANELS = {
  cpu: drawCpuPanel,
  memory: drawMemoryPanel,
  probes: drawProbesPanel,
  pull: drawPullPanel,
  restarts: drawRestartsPanel,
  settings: drawSettingsPanel,
  shutdown: drawShutdownPanel,
  start: drawStartPanel,
  status: drawStatusPanel,
  unattended: drawUnattendedPanel,
};
const ROW_HEIGHT = 32; // px for each of the other containers, and for the sandbox
const ROWS_MAX = 3;
export const PANEL_HEIGHT = 160; // px in a narrow drawing

/**
 * The height of the rows below the main container.
 *
 * @param {Subject} subject
 */
export const rowsHeight = ({ containers }) =>
  ROW_HEIGHT * (Math.min(Math.max(containers.length - 1, 0), ROWS_MAX) + 1);

/**
 * The height that a panel needs. The gauges are only drawn below it if they fit.
 *
 * @param {PodSubject} subject
 */
function minPanelHeight({ topic, container, settings: rows }) {
  /** @type {Record<string, number>} */
  const heights = {
    probes: 24 + 38 * container.probes.length,
    restarts: 20 + 24 * container.runs.length,
    settings: 60 * rows.length,
    unattended: 100,
    cpu: 140,
  };
  return heights[topic] ?? Infinity;
}

/**
 * The height of the panel in a bare drawing.
 *
 * @param {PodSubject} subject
 */
export function barePanelHeight(subject) {
  const { topic, shutdown } = subject;
  const isLow = ['start', 'status'].includes(topic) || (shutdown && !wasRouted(shutdown));
  return topic === 'unattended' ? 52 : isLow ? 110 : clamp(minPanelHeight(subject), 68, PANEL_HEIGHT);
}

/**
 * The state of a container in a word, and its tone.
 *
 * @type {(container: Container, hasPower: boolean) => [word: string, tone: string]}
 */
function describeContainerState({ state, reason, code, ready, role, retry }, hasPower) {
  if (!hasPower) return [t('stopped'), 'plain'];
  if (state === 'running')
    return ready || role === 'init' ? [t('running'), 'ok'] : [t('running, not ready'), 'wait'];
  if (state === 'stopping') return [t('stopping'), 'wait'];
  if (state === 'pulling') return [t('pulling the image'), 'wait'];
  if (state === 'exited' && retry && !reason)
    return code === 0 ? [t('back-off'), 'wait'] : ['CrashLoopBackOff', 'fail'];
  if (state === 'exited') return [reason || t('exit code {code}', { code }), code ? 'fail' : 'plain'];
  return [reason || t('not started'), /Err|BackOff|Invalid/.test(reason) ? 'fail' : 'wait'];
}

/**
 * Returns the box of the main container.
 *
 * @param {Canvas} canvas
 * @param {Box} box
 * @param {PodSubject} subject
 */
export function drawOpenedPod(canvas, box, subject) {
  const { key, pod, container, usage, topic, host } = subject;
  const name = key.slice(key.indexOf('/') + 1);
  const note = pod.gone ? t('deleted') : t('restarts: {count}', { count: pod.restarts });
  const hasNote = pod.gone || pod.restarts > 0 || !canvas.hasCast;
  const isWide = box.width > 420;
  const isRunning = host.power && ['running', 'stopping'].includes(container.state);
  const label = joinLabel(t('Pod {name} on {node}', { name: key, node: subject.machine }), pod.status);
  const options = {
    layer: /** @type {const} */ ('back'),
    tone: subject.tone,
    reference: `pods/${key}`,
    label,
    className: classes('opened-pod', pod.gone ? 'dashed' : 'outlined', !host.power && 'unpowered'),
  };
  drawCard(canvas, `pods/${key}`, box, options, () => [
    hidesMachines(canvas.input.projection)
      ? tag('g', { transform: 'translate(15 10)' }, drawSlip({ width: 18, height: 22 }))
      : tag('g', { class: classes('runs', !isRunning && 'is-starting') }, drawHexagon([24, 21], 22)),
    canvas.text(42, 21, [t('Pod {name}', { name }), name], {
      size: isWide ? 14 : 12,
      bold: true,
      width: box.width - (isWide ? 142 : 48),
    }),
    isWide && hasNote && canvas.text(box.width - 14, 21, note, { ...SOFT, anchor: 'end' }),
  ]);
  const pad = isWide ? 14 : 6;
  const mainBox = {
    x: box.x + pad,
    y: box.y + 42,
    width: box.width - 2 * pad,
    height: box.height - 42 - rowsHeight(subject) - pad,
  };
  const [word, tone] = describeContainerState(container, host.power);
  const className = classes('inside-pod', !host.power && 'unpowered');
  const hasFooter = usage && mainBox.height - 48 - GAUGES_HEIGHT >= minPanelHeight(subject);
  const frame = container.state === 'waiting' ? 'dashed' : tone !== 'ok' && 'outlined';
  const aliases = subject.shutdown?.request ? [`request/${subject.shutdown.request}`] : [];
  drawCard(
    canvas,
    `container/${key}/${container.name}`,
    mainBox,
    { tone, aliases, className: classes(className, frame) },
    () => {
      const room = mainBox.width - 36 - widthOf(word, TONED);
      const style = { size: 14, bold: true, width: room };
      const title = fitText([t('container {name}', container), container.name], style);
      const rest = room - widthOf(title, style) - 10;
      const body = {
        x: 14,
        y: 40,
        width: mainBox.width - 28,
        height: mainBox.height - 48 - (hasFooter ? GAUGES_HEIGHT : 0),
      };

      return [
        canvas.text(14, 19, title, style),
        rest > 90 &&
          canvas.text(
            24 + widthOf(title, style),
            19,
            [container.image, container.image.replace(/.*\//, '')],
            {
              ...SOFT,
              mono: true,
              width: rest,
            },
          ),
        canvas.text(mainBox.width - 14, 19, word, { ...TONED, anchor: 'end' }),
        PANELS[topic](canvas, body, subject),
        hasFooter && drawGauges(canvas, { ...body, y: bottomOf(body) }, subject),
      ];
    },
  );
  buildLowerRows(subject).forEach(({ title, words, tone: rowTone, isMissing }, index) => {
    const place = { ...mainBox, y: bottomOf(mainBox) + 6 + ROW_HEIGHT * index, height: ROW_HEIGHT - 6 };
    const shape = { tone: rowTone, radius: 8, className: classes(className, isMissing && 'dashed') };
    const style = { size: 12, bold: true, width: place.width / 2 };
    drawCard(canvas, `row/${key}/${index}`, place, shape, () => [
      canvas.text(14, 13, title, style),
      canvas.text(place.width - 14, 13, words, {
        size: 12,
        color: 'tone',
        anchor: 'end',
        width: place.width - 38 - widthOf(fitText(title, style), style),
      }),
    ]);
  });
  canvas.describe(
    `${label}, ${note}.`,
    ...subject.containers.map(
      (listed) => `${t('container {name}', listed)}: ${describeContainerState(listed, host.power)[0]}.`,
    ),
    container.message,
    ...subject.settings.filter((row) => row.stale).map((row) => t('{name} has an outdated value.', row)),
  );
  return mainBox;
}

/**
 * The other containers and the sandbox.
 *
 * @type {(subject: PodSubject) => {title: Wordings, words: Wordings, tone: string, isMissing: boolean}[]}
 */
function buildLowerRows({ containers, container, pod, host }) {
  const others = containers.filter((other) => other !== container);
  const shown = others.length > ROWS_MAX ? others.slice(0, ROWS_MAX - 1) : others;
  const rows = shown.map((other) => {
    const [words, tone] = describeContainerState(other, host.power);
    const title = [`${other.role === 'main' ? t('container') : other.role} ${other.name}`, other.name];
    return { title, words, tone, isMissing: other.state === 'waiting' };
  });
  if (shown !== others) {
    const title = [t('{count} more', { count: others.length - shown.length })];
    rows.push({ title, words: '', tone: 'plain', isMissing: false });
  }
  const sandboxText = t('pause container, address {ip}', pod);
  const volumes = t('volumes: {names}', { names: pod.volumes.map((volume) => volume.name).join(', ') });
  const words = [
    ...(pod.volumes.length ? [`${sandboxText} · ${volumes}`, `${pod.ip} · ${volumes}`] : []),
    sandboxText,
    pod.ip,
  ];
  return [
    ...rows,
    { title: t('sandbox'), words: pod.sandbox ? words : t('none'), tone: 'plain', isMissing: !pod.sandbox },
  ];
}
