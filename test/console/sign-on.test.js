// Single sign-on with a real provider and a secure cluster of three; see sign-on.sh. The tests run in order.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import cassandra from 'cassandra-driver';
import { Cluster, launchBrowser, newTab, submitLogin } from './fixture.js';
import { CLIENT_ID, CONFIDENTIAL, IdentityProvider } from './provider.js';

/** @import { Browser, Page } from 'playwright-core' */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const GROUP = 'CN=Engineering,OU=Groups,DC=example';
const SELECT = 'SELECT v FROM shop.items WHERE k = 1';

const { values: options } = parseArgs({ options: { 'first-address': { type: 'string', default: '127.0.0.1' } } });
const cluster = new Cluster(options['first-address']);
const [first, second, third] = cluster.nodes;
const consoles = cluster.nodes.map((node) => cluster.url.replace(first, node));
const provider = new IdentityProvider(first, consoles, { ann: [GROUP], bob: [GROUP] });
const authority = join(cluster.data, 'security', 'ca.pem');
const home = join(cluster.data, '..', 'user');
const tokenFile = join(home, '.helenus', 'token');

/** @type {Browser} */
let browser;
/** A session that stays open throughout. @type {cassandra.Client} */
let session;

/** @param {string[]} args @param {Record<string, string>} variables */
const helenus = (args, variables = {}) =>
  promisify(execFile)(join(ROOT, 'tools/bin/helenus'), args, {
    env: { ...process.env, HOME: home, SSL_CERTFILE: authority, ...variables },
  });

/** @param {string} node @param {string} statement @param {Record<string, string>} [variables] */
const shell = async (node, statement, variables) =>
  (await helenus(['shell', node, '--ssl', '-e', statement], variables)).stdout;

const savedToken = () => /^id_token=(.*)$/m.exec(readFileSync(tokenFile, 'utf8'))?.[1] ?? '';

/** Makes the next tool refresh the token. */
const expireSavedToken = () =>
  writeFileSync(tokenFile, readFileSync(tokenFile, 'utf8').replace(/^expires=.*$/m, 'expires=1'));

/** @param {string} node @param {string} token */
const bearerStatus = async (node, token) =>
  (await fetch(`http://${node}:7199/v1/info`, { headers: { Authorization: `Bearer ${token}` } })).status;

async function useOpenSession() {
  for (const host of session.hosts.values()) {
    assert.equal((await session.execute(SELECT, [], { host })).first().v, 'lamp');
  }
}

/** Errors and policy violations in pages. @type {string[]} */
const incidents = [];

async function openTab() {
  const tab = await newTab(browser, {});
  tab.on('pageerror', (error) => incidents.push(String(error.stack)));
  tab.on('console', (message) => /Content Security|Trusted/.test(message.text()) && incidents.push(message.text()));
  return tab;
}

/** Fills in the provider's login and consent pages. @param {Page} tab @param {string} user */
async function authenticate(tab, user) {
  await tab.locator('[name=login]').fill(user);
  await tab.locator('[name=password]').fill('any');
  await tab.getByRole('button', { name: 'Sign-in' }).click();
  await tab.getByRole('button', { name: 'Continue' }).click();
}

/** @param {Page} tab @param {string} role */
const seeRole = (tab, role) => tab.getByTitle('Logged-in role').filter({ hasText: role }).waitFor();

before(async () => {
  await provider.start();
  mkdirSync(home);
  const settings = [
    `oidc.issuer=${provider.issuer}`,
    `oidc.audience=${CLIENT_ID},${CONFIDENTIAL.client_id}`,
    `oidc.client_id=${CLIENT_ID}`,
    'oidc.create_roles=true',
    `oidc.group_roles="${GROUP}=staff"`,
    'audit_logging_options.enabled=true',
    ...['read_request', 'write_request', 'request'].map((name) => `${name}_timeout=60s`),
  ].flatMap((setting) => ['--set', setting]);
  await cluster.command('start', '--secure', '--nodes', 'datacenter1:3', '--first-address', first, ...settings);
  const statements = [
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}",
    'CREATE TABLE shop.items (k int PRIMARY KEY, v text)',
    "INSERT INTO shop.items (k, v) VALUES (1, 'lamp') IF NOT EXISTS",
    'CREATE TABLE shop.copied (k int PRIMARY KEY, v counter)',
    'CREATE TABLE shop.loaded (k int PRIMARY KEY, v text)',
    'CREATE TABLE shop.counts (k int PRIMARY KEY, n counter)',
    'CREATE ROLE staff',
    'GRANT SELECT ON KEYSPACE shop TO staff',
    'GRANT MODIFY ON KEYSPACE shop TO staff',
    'GRANT SELECT ON ALL MBEANS TO staff',
  ];
  const cqlshrc = join(cluster.data, 'security', 'cqlshrc');
  await helenus(['shell', '--cqlshrc', cqlshrc, '--request-timeout', '90', '-e', statements.join(';')]);
  browser = await launchBrowser();
});

