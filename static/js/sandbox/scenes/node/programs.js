/** Describes what the API server, the kubelet, the runtime and the kernel are doing for the pod. */
import { t } from '../../i18n.js';
import { duration } from './marks.js';
import { lastEnded } from './subject.js';

/**
 * The alternative texts for each of them, longest first, and `actor`: who acts on the container now, and how.
 *
 * @param {import('./subject.js').Subject} subject
 */
export function activityOf({ pod, container, topic, shutdown, settings, node, now, hasRuntime, isReady }) {
  const found = {
    api: [t('Node: Ready={state}', { state: node?.ready ?? '?' })],
    kubelet: [t('keeps the pods running'), t('runs pods')],
    runtime: [t('starts and stops containers'), t('runs containers'), t('running')],
    kernel: [t('runs the processes')],
    /** @type {{program: string, word: string, tone: string} | null} */
    actor: null,
  };
  const acts = (program, word, tone = program) => {
    found.actor = { program, word, tone };
  };
  if (!pod) return found;
  const stored = pod.status === 'Running' && !isReady ? t('Running, not ready') : pod.status;
  found.api = [pod.gone ? t('the pod is deleted') : t('Pod: {status}', { status: stored }), stored];
  if (topic === 'status' || topic === 'unattended') return found;
  const ended = lastEnded(container);
  const isDown = container.state === 'exited';
  if (ended && isDown)
    found.runtime = [t('container exited: code {code}', ended), t('exit code {code}', ended)];
  if (topic === 'pull') found.runtime = [t('cannot pull the image'), t('pull failed')];
  else if (container.state === 'pulling') found.runtime = [t('pulls the image')];
  if (topic === 'memory' && container.memory.limit)
    found.kernel = [t('enforces the memory limit'), t('enforces the limit')];
  if (topic === 'probes' && container.state === 'running') {
    found.kubelet = [t('probes the container'), t('probes')];
    acts('kubelet', t('probes'));
  }
  if (topic === 'cpu') {
    found.kernel = [t('enforces the CPU limit'), t('enforces the limit')];
    acts('kernel', t('throttles'), 'wait');
  }
  if (settings.some((row) => row.stale && row.due !== null))
    found.kubelet = [t('will update the files'), t('updates files')];
  if (ended?.cause === 'memory' && (isDown || now - ended.end < 5e6)) {
    found.kernel = [t('killed it: out of memory'), t('out of memory')];
    acts('kernel', t('kills'), 'fail');
  } else if (ended?.cause === 'probe' && isDown) {
    found.kubelet = [t('killed it: the probe failed'), t('killed it')];
    acts('kubelet', t('kills'), 'fail');
  }
  if (container.retry !== null) {
    const values = { time: duration(container.retry - now) };
    found.kubelet = [
      t('back-off: tries again in {time}', values),
      t('tries again in {time}', values),
      t('in {time}', values),
    ];
  }
  if (shutdown && shutdown.begun !== null) {
    found.kubelet = [t('stops the pod')];
    if (shutdown.signalled !== null) acts('runtime', ended?.cause === 'grace' ? 'SIGKILL' : 'SIGTERM');
    else if (shutdown.hook) acts('kubelet', 'preStop');
  }
  if (!hasRuntime) found.kubelet = [t('gets no answer from the runtime'), t('no answer')];
  return found;
}
