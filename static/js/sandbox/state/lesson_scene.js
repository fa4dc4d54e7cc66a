/**
 * Shows the scene that a lesson names: that of a prediction, of the stop at which the clock is paused, or of
 * the open part. Each is shown once, when it begins, so the learner can always switch to another.
 */
import { setScene } from './scene.js';
import { findCurrentTurningPoint } from './turning_points.js';

/** @import { Verdict } from '../connection/protocol.js' */
/** @import { Page } from './page.js' */

/**
 * @param {Page} page
 * @param {Verdict | null} [verdict] A new verdict, which names the scene of the open part.
 */
export function followLesson(page, verdict) {
  const { cues } = page.scene;
  if (verdict?.scene) cues.part = [String(verdict.parts.length), ...verdict.scene];
  const { among: candidates = [], scene } = page.selection.picks ?? {};
  const point = findCurrentTurningPoint(page);
  if (candidates.length || scene) {
    const [, name = page.scene.name, focus = page.scene.focus] = cues.part;
    if (cues.moment !== 'pick') setScene(page, ...(scene ?? chooseSceneForPicks(candidates, name, focus)));
    Object.assign(cues, { moment: 'pick', shownPart: '' });
  } else if (point?.scene) {
    if (cues.moment !== point.number) setScene(page, point.scene, point.focus ?? '');
    cues.moment = point.number;
  } else {
    const [number = '', name, focus] = cues.part;
    if (number && number !== cues.shownPart) setScene(page, name, focus);
    Object.assign(cues, { moment: '', shownPart: number });
  }
}

/**
 * A scene that draws all candidates of a prediction: the given one if it does, or else the cluster.
 *
 * @param {string[]} candidates References of machines or components.
 * @param {string} name
 * @param {string} focus
 * @returns {[string, string]}
 */
function chooseSceneForPicks(candidates, name, focus) {
  const allStartWith = (/** @type {string} */ prefix) =>
    candidates.every((reference) => reference.startsWith(prefix));
  if (name === 'scheduler' && allStartWith('machines/worker-')) return [name, focus];
  if (name === 'etcd' && allStartWith('machines/cp-')) return [name, focus];
  return [
    'cluster',
    candidates.some((reference) => reference.startsWith('machines/cp-')) ? 'control-plane' : '',
  ];
}