after(async () => {
  await Promise.all([browser?.close(), session?.shutdown(), provider.stop()]);
  await cluster.stop();
});

/** Runs `helenus login`, and opens the URL that it prints. @param {string[]} args @param {Record<string, string>} [variables] */
async function beginLogin(args, variables) {
  const login = helenus(['login', '--issuer', provider.issuer, '--hosts', cluster.nodes.join(), ...args], variables);
  const [prompt] = await Promise.race([
    once(/** @type {NodeJS.EventEmitter} */ (login.child.stdout), 'data'),
    login.then(() => []),
  ]);
  const tab = await openTab();
  await tab.goto(/^Open (\S+)/.exec(prompt)?.[1] ?? '');
  return { login, tab };
}

test('helenus login saves a private token by the device flow, with PKCE', async () => {
  const { login, tab } = await beginLogin(['--client-id', CLIENT_ID]);
  await tab.getByRole('button', { name: 'Continue' }).click();
  await authenticate(tab, 'ann');
  assert.match((await login).stdout, /Saved the token/);
  assert.equal(statSync(tokenFile).mode & 0o777, 0o600);
  await tab.close();
});

test('without a device flow it uses the code flow, and tools outlast the token', async () => {
  const variables = { HELENUS_TOKEN_FILE: join(home, 'bob') };
  provider.offersDeviceFlow = false;
  provider.tokenSeconds = 40;
  const { login, tab } = await beginLogin(['--client-id', CONFIDENTIAL.client_id], {
    ...variables,
    HELENUS_CLIENT_SECRET: CONFIDENTIAL.client_secret,
  });
  await authenticate(tab, 'bob');
  await tab.getByText('return to helenus login').waitFor();
  assert.match((await login).stdout, /Tools renew it/);
  await tab.close();

  // Each tool works for at least 75 s, and a node closes a connection at most 40 + 30 s after its login.
  /** @param {string} name @param {number} length @param {(k: number) => string} line */
  const file = (name, length, line) => {
    writeFileSync(join(home, name), Array.from({ length }, (_, k) => line(k) + '\n').join(''));
    return join(home, name);
  };
  const rows = file('copied.csv', 7500, (k) => `${k},1`);
  const large = file('loaded.csv', 1001, (k) => (k ? `${k},${randomBytes(5000).toString('base64')}` : 'k,v'));
  const load = ['bulk', 'import', '--host', third, '--ssl', '--table', 'shop.loaded', '--input', large];
  const script = helenus(['shell', first, '--ssl'], variables);
  const type = async () => {
    for (let i = 0; i < 1500; i++) {
      script.child.stdin?.write('UPDATE shop.counts SET n = n + 1 WHERE k = 1;\n');
      await sleep(50);
    }
    script.child.stdin?.end();
  };
  await Promise.all([
    script,
    type(),
    shell(second, `COPY shop.copied FROM '${rows}' WITH INGESTRATE = 100 AND CHUNKSIZE = 2`, variables),
    helenus([...load, '--rate', '120k'], variables),
  ]);
  const counts = ['n FROM shop.counts', 'sum(v) FROM shop.copied', 'count(*) FROM shop.loaded'];
  const query = `CONSISTENCY ALL; ${counts.map((each) => `SELECT ${each}`).join(';')}`;
  assert.match(await shell(first, query, variables), / 1500\n[^]* 7500\n[^]* 1000\n/);
  provider.offersDeviceFlow = true;
  provider.tokenSeconds = 3600;
});

