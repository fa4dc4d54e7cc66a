import { Canvas } from '../kit/canvas.js';
import { grid, curve, port } from '../kit/boxes.js';
import { component, machine, machinesOf } from '../kit/machines.js';
import { podGrid, podsOn } from '../kit/pods.js';
import { arrow } from '../kit/shapes.js';

/** @param {import('../index.js').Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const workers = machinesOf(input.projection, 'worker');
  const api = { x: 350, y: 40, width: 240, height: 64 };
  component(canvas, 'cp-1/api-server', api, { detail: 'tells all who watch' });
  grid({ ...canvas.area, y: 200 }, workers.length, { height: 280 }).forEach((box, index) => {
    const name = workers[index];
    const room = machine(canvas, name, box);
    component(canvas, `${name}/kubelet`, { ...room, height: 46 }, { detail: 'nothing to do' });
    component(canvas, `${name}/runtime`, { ...room, y: room.y + 52, height: 30 });
    podGrid(canvas, name, podsOn(input.projection, name), { ...room, y: room.y + 90, height: 140 });
    arrow(canvas, `watch/${name}`, curve(port(api, 'bottom'), port(box, 'top')), {
      tone: 'kubelet',
      number: index + 1,
    });
  });
  return canvas.finish(480);
}
