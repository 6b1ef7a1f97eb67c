// Background work on all nodes: compactions, handovers of token ranges, streams and repairs.
import * as api from '../api.js';
import { h, update } from '../dom.js';
import { ago, bytes, count, duration, NONE, sum } from '../format.js';
import * as operations from '../operations.js';
import { badge, card, missingNodes, notice, progress, table } from '../widgets.js';

const FINISHED_REPAIRS_MAX = 10;

/** @type {Record<string, Parameters<typeof badge>[0]>} */
const REPAIR_TONES = { running: 'warn', completed: 'good', failed: 'bad' };

/**
 * Lists items of all nodes, each with its node's address.
 * @template T @param {api.NodeReports[]} nodes @param {(reports: api.Reports) => T[] | undefined} items
 */
const ofAll = (nodes, items) =>
  nodes.flatMap(({ address, reports }) => ((reports && items(reports)) ?? []).map((item) => ({ node: address, item })));

/** @param {{bytes_done: number, bytes_total: number}} task */
const bytesDone = (task) => `${bytes(task.bytes_done)} of ${bytes(task.bytes_total)}`;

/** @param {api.NodeReports[]} nodes */
function compactions(nodes) {
  const pending = ofAll(nodes, (reports) => Object.values(reports.compactions?.pending ?? {}));
  const list = table(
    ofAll(nodes, (reports) => reports.compactions?.running.concat(reports.compactions.index_builds)),
    [
      { title: 'Node', cell: ({ node }) => node },
      { title: 'Kind', cell: ({ item }) => item.kind },
      { title: 'Table', style: 'wide', cell: ({ item }) => `${item.keyspace}.${item.table}` },
      { title: 'Read', style: 'number', cell: ({ item }) => bytesDone(item) },
      { title: 'Progress', cell: ({ item }) => progress(item.bytes_done, item.bytes_total) },
    ],
    'No compaction is running.',
  );
  return card('Compactions', `${count(sum(pending, ({ item }) => item))} pending`, list);
}

/** @param {operations.Handover[]} running */
function handovers(running) {
  const list = table(
    running,
    [
      { title: 'Nodes', style: 'wide', cell: (each) => each.addresses.join(', ') },
      { title: 'Operation', cell: (each) => each.operation },
      { title: 'State', cell: (each) => (each.paused ? badge('warn', 'paused') : badge('plain', 'running')) },
      { title: 'Space freed', style: 'number', cell: (each) => bytes(each.freed_bytes) },
      {
        title: 'Time left',
        style: 'number',
        cell: (each) => (each.seconds_left === null ? NONE : duration(each.seconds_left * 1000)),
      },
      { title: 'Handed over', cell: (each) => progress(each.handed_over_percent, 100) },
    ],
    'No token ranges are being handed over.',
  );
  return card('Handovers', 'token ranges that move in steps', list);
}

/** @param {api.NodeReports[]} nodes */
function streams(nodes) {
  const incoming = ofAll(nodes, (reports) => reports.streams?.receiving).map(({ node, item }) => ({
    node,
    direction: 'Receiving',
    detail: [item.operation, item.error].filter(Boolean).join(', '),
    transferred: bytesDone(item),
    rate: item.bytes_per_second == null ? NONE : `${bytes(item.bytes_per_second)}/s`,
    remaining: item.seconds_left ? duration(item.seconds_left * 1000) : NONE,
    progress: progress(item.bytes_done, item.bytes_total),
  }));
  const outgoing = ofAll(nodes, (reports) => reports.streams?.sending).map(({ node, item }) => ({
    node,
    direction: 'Sending',
    detail: `${item.table} to ${item.address}`,
    transferred: bytes(item.bytes_sent),
    rate: null,
    remaining: null,
    progress: null,
  }));
  const list = table(
    [...incoming, ...outgoing],
    [
      { title: 'Node', cell: (stream) => stream.node },
      { title: 'Direction', cell: (stream) => stream.direction },
      { title: 'Operation', style: 'wide', cell: (stream) => stream.detail },
      { title: 'Transferred', style: 'number', cell: (stream) => stream.transferred },
      { title: 'Rate', style: 'number', cell: (stream) => stream.rate },
      { title: 'Time left', style: 'number', cell: (stream) => stream.remaining },
      { title: 'Progress', cell: (stream) => stream.progress },
    ],
    'No data is being streamed.',
  );
  const paced = nodes.flatMap(({ address, reports }) =>
    reports?.streams?.pacing ? [notice('warn', `${address}: ${reports.streams.pacing}`)] : [],
  );
  return card('Streams', '', list, paced);
}

/** @param {api.NodeReports[]} nodes */
function repairs(nodes) {
  const jobs = ofAll(nodes, (reports) => reports.repair?.jobs).sort((a, b) => b.item.started_at - a.item.started_at);
  const running = jobs.filter(({ item }) => item.state === 'running');
  const finished = jobs.filter(({ item }) => item.state !== 'running').slice(0, FINISHED_REPAIRS_MAX);
  const list = table(
    [...running, ...finished],
    [
      { title: 'Node', cell: ({ node }) => node },
      { title: 'State', cell: ({ item }) => badge(REPAIR_TONES[item.state] ?? 'plain', item.state) },
      {
        title: 'Tables',
        style: 'wide',
        cell: ({ item }) => [item.table_names.join(', '), h('div', { class: 'muted' }, item.message)],
      },
      { title: 'Started', style: 'number', cell: ({ item }) => ago(Date.now() - item.started_at) },
      { title: 'Rows repaired', style: 'number', cell: ({ item }) => count(item.rows) },
      { title: 'Progress', cell: ({ item }) => progress(item.segments_done, item.segments) },
    ],
    'No repair has run since the nodes started.',
  );
  return card('Repairs', `${count(running.length)} running`, list);
}

export function activity() {
  const element = h('div', { class: 'stack' });
  return {
    title: 'Activity',
    element,
    async refresh() {
      const [nodes, moving] = await Promise.all([
        api.reports('compactions', 'streams', 'repair'),
        operations.handovers(),
      ]);
      update(
        element,
        missingNodes(nodes),
        moving.handovers.length > 0 && handovers(moving.handovers),
        compactions(nodes),
        streams(nodes),
        repairs(nodes),
      );
    },
  };
}
