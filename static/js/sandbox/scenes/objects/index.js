/** The Objects scene: the controllers, what the API server stores, and what runs on the machines. */
import { ArrowLeft, DoorOpen, Folder } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, curve, rightOf } from '../kit/boxes.js';
import { Canvas, widthOf } from '../kit/canvas.js';
import { drawBadge } from '../kit/hexagons.js';
import { hidesMachines, showsNavigation } from '../kit/machines.js';
import { drawArrow, drawCard, drawChip, drawHeading } from '../kit/shapes.js';
import { CONTROLLER_HEIGHT, drawControllers, findManager } from './controllers.js';
import { drawMachines, measureMachines } from './machines.js';
import { buildModel, chooseSubject, podsBelow, findOrphans, findRelatedObjects } from './model.js';
import { drawOverview } from './overview.js';
import { drawTree } from './tree.js';

/** @import { TextStyle } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Item } from './model.js' */

const HEADING_HEIGHT = 28; // px
const DIVIDER_HEIGHT = 42; // from the stored objects to the machines

/** @param {Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const { area } = canvas;
  const model = buildModel(input);
  const { root, namespaces, absent } = chooseSubject(model, input.focus);
  const terminatingNamespaces = model.items.filter((item) => item.kind === 'Namespace' && item.deleting);
  const roots = root ? [root] : model.roots.filter((item) => namespaces?.includes(item.namespace) ?? true);
  const related = roots.flatMap((item) => findRelatedObjects(model, item));
  const orphans = root ? findOrphans(model, root) : [];
  const shownPods = root || namespaces ? [...roots.flatMap(podsBelow), ...orphans] : null;
  const machines = measureMachines(canvas, shownPods, root ? related : []);

  let top = area.y;
  const manager = findManager(input);
  // To save space, the machines are left out first if nothing happens there, and else the controllers.
  const needsMachines = machines.isNotable || root?.kind === 'DaemonSet';
  const showsMachines = !canvas.isMinimal || needsMachines;
  const savesRow = canvas.isPhone || canvas.isBare || (canvas.isMinimal && needsMachines);
  const divider = canvas.isCompact ? DIVIDER_HEIGHT - 6 : DIVIDER_HEIGHT;
  const room = bottomOf(area) - (showsMachines ? machines.height + divider : 0);
  const isNamed = manager?.aliases.some((reference) => canvas.isNamed(reference));
  if (manager && (!savesRow || !manager.works || manager.off.length || isNamed)) {
    const items = [...roots, ...roots.flatMap((item) => item.children), ...related, ...terminatingNamespaces];
    drawControllers(canvas, manager, items, top);
    top += CONTROLLER_HEIGHT + 6;
  }
  const recordTop = top - 2;
  top += 2;
  drawStoreHeading(
    canvas,
    top,
    Boolean(root || namespaces),
    root && model.byReference.get(`object/namespaces/${root.namespace}`),
  );
  if (absent && input.tables?.objects) {
    // A phone has no room beside the heading.
    const indent = canvas.isPhone ? 0 : 240;
    if (canvas.isPhone) top += HEADING_HEIGHT;
    drawChip(canvas, 'absent', [area.x + indent, top], t('There is no namespace {name}', { name: absent }), {
      icon: Folder,
      className: 'dashed',
      aliases: [`object/namespaces/${absent}`],
      width: area.width - indent,
    });
  }
  top += HEADING_HEIGHT;
  const bottom = root
    ? drawTree(canvas, model, root, top, room - top, canvas.isBare && needsMachines)
    : drawOverview(canvas, model, namespaces, top, room - top);

  const machinesTop = Math.max(bottom, room) + divider;
  const recordBottom = showsMachines ? machinesTop - divider + 7 : Math.max(bottom + 4, room);
  const record = { x: area.x - 6, y: recordTop, width: area.width + 12, height: recordBottom - recordTop };
  drawCard(canvas, 'objects/record', record, { layer: 'ground', tone: 'etcd', className: 'record' });
  if (!showsMachines) return canvas.finish(Math.max(bottom, recordBottom - 4));
  const heading = hidesMachines(input.projection)
    ? t('Where the record places the pods')
    : root
      ? t('Where these pods run')
      : t('What runs on the machines');
  drawHeading(canvas, 'heading/runs', [area.x, machinesTop - 14], heading);
  drawMachines(canvas, machines, machinesTop);
  if (root?.kind === 'DaemonSet' && machines.columns === machines.hosts.length)
    drawTargets(canvas, root, bottom);
  return canvas.finish(machinesTop + machines.height);
}

/**
 * A line from each pod of a DaemonSet to its machine, if there is nothing between them.
 *
 * @type {(canvas: Canvas, root: Item, bottom: number) => void}
 */
function drawTargets(canvas, root, bottom) {
  for (const { key, target, row } of root.pods) {
    const [from, to] = [canvas.places[`pods/${key}`], canvas.places[`machines/${target}`]];
    if (!from || !to || bottom - bottomOf(from) > 24) continue;
    // It ends at the divider, so that it does not cross the heading.
    const end = { point: [centreOf(to)[0], to.y - DIVIDER_HEIGHT + 12], direction: [0, -1] };
    const points = curve({ point: [centreOf(from)[0], bottom + 2], direction: [0, 1] }, end);
    drawArrow(canvas, `target/${key}`, points, {
      tone: row.node ? `app${row.hue}` : 'wait',
      dashed: !row.node,
    });
  }
}

/**
 * The heading, which represents the API servers, and the button that returns to all workloads.
 *
 * @type {(canvas: Canvas, y: number, isFocused: boolean, namespace?: Item) => void}
 */
function drawStoreHeading(canvas, y, isFocused, namespace) {
  const { area, input } = canvas;
  const isAboutNamespace = namespace && (namespace.deleting || canvas.isInCast(namespace.reference));
  const hasChips = isFocused && (showsNavigation(canvas) || isAboutNamespace);
  const text =
    namespace && !hasChips && !canvas.isPhone
      ? t('API server: objects in etcd, in the namespace {name}', namespace)
      : t('API server: objects in etcd');
  /** @type {TextStyle} */
  const style = { size: 14, bold: true, color: 'tone' };
  const box = { x: area.x, y, width: widthOf(text, style) + 32, height: 22 };
  const aliases = rowsOf(input.projection, 'components')
    .filter(([, row]) => row.program === 'api-server')
    .map(([address]) => `components/${address}`);
  canvas.shape('heading/stores', box, { tone: 'api-server', aliases, radius: 4 }, () => [
    drawBadge([12, 11], 12, { tone: 'api-server', shape: DoorOpen }),
    canvas.text(30, 11, text, style),
  ]);
  if (!hasChips) return;
  const backLabel = canvas.isPhone ? t('All') : t('All workloads');
  const x = rightOf(area) - widthOf(backLabel, { ...style, size: 12 }) - 32;
  drawChip(canvas, 'back', [x, y], backLabel, {
    icon: ArrowLeft,
    act: 'scene:objects:',
    label: t('All workloads'),
  });
  if (!namespace || canvas.isPhone) return;
  const name = t('Namespace {name}', namespace) + (namespace.deleting ? ': Terminating' : '');
  drawChip(canvas, 'namespace', [rightOf(box) + 14, y], name, {
    icon: Folder,
    tone: namespace.deleting ? 'wait' : 'plain',
    width: x - rightOf(box) - 24,
    act: `scene:objects:${namespace.reference}`,
    label: name,
  });
}