test('the shell, nodetool and the bulk tool use it on every node', async () => {
  for (const node of cluster.nodes) {
    const update = "UPDATE shop.items SET v = 'lamp' WHERE k = 1 IF EXISTS";
    assert.match(await shell(node, `${update}; ${SELECT}; LIST ROLES`), /True[^]*lamp[^]*ann[^]*staff/);
    assert.match((await helenus(['node', '-h', node, '--ssl', 'status'])).stdout, /UN /);
  }
  await assert.rejects(helenus(['node', '-h', first, '--ssl', 'flush']), /ann has no EXECUTE permission/);
  const rows = join(home, 'rows.csv');
  writeFileSync(rows, 'k,v\n2,desk\n');
  await helenus(['bulk', 'import', '--host', first, '--ssl', '--table', 'shop.items', '--input', rows]);
  assert.match(await shell(second, 'SELECT v FROM shop.items WHERE k = 2'), /desk/);
});

test('unmodified drivers take it as their password', async () => {
  const attempts = join(home, 'attempts');
  const lines = cluster.nodes.map((node) => [node, 'token', savedToken(), authority, '', ''].join('\t') + '\n');
  writeFileSync(attempts, lines.join(''));
  const { stderr } = await helenus(['version'], { HELENUS_JVM_OPTS: '-XshowSettings:properties' });
  const java = `${/java\.home = (.*)/.exec(stderr)?.[1]}/bin/java`;
  const quiet = '-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider';
  for (const [program = '', ...args] of [
    [java, '-XX:TieredStopAtLevel=1', quiet, '-cp', `${ROOT}/tools/target/lib/*`, `${ROOT}/test/cluster/Logins.java`],
    ['/usr/bin/python3', `${ROOT}/test/drivers/python/logins.py`],
  ]) {
    assert.equal((await promisify(execFile)(program, [...args, attempts])).stdout, 'ok\nok\nok\n');
  }
  session = new cassandra.Client({
    contactPoints: [first],
    localDataCenter: 'datacenter1',
    credentials: { username: 'ann', password: savedToken() },
    sslOptions: { ca: readFileSync(authority) },
    socketOptions: { connectTimeout: 90_000, readTimeout: 90_000 },
  });
  await session.connect();
  await useOpenSession();
});

test('the console signs in on every node, renews its token and signs out', async () => {
  provider.tokenSeconds = 5;
  for (const url of consoles) {
    const tab = await openTab();
    await tab.goto(url + '#tables');
    await tab.getByRole('button', { name: 'Sign in with' }).click();
    await authenticate(tab, 'ann');
    await seeRole(tab, 'ann');
    assert.equal(tab.url(), url + '#tables');
    await tab.waitForResponse((response) => response.url() === `${provider.issuer}/token` && response.ok());
    await tab.waitForResponse((response) => response.url().includes('/v1/ring') && response.ok());
    await tab.getByRole('button', { name: 'Sign out' }).click();
    await tab.getByRole('button', { name: 'Sign in with' }).waitFor();
    await tab.close();
  }
  provider.tokenSeconds = 3600;
  assert.deepEqual(incidents, []);
});

test('the console keeps a rotated refresh token without an ID token, and times out', async () => {
  provider.tokenSeconds = 300;
  const tab = await openTab();
  await tab.clock.install();
  await tab.goto(cluster.url);
  await tab.getByRole('button', { name: 'Sign in with' }).click();
  await authenticate(tab, 'ann');
  await seeRole(tab, 'ann');
  const endpoint = `${provider.issuer}/token`;
  await tab.route(endpoint, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), id_token: undefined } });
  });
  async function refresh() {
    const [response] = await Promise.all([tab.waitForResponse(endpoint), tab.clock.fastForward('05:00')]);
    const issued = (await response.json()).refresh_token;
    await tab.waitForFunction(`JSON.stringify(sessionStorage).includes(${JSON.stringify(issued)})`);
    return { sent: new URLSearchParams(String(response.request().postData())), issued };
  }
  const [earlier, later] = [await refresh(), await refresh()];
  assert.match(String(earlier.sent.get('scope')), /openid/);
  assert.notEqual(earlier.issued, earlier.sent.get('refresh_token'));
  assert.equal(later.sent.get('refresh_token'), earlier.issued);

  await tab.clock.fastForward('05:00');
  await tab.getByText('without activity').waitFor();
  assert.doesNotMatch(String(await tab.evaluate('JSON.stringify([localStorage, sessionStorage])')), /token/);
  await tab.getByRole('button', { name: 'Sign in with' }).click();
  await tab.locator('[name=password]').waitFor(); // although the provider's session is still open
  await tab.close();
  provider.tokenSeconds = 3600;
  assert.deepEqual(incidents, []);
});

