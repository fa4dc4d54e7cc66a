/** All shapes in drawing order; later ones are on top. */
import * as background from './background.js';
import * as machine from './machine.js';
import * as component from './component.js';
import * as strip from './strip.js';
import * as lane from './lane.js';
import * as pod from './pod.js';
import * as tile from './tile.js';
import * as lineage from './lineage.js';

export { background, machine, component, strip, lane, pod, tile, lineage };
