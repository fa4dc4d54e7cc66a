/** Chooses names and font sizes with which components fit into their boxes. Pure. */
import { textWidth } from './tag.js';

/** Long and short names of components. Components have no other names. */
const NAMES = {
  'api-server': ['API server', 'API server'],
  'controller-manager': ['controller-manager', 'manager'],
  'kube-proxy': ['kube-proxy', 'proxy'],
};
const CROWN = 18; // px that the leader's crown takes beside a name
// The widest texts that appear.
const FACTS = { kubelet: '88.8 s ago', runtime: '88 running', 'kube-proxy': 'in step' };

export const nameOf = (program, short = false) => (NAMES[program] ?? [program, program])[short ? 1 : 0];

/** @typedef {{size: number, pad: number, short: boolean, plain?: boolean}} Way */

/**
 * Lay out a row of boxes. Each gets the width of its text and a share of the rest.
 *
 * @param {string[]} programs
 * @param {number} room Without the gaps.
 * @param {Way[]} ways The dearest first.
 * @param {{crowns?: boolean, facts?: boolean}} holds What else a box shows besides its name.
 * @returns {{way: Way, widths: number[]}}
 */
export function fitInRow(programs, room, ways, { crowns = false, facts = false }) {
  const needs = (way) =>
    programs.map((program) => {
      const name = textWidth(nameOf(program, way.short), way.size, !way.plain);
      return (
        2 * way.pad +
        Math.max(
          name + (crowns && mayLead(program) ? CROWN : 0),
          facts ? textWidth(FACTS[program] ?? '', 11) : 0,
        )
      );
    });
  const sum = (widths) => widths.reduce((all, width) => all + width, 0);
  const way = ways.find((each) => sum(needs(each)) <= room) ?? ways[ways.length - 1];
  const least = needs(way),
    spare = (room - sum(least)) / programs.length;
  return { way, widths: least.map((width) => width + spare) };
}

/**
 * Choose one font size and name length for boxes of equal width, so that all machines look the same. Also
 * tells whether a crown fits beside a name.
 *
 * @param {string[]} programs
 * @param {number} width
 * @param {number} pad
 * @param {number[]} sizes Largest first.
 * @param {boolean} hasFacts Whether the crown can be on the line below the name.
 */
export function fitInBox(programs, width, pad, sizes, hasFacts) {
  const fits = (program, size, short, spare) =>
    textWidth(nameOf(program, short), size, true) + 2 * pad + (mayLead(program) ? spare : 0) <= width;
  const ways = [false, true].flatMap((short) => sizes.map((size) => ({ size, short })));
  const { size, short } =
    ways.find((way) => programs.every((each) => fits(each, way.size, way.short, hasFacts ? 0 : CROWN))) ??
    ways[ways.length - 1];
  return { size, short, isBeside: (program) => fits(program, size, short, CROWN) };
}

const mayLead = (program) => /etcd|scheduler|controller-manager/.test(program);
