/** Describes what the API server, the kubelet, the runtime and the kernel are doing for the pod. */
import { t } from '../../../shared/i18n.js';
import { formatDuration } from './marks.js';
import { hasPod } from './subject.js';

/** @import { Subject } from './subject.js' */

/** @typedef {{program: 'kubelet' | 'runtime' | 'kernel', word: string, tone: string}} Actor */

/**
 * The alternative texts for each program, longest first.
 *
 * @typedef {object} Activity
 * @property {string[]} api
 * @property {string[]} kubelet
 * @property {string[]} runtime
 * @property {string[]} kernel
 * @property {Actor | null} actor Who acts on the container now, and how.
 */

export const USUAL_WORK = {
  kubelet: [t('keeps the pods running'), t('runs pods')],
  runtime: [t('starts and stops containers'), t('runs containers'), t('running')],
  kernel: [t('runs the processes')],
};
const SIGNAL_SHOWN_FOR = 1e6; // µs after the exit that it caused

/**
 * @param {Subject} subject
 * @returns {Activity}
 */
export function describeActivity(subject) {
  const { topic, shutdown, settings, node, now, hasRuntime, isReady } = subject;
  /** @type {Activity} */
  const activity = {
    api: [t('Node: Ready={state}', { state: node?.ready ?? '?' })],
    ...USUAL_WORK,
    actor: null,
  };
  /** @type {(program: Actor['program'], word: string, tone?: string) => void} */
  const setActor = (program, word, tone = program) => {
    activity.actor = { program, word, tone };
  };
  if (!hasPod(subject)) return activity;
  const { pod, container } = subject;
  const storedStatus = pod.status === 'Running' && !isReady ? t('Running, not ready') : pod.status;
  activity.api = [
    pod.gone ? t('the pod is deleted') : t('the pod: {status}', { status: storedStatus }),
    storedStatus,
  ];
  if (topic === 'status' || topic === 'unattended') return activity;
  const lastEndedRun = container.runs.findLast((run) => run.end !== null);
  const isDown = container.state === 'exited';
  if (lastEndedRun && isDown)
    activity.runtime = [
      t('container exited: code {code}', lastEndedRun),
      t('exit code {code}', lastEndedRun),
    ];
  if (topic === 'pull') activity.runtime = [t('cannot pull the image'), t('pull failed')];
  else if (container.state === 'pulling') activity.runtime = [t('pulls the image')];
  if (topic === 'memory' && container.memory.limit)
    activity.kernel = [t('enforces the memory limit'), t('enforces the limit')];
  if (topic === 'probes' && container.state === 'running') {
    activity.kubelet = [t('probes the container'), t('probes')];
    setActor('kubelet', t('probes'));
  }
  if (topic === 'cpu') {
    activity.kernel = [t('enforces the CPU limit'), t('enforces the limit')];
    setActor('kernel', t('throttles'), 'wait');
  }
  if (settings.some((row) => row.stale && row.due !== null))
    activity.kubelet = [t('will update the files'), t('updates files')];
  if (lastEndedRun?.cause === 'memory' && (isDown || now - (lastEndedRun.end ?? now) < 5e6)) {
    activity.kernel = [t('killed it: out of memory'), t('out of memory')];
    setActor('kernel', t('kills'), 'fail');
  } else if (lastEndedRun?.cause === 'probe' && isDown) {
    activity.kubelet = [t('killed it: the probe failed'), t('killed it')];
    setActor('kubelet', t('kills'), 'fail');
  }
  if (container.retry !== null && container.retry >= now) {
    const values = { time: formatDuration(container.retry - now) };
    activity.kubelet = [
      t('back-off: tries again in {time}', values),
      t('tries again in {time}', values),
      t('in {time}', values),
    ];
  }
  if (shutdown && shutdown.begun !== null) {
    const isOver = shutdown.exited !== null && now - shutdown.exited > SIGNAL_SHOWN_FOR;
    activity.kubelet = isOver ? [t('has stopped the container'), t('stopped it')] : [t('stops the pod')];
    if (isOver) activity.actor = null;
    else if (shutdown.signalled !== null)
      setActor('runtime', lastEndedRun?.cause === 'grace' ? 'SIGKILL' : 'SIGTERM');
    else if (shutdown.hook) setActor('kubelet', 'preStop');
  }
  if (!hasRuntime) activity.kubelet = [t('cannot reach the runtime'), t('has no runtime')];
  return activity;
}
