/** What the database forgets: the processes that have just ended, and where a class was before. Pure. */

const KEPT = 30_000; // ms for which both are shown

/**
 * The machines to draw. Each keeps its place, and a process that starts at the same address takes that place.
 *
 * @param {any[]} before The last result.
 * @param {any[]} processes From the server.
 * @param {number} now In ms.
 */
export function remember(before, processes, now) {
  const machines = new Map();
  const pods = new Map(); // ID of a class → its last pod and machine
  for (const machine of before) {
    const ended = machine.ended ?? now;
    const state = machine.state === 'late' || machine.state === 'dead' ? 'dead' : 'ended';
    if (now - ended < KEPT) machines.set(machine.address, { ...machine, state, ended });
    for (const pod of machine.classes)
      if (!machine.ended || !pods.has(pod.id)) pods.set(pod.id, { pod, machine });
  }
  for (const process of processes) {
    const classes = process.classes.map((pod) => {
      const last = pods.get(pod.id);
      if (last && last.machine.id !== process.id) return { ...pod, from: last.machine.name, moved: now };
      return last && now - last.pod.moved < KEPT ? { ...last.pod, ...pod } : pod;
    });
    machines.set(process.address, { ...process, classes });
  }
  return [...machines.values()];
}