test('the console refuses a code that it has not asked for, and still takes passwords', async () => {
  const password = /^password *= *(.*)$/m.exec(readFileSync(join(authority, '..', 'credentials'), 'utf8'))?.[1] ?? '';
  const tab = await openTab();
  await tab.goto(cluster.url);
  await tab.getByRole('button', { name: 'Sign in with' }).click();
  await tab.locator('[name=login]').waitFor();
  await tab.goto(`${cluster.url}?code=planted&state=guessed`);
  await tab.getByText('does not belong to a sign-in from this tab').waitFor();
  await submitLogin(tab, { username: 'cassandra', password });
  await seeRole(tab, 'cassandra');
  await tab.close();
  for (const path of ['console/session', 'console/../v1/info.js', 'v1/info']) {
    assert.equal((await fetch(`http://${first}:7199/${path}`)).status, 401, path);
  }
  assert.deepEqual(incidents, []);
});

test('a new signing key needs no restart, and disturbs no session', async () => {
  const old = savedToken();
  provider.replaceKey();
  expireSavedToken();
  // At the same time, because the provider revokes a refresh token that is used twice.
  for (const output of await Promise.all(cluster.nodes.map((node) => shell(node, SELECT))))
    assert.match(output, /lamp/);
  assert.notEqual(savedToken(), old);
  await useOpenSession();

  provider.requests.length = 0;
  const statuses = await Promise.all(Array.from({ length: 25 }, () => bearerStatus(first, old)));
  assert.deepEqual([...new Set(statuses)], [401]);
  const fetches = provider.requests.filter((path) => path === '/jwks').length;
  assert.ok(fetches >= 1 && fetches <= 5, `${fetches} fetches for 25 tokens with an unknown key`);
});

test('a stopped provider disturbs no session and no login with a known key', async () => {
  await provider.stop();
  assert.equal(await bearerStatus(first, provider.issued[0] ?? ''), 401); // makes a fetch fail
  await useOpenSession();
  const projected = join(home, 'projected');
  writeFileSync(projected, savedToken(), { mode: 0o644 });
  assert.match(await shell(first, SELECT, { HELENUS_TOKEN_FILE: projected }), /lamp/);
  const token = savedToken();
  expireSavedToken();
  await assert.rejects(shell(first, SELECT), /has expired, and the request to .* failed.*helenus login/);

  await cluster.command('restart', third);
  assert.equal(await bearerStatus(third, token), 401);
  await provider.start();
  assert.equal(await bearerStatus(third, token), 200);
  assert.match(await shell(third, SELECT), /lamp/);
});

test('logging out revokes the refresh token', async () => {
  expireSavedToken();
  const copy = readFileSync(tokenFile);
  await helenus(['login', '--logout']);
  await assert.rejects(shell(first, SELECT), /requires a user name/);
  writeFileSync(tokenFile, copy, { mode: 0o600 });
  await assert.rejects(shell(first, SELECT), /invalid_grant/);
});

test('the logs have the causes and the logins, but no token', () => {
  const logs = readdirSync(cluster.data, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(log|out|jsonl?)$/.test(name))
    .map((name) => readFileSync(join(cluster.data, name), 'utf8'))
    .join('\n');
  assert.match(logs, /Refused a token from .*: the issuer has no usable RS256 key/);
  assert.match(logs, /Cannot load the OIDC signing keys/);
  assert.match(logs, /LOGIN SUCCESSFUL with a token of ann, session roles \[staff\]/);
  for (const part of provider.issued.flatMap((token) => token.split('.'))) assert.ok(!logs.includes(part));
});
