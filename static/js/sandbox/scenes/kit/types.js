/** What a scene takes, and what it returns. */

/** @import * as protocol from '../../../shared/protocol.js' */
/** @import { Tree } from '../../../shared/tag.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box, Point } from './boxes.js' */

/**
 * The tables of all scenes. A page has those of the open scene, and those that come with any scene.
 *
 * @typedef {protocol.ClusterTables & protocol.ApiServerTables & protocol.CacheTables & protocol.ObjectsTables
 *   & protocol.NodeTables & protocol.SchedulerTables & protocol.NetworkTables & protocol.EtcdTables
 *   & protocol.RoleTables & {system_pods?: protocol.Tables['pods']}} AllTables
 */
/** @typedef {{[Name in keyof AllTables]: Readonly<AllTables[Name]>}} SceneTables */

/**
 * @typedef {object} Input
 * @property {Projection} projection
 * @property {SceneTables | null} tables The rows that only this scene needs, from
 *   k8sarch/explain/scenes/. Null until they have arrived.
 * @property {string} focus What the scene is about: a reference that may contain *, or "".
 * @property {number} now The instant in microseconds.
 * @property {number} width In px. The drawing is never wider.
 * @property {number} height In px. If the drawing is taller, the stage scrolls.
 * @property {number} [compactness] From 0 to 3: how much detail to give up for height; see stage/fit.js.
 * @property {Viewer} viewer
 */

/**
 * The state and permissions of the user that affect the drawing.
 *
 * @typedef {object} Viewer
 * @property {string | null} [selected] A reference.
 * @property {string | null} [highlighted] A pattern of references, for the word under the pointer.
 * @property {string[]} [named] Patterns of what the caption names. These things are marked, and never pale.
 * @property {string[] | null} [cast] Patterns of the few things that the step is about; see lesson/cast.js.
 *   All else is pale. Without a cast, everything is lit.
 * @property {string} [offer] The action of the control that the step asks for, such as "power:off:worker-2".
 * @property {boolean} [hasCaption] Whether a caption lies on the picture.
 * @property {Picks | null} [picks]
 * @property {boolean} [isAsked] A block `point` is open, so the picture must not tell who does what.
 * @property {string[]} [introduced] What a tour has introduced: workers, components and "static-pods".
 * @property {string[]} [blanks] The components that it leaves for the learner to name.
 * @property {boolean} [isRecording] Whether the user cannot change the focus.
 * @property {boolean} [mayAct] Whether machines have a switch.
 * @property {boolean} [mayScale] Whether all workloads have the buttons − and +.
 * @property {boolean} [showsSystem] Whether the system pods are asked for.
 * @property {boolean} [isMoving] Whether dots move: in a recording inside the drawing, or else by stage/flows.js.
 */

/**
 * The things that can be picked to answer a question.
 *
 * @typedef {object} Picks
 * @property {string[]} among Patterns of references.
 * @property {string | null} picked
 * @property {string[]} [right] Patterns of the right answers, once they are revealed.
 */

/**
 * An arrow along which dots travel.
 *
 * @typedef {object} Flow
 * @property {Point[]} points
 * @property {string} tone
 * @property {Box[]} covers The shapes that may lie on top of it.
 * @property {number} [spacing] Between two dots, in px before scaling.
 * @property {number} [offset] Of the first dot, in px before scaling.
 * @property {number} [scale]
 * @property {string} [className] Of its dots.
 */

/**
 * @typedef {object} Drawing
 * @property {Tree[]} trees
 * @property {number} height
 * @property {Record<string, Box>} places Where each thing is, by its reference.
 * @property {(Box & {text: string})[]} texts
 * @property {Box[]} occupied What a caption must not cover.
 * @property {Box} [captionSlot] The room that is kept free for a caption, if the scene has one.
 * @property {number} [scale] Once it has been scaled.
 * @property {Flow[]} flows
 * @property {Record<string, Point[]>} routes The paths of messages, by "sender>receiver".
 * @property {string[]} description The same content in sentences, for screen readers.
 */

/** @typedef {{draw: (input: Input) => Drawing}} Scene */

export {};
