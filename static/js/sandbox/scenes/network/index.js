import { Canvas } from '../kit/canvas.js';

/** @param {import('../index.js').Input} input */
export const draw = (input) => new Canvas(input).finish(0);
