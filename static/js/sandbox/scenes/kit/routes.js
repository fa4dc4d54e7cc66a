/** Finds the path of a message among the routes of a drawing. */

/** @import { Point } from './boxes.js' */

/** @param {string} address */
export const anyMachine = (address) => address.replace(/^[^/]+/, '*');

/**
 * @param {Record<string, Point[]>} routes
 * @param {string} from
 * @param {string} to
 */
export const routeBetween = (routes, from, to) =>
  [from, anyMachine(from)]
    .flatMap((one) => [to, anyMachine(to)].map((other) => routes[`${one}>${other}`]))
    .find(Boolean);
