/** The suggestions above the picture of a sandbox. actions/ideas.js carries them out. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { findEtcdLeader, hasShop, listUnvisitedServices } from '../projection/projection.js';

/** @import { Projection } from '../projection/projection.js' */

const WEB_PODS = 5;
const SYSTEM_SERVICE = /^(kube-system\/|default\/kubernetes$)/;

/**
 * The suggestions that make sense now. A machine that is off is switched on before another one is switched off.
 *
 * @param {Projection} projection
 */
export function draw(projection) {
  const { machines = {}, nodes = {}, pods = {} } = projection.tables;
  const names = Object.keys(machines).filter((name) => machines[name].role !== 'outside');
  const deadMachine = names.find((name) => !machines[name].power);
  const workers = names.filter((name) => machines[name].role === 'worker' && name in nodes).sort();
  const worker = workers[1] ?? workers[0];
  const leader = findEtcdLeader(projection)?.machine;
  const webPods = Object.keys(pods).filter((key) => key.startsWith('shop/web-'));
  const buttons = [];
  if (deadMachine) {
    buttons.push(
      drawButton('power', `on:${deadMachine}`, t('Switch {machine} on again', { machine: deadMachine })),
    );
  } else if (worker) {
    buttons.push(drawButton('power', `off:${worker}`, t('Cut the power of {machine}', { machine: worker })));
  }
  if (hasShop(projection) && webPods.length < WEB_PODS)
    buttons.push(drawButton('scale', `scale:${WEB_PODS}`, t('Ask for five web pods')));
  const service = listUnvisitedServices(projection).find((key) => !SYSTEM_SERVICE.test(key));
  if (service && !machines.users)
    buttons.push(
      drawButton(
        'visitors',
        `visitors:${service}`,
        t('Send visitors to {name}', { name: service.split('/')[1] }),
      ),
    );
  const hasSuccessor = names.filter((name) => machines[name].role === 'control-plane').length > 2;
  if (leader && hasSuccessor && !deadMachine)
    buttons.push(drawButton('leader', `leader:${leader}`, t('Switch off the etcd leader')));
  return buttons;
}

/**
 * @param {string} key
 * @param {string} idea
 * @param {string} label
 */
function drawButton(key, idea, label) {
  return tag('button', { key, type: 'button', class: 'control', 'data-act': `idea-${idea}` }, label);
}
