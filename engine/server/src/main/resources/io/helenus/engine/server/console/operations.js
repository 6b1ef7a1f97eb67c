// The routes that cover the whole cluster in one response: history, statements, clients, settings and backups.
import { cql, get } from './api.js';

/**
 * @typedef {{unreachable: (string | {node: string, error: string})[], warnings?: string[]}} Partial
 * @typedef {{since: string, until?: string}} Period
 *
 * @typedef {object} HistorySample
 * @property {number} at the start of its step, in milliseconds
 * @property {number} reads_per_second
 * @property {number} writes_per_second
 * @property {number} errors_per_second
 * @property {number} read_p99_micros 0 without requests, as is the next
 * @property {number} write_p99_micros
 * @property {number} data_bytes
 *
 * @typedef {{at: number, kind: string, text: string, nodes: string[]}} ClusterEvent
 * @typedef {{since: number, until: number, step_millis: number, samples: HistorySample[], events: ClusterEvent[]}} History
 * @typedef {{host_id: string, bytes_per_day: number | null, full_in_millis: number | null}} DiskForecast
 *
 * @typedef {object} Partition
 * @property {string} keyspace
 * @property {string} table
 * @property {string | null} partition
 * @property {string | null} token
 * @property {boolean} hidden whether the role may not read the key
 * @property {string[]} nodes
 *
 * @typedef {Partition & {operation: string, requests_per_second: number, at: number}} PastHotPartition
 * @typedef {Partition & {bytes: number, unflushed_bytes: number}} LargePartition
 *
 * @typedef {object} StatementCost
 * @property {string | null} role
 * @property {string | null} statement
 * @property {string | null} keyspace
 * @property {number} calls
 * @property {number} errors
 * @property {number} total_micros
 * @property {number} p99_micros
 * @property {number} rows_read
 * @property {number} tombstones_read
 * @property {number} rows_returned
 * @property {string | null} advice
 *
 * @typedef {object} RunningRequest
 * @property {string} id
 * @property {string} node
 * @property {string | null} role
 * @property {string} address
 * @property {string} statement
 * @property {number} running_micros
 *
 * @typedef {object} Connection
 * @property {string} node
 * @property {string | null} role
 * @property {string} address
 * @property {string | null} driver
 * @property {number} requests
 *
 * @typedef {{node: string, value: string, source: string, problem?: string}} SettingValue
 * @typedef {{name: string, differs: boolean, mutable: boolean, nodes: SettingValue[]}} Setting
 *
 * @typedef {object} Backup
 * @property {string} name
 * @property {string} state
 * @property {string} [started_at]
 * @property {string} [taken_at]
 * @property {string} [finished_at]
 * @property {boolean} [scheduled]
 * @property {unknown[]} [nodes]
 * @property {string} [error]
 *
 * @typedef {{operation: string, name: string, done_bytes?: number, total_bytes?: number}} BackupOperation
 */

/** @param {Record<string, string>} parameters */
const query = (parameters) => new URLSearchParams(parameters).toString();

/** @param {Period} period @returns {Promise<Partial & History>} */
export const history = (period) => get(`v1/history?${query({ ...period, points: '360' })}`);

/** @returns {Promise<Partial & {disks: DiskForecast[]}>} */
export const disks = () => get('v1/history/disks');

/** @param {Period} period @returns {Promise<Partial & {partitions: PastHotPartition[]}>} */
export const hotPartitions = (period) => get(`v1/partitions/hot?${query(period)}`);

/** @returns {Promise<Partial & {complete: boolean, partitions: LargePartition[]}>} */
export const largestPartitions = () => get('v1/partitions/largest');

/** @param {Record<string, string>} parameters @returns {Promise<Partial & {statements: StatementCost[]}>} */
export const statements = (parameters) => get(`v1/statements/top?${query(parameters)}`);

/** @returns {Promise<Partial & {requests: RunningRequest[], own_only?: string}>} */
export const requests = () => get('v1/requests');

/** @returns {Promise<Partial & {connections: Connection[], own_only?: string}>} */
export const connections = () => get('v1/connections');

/**
 * The admin routes refuse changes from a browser, so these are CQL statements.
 * @param {string} command @param {string} target
 */
async function stop(command, target) {
  const { rows, warnings } = await cql({ statement: `${command} '${target.replaceAll("'", "''")}'` });
  return { count: Number(rows?.[0]?.[0]), warnings };
}

/** @param {string} id */
export const cancelRequest = (id) => stop('CANCEL REQUEST', id);

/** @param {boolean} isRole @param {string} owner a role or an address */
export const closeConnections = (isRole, owner) => stop(`CLOSE CONNECTIONS ${isRole ? 'OF' : 'FROM'}`, owner);

/** @returns {Promise<Partial & {settings: Setting[]}>} */
export const settings = () => get('v1/settings/cluster');

/**
 * @typedef {object} Handover
 * @property {string} operation
 * @property {string[]} addresses
 * @property {number} handed_over_percent
 * @property {number} freed_bytes
 * @property {number | null} seconds_left
 * @property {boolean} paused
 */

/** @returns {Promise<{handovers: Handover[]}>} */
export const handovers = () => get('v1/operations/handovers');

/** @returns {Promise<{location: string, backups: Backup[]}>} */
export const backups = () => get('v1/backups');

/** @returns {Promise<{operations: BackupOperation[]}>} */
export const backupStatus = () => get('v1/backups/status');
