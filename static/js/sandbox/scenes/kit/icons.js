/** Icons in a drawing, and the name and icon of each component. Its colour is the tone of the same name. */
import { Container, Database, DoorOpen, HeartPulse, RefreshCw, Signpost, Split } from 'lucide';
import { pathsOf } from '../../../shared/icons.js';
import { classes, tag } from '../../../shared/tag.js';

/** @import { IconNode } from 'lucide' */

/** @type {Record<string, {name: string, icon: IconNode}>} */
export const COMPONENTS = {
  'api-server': { name: 'API server', icon: DoorOpen },
  etcd: { name: 'etcd', icon: Database },
  scheduler: { name: 'scheduler', icon: Signpost },
  'controller-manager': { name: 'controller manager', icon: RefreshCw },
  kubelet: { name: 'kubelet', icon: HeartPulse },
  runtime: { name: 'containerd', icon: Container },
  'kube-proxy': { name: 'kube-proxy', icon: Split },
};

/**
 * An icon inside a drawing, with its top left corner at x, y.
 *
 * @param {IconNode} shape
 * @param {number} x
 * @param {number} y
 */
export const icon = (shape, x, y, size = 16, className = '') =>
  tag(
    'g',
    {
      class: classes('glyph', className),
      transform: `translate(${x} ${y}) scale(${(size / 24).toFixed(3)})`,
    },
    pathsOf(shape),
  );
