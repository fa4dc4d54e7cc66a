/** The component whose work the learner does in a role. */

/** @import { Input } from './types.js' */

/**
 * The program whose work the learner does now, or "".
 *
 * @param {Pick<Input, 'tables'>} scene
 */
export function findLearnerProgram({ tables }) {
  const role = tables?.role?.now;
  return role && role.round > 0 && role.state !== 'over' ? role.program : '';
}
