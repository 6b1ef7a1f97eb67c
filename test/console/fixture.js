// A secure three-node cluster with a shop's tables, a client that loads it, and a browser.
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import cassandra from 'cassandra-driver';
import { chromium } from 'playwright-core';

export const HELENUS = fileURLToPath(new URL('../../tools/bin/helenus', import.meta.url));
const ADMIN_PORT = 7199;
const WAIT_MILLIS = 90_000;
const TIMEOUTS = ['read_request_timeout', 'write_request_timeout', 'range_request_timeout', 'request_timeout'];
const { all, localQuorum } = cassandra.types.consistencies;

export class Cluster {
  #home = mkdtempSync(join(tmpdir(), 'helenus-console-'));
  data = join(this.#home, 'cluster');
  backups = join(this.#home, 'backups');
  superuser = { username: 'cassandra', password: '' };
  /** @type {cassandra.Client | undefined} */
  #client;

  /** @param {string} first the address of the first node */
  constructor(first) {
    const [network, host] = [first.replace(/\d+$/, ''), Number(first.split('.').at(-1))];
    this.nodes = /** @type {[string, string, string]} */ ([0, 1, 2].map((i) => network + (host + i)));
    this.url = `https://${first}:${ADMIN_PORT}/`;
  }

  /** Runs `helenus cluster`. @param {string} command @param {...string} options */
  command(command, ...options) {
    const env = { ...process.env, HOME: this.#home }; // where the command remembers its directory
    return promisify(execFile)(HELENUS, ['cluster', command, '--data', this.data, ...options], { env });
  }

  /** The first two nodes are in `east`, the third is in `west`. @param {string[]} settings as KEY=VALUE */
  async start(settings) {
    mkdirSync(this.backups);
    const sets = [...settings, ...TIMEOUTS.map((name) => `${name}=60s`)].flatMap((setting) => ['--set', setting]);
    await this.command('start', '--secure', '--nodes', 'east:2,west:1', '--first-address', this.nodes[0], ...sets);
    this.superuser.password = /^password *= *(.*)$/m.exec(this.#security('credentials'))?.[1] ?? '';
    this.#client = this.newClient(this.superuser);
    await this.execute(
      "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2, 'west': 1}",
    );
    await this.execute('CREATE TABLE shop.carts (customer text PRIMARY KEY, items list<text>, updated timestamp)');
    await this.execute('CREATE TABLE shop.photos (id int PRIMARY KEY, title text, image blob)');
  }

  /** @param {string} name */
  #security(name) {
    return readFileSync(join(this.data, 'security', name), 'utf8');
  }

  /** @param {{username: string, password: string}} credentials */
  newClient(credentials) {
    return new cassandra.Client({
      contactPoints: [this.nodes[0]],
      localDataCenter: 'east',
      credentials,
      sslOptions: { ca: this.#security('ca.pem') },
      socketOptions: { connectTimeout: WAIT_MILLIS, readTimeout: WAIT_MILLIS },
      isMetadataSyncEnabled: false,
    });
  }

  /** @param {string} statement @param {unknown[]} [values] */
  execute(statement, values, consistency = all) {
    if (!this.#client) throw new Error('The cluster has not been started');
    return this.#client.execute(statement, values, { prepare: values !== undefined, consistency });
  }

  /** Calls an admin route; plain HTTP is allowed from loopback. @param {string} node @param {string} path */
  async post(node, path, parameters = {}) {
    const response = await fetch(`http://${node}:${ADMIN_PORT}${path}`, {
      method: 'POST',
      headers: { Authorization: `Basic ${btoa(`${this.superuser.username}:${this.superuser.password}`)}` },
      body: JSON.stringify(parameters),
    });
    if (!response.ok) throw new Error(`${path} on ${node}: ${await response.text()}`);
  }

  /** Gives every node SSTables of incompressible data. @param {number} mebibytes */
  async addPhotos(mebibytes) {
    for (let id = 0; id < mebibytes * 4; id++) {
      const values = [id, `photo ${id}`, randomBytes(256 << 10)];
      await this.execute('INSERT INTO shop.photos (id, title, image) VALUES (?, ?, ?)', values);
    }
    await Promise.all(this.nodes.map((node) => this.post(node, '/v1/flush', { keyspace: 'shop' })));
  }

  /**
   * Reads and writes carts until the returned function is called. Half of the requests are for one customer.
   * @param {string} hotCustomer @param {() => {reads: number, writes: number}} burst the requests of the next 20 ms
   */
  load(hotCustomer, burst) {
    let isRunning = true;
    const customer = () => (Math.random() < 0.5 ? hotCustomer : `customer ${Math.floor(Math.random() * 1e4)}`);
    const repeat = (/** @type {number} */ length, /** @type {string} */ statement) =>
      Array.from({ length }, () => this.execute(statement, [customer()], localQuorum));
    const ended = (async () => {
      while (isRunning) {
        const { reads, writes } = burst();
        await Promise.all([
          sleep(20),
          ...repeat(reads, 'SELECT * FROM shop.carts WHERE customer = ?'),
          ...repeat(writes, "UPDATE shop.carts SET items = ['lamp'], updated = toTimestamp(now()) WHERE customer = ?"),
        ]);
      }
    })();
    return async () => {
      isRunning = false;
      await ended;
    };
  }

  async stop() {
    await this.#client?.shutdown();
    await this.command('stop');
    rmSync(this.#home, { recursive: true });
  }
}

export function launchBrowser() {
  const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim();
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
}

/**
 * A tab of a new browser profile, which accepts the cluster's own certificate authority.
 * @param {import('playwright-core').Browser} browser @param {import('playwright-core').BrowserContextOptions} options
 */
export async function newTab(browser, options) {
  const defaults = { ignoreHTTPSErrors: true, viewport: { width: 1280, height: 760 } };
  const context = await browser.newContext({ ...defaults, ...options });
  context.setDefaultTimeout(WAIT_MILLIS);
  return context.newPage();
}

/** Fills in the login page. @param {import('playwright-core').Page} tab @param {{username: string, password: string}} user */
export async function submitLogin(tab, { username, password }) {
  await tab.getByLabel('Role', { exact: true }).fill(username);
  await tab.getByLabel('Password').fill(password);
  await tab.getByRole('button', { name: 'Sign in', exact: true }).click();
}
