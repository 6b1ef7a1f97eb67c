// The login page, sign-out and the idle timeout, on a node with authentication and on one without; see run.sh.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { parseArgs } from 'node:util';
import { HELENUS, launchBrowser, newTab, submitLogin } from './fixture.js';

/** @import { Browser, BrowserContextOptions, Page } from 'playwright-core' */

const SUPERUSER = { username: 'cassandra', password: 'a passphrase of the superuser' };
const [ANN, BOB] = [user('ann'), user('bob')];
const VALUE = 'a confidential value';
const STATEMENT = `SELECT (text) '${VALUE}' AS v FROM system.local`;
const IDENTITY = 'spiffe://example.org/ann';

const { values: options } = parseArgs({
  options: { 'first-address': { type: 'string', default: '127.0.0.1' }, screenshots: { type: 'string' } },
});
const closed = options['first-address'];
const open = closed.replace(/\d+$/, (host) => String(Number(host) + 1));
const url = `https://${closed}:7199/`;
const work = mkdtempSync(join(tmpdir(), 'helenus-login-'));
const [certPath, keyPath] = [join(work, 'ann.pem'), join(work, 'ann.key')];

/** @type {Browser} */
let browser;
/** @type {import('node:child_process').ChildProcess[]} */
const nodes = [];
/** Exceptions, policy violations and Basic challenges. @type {string[]} */
const incidents = [];

/** @param {string} username */
function user(username) {
  return { username, password: 'correct horse: battery stäple' };
}

/** @param {string} address @param {string[]} settings */
function startNode(address, ...settings) {
  const args = ['server', '--data', join(work, address), '--address', address, ...settings.map((s) => `--set=${s}`)];
  const node = spawn(HELENUS, args, { env: { ...process.env, HELENUS_SUPERUSER_PASSWORD: SUPERUSER.password } });
  nodes.push(node);
  let output = '';
  return new Promise((resolve, reject) => {
    for (const stream of [node.stdout, node.stderr]) {
      stream.on('data', (text) => (output += text).includes('Helenus is ready') && resolve(undefined));
    }
    node.on('exit', () => reject(new Error(output)));
  });
}

/** @param {string} authorization @param {string} statement */
const post = (authorization, statement) =>
  fetch(`http://${closed}:7199/console/cql`, {
    method: 'POST',
    headers: { Authorization: authorization, 'Content-Type': 'application/json' },
    body: JSON.stringify({ statement }),
  });

/** @param {string} statement */
async function execute(statement) {
  const response = await post(`Basic ${btoa(`${SUPERUSER.username}:${SUPERUSER.password}`)}`, statement);
  assert.equal(response.status, 200, await response.text());
}

/** @param {BrowserContextOptions} settings */
async function newProfile(settings = {}) {
  const tab = await newTab(browser, settings);
  const context = tab.context();
  context.on('weberror', (error) => incidents.push(String(error.error().stack)));
  context.on('console', (message) => /Content Security|Trusted/.test(message.text()) && incidents.push(message.text()));
  context.on('response', (each) => /Basic/.test(each.headers()['www-authenticate'] ?? '') && incidents.push('Basic'));
  return tab;
}

/** @param {Page} tab @param {string} role */
const seeRole = (tab, role) => tab.getByTitle('Logged-in role').filter({ hasText: role }).waitFor();

/** @param {Page} tab @param {string} text */
const seeAlert = (tab, text) => tab.getByRole('alert').filter({ hasText: text }).waitFor();

/** @param {Page} tab @param {string} name */
const click = (tab, name) => tab.getByRole('button', { name, exact: true }).click();

/** @param {Page} tab */
const stored = async (tab) => String(await tab.evaluate('JSON.stringify([localStorage, sessionStorage])'));

/** @param {Page} tab @param {typeof ANN} credentials */
async function signIn(tab, credentials) {
  await tab.goto(url);
  await submitLogin(tab, credentials);
  await seeRole(tab, credentials.username);
}

/** Runs the statement in the editor. @param {Page} tab @returns {Promise<string>} its `Authorization` header */
async function runStatement(tab) {
  await tab.getByRole('link', { name: 'CQL' }).click();
  await tab.getByLabel('CQL statements').fill(STATEMENT);
  const [request] = await Promise.all([tab.waitForRequest(/console\/cql/), click(tab, 'Run')]);
  await tab.getByRole('region', { name: 'History' }).getByText(VALUE).waitFor();
  return request.headers().authorization ?? '';
}

/** @param {Page} tab @param {string} farewell @param {string} authorization */
async function assertSignedOut(tab, farewell, authorization) {
  await seeAlert(tab, farewell);
  assert.doesNotMatch(await tab.content(), /confidential|Logged-in role/);
  assert.doesNotMatch(await stored(tab), /confidential|token/);
  assert.equal((await post(authorization, STATEMENT)).status, 401);
}

/** @param {Page} tab @param {string} name */
async function screenshot(tab, name) {
  if (options.screenshots) await tab.screenshot({ path: join(options.screenshots, `${name}.png`) });
}

before(async () => {
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=ann -addext subjectAltName=URI:${IDENTITY}`;
  execFileSync('openssl', [...request.split(' '), '-out', certPath, '-keyout', keyPath], { stdio: 'ignore' });
  const tls = ['enabled=true', 'require_client_auth=optional', `truststore=${certPath}`];
  [browser] = await Promise.all([
    launchBrowser(),
    startNode(open),
    startNode(
      closed,
      'authenticator=MutualTlsWithPasswordFallbackAuthenticator',
      'console_idle_timeout=10m',
      ...tls.map((setting) => `client_encryption_options.${setting}`),
    ),
  ]);
  for (const { username, password } of [ANN, BOB]) {
    await execute(`CREATE ROLE ${username} WITH LOGIN = true AND PASSWORD = '${password}'`);
  }
  await execute('GRANT SELECT ON ALL MBEANS TO ann');
  await execute(`ADD IDENTITY '${IDENTITY}' TO ROLE 'ann'`);
});

afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  assert.deepEqual(incidents.splice(0), []);
});

after(async () => {
  await browser?.close();
  await Promise.all(nodes.map((node) => node.kill('SIGKILL') && once(node, 'exit')));
  rmSync(work, { recursive: true });
});

test('a wrong password gets a message, and the right one is not stored', async () => {
  const tab = await newProfile();
  assert.equal((await tab.goto(url + 'v1/info'))?.status(), 401);
  await tab.goto(url + '#tables');
  await submitLogin(tab, { ...ANN, password: 'wrong' });
  await seeAlert(tab, 'and/or password are incorrect');
  assert.equal(await tab.getByLabel('Password').inputValue(), '');
  assert.equal(await tab.getByRole('button', { name: 'certificate' }).count(), 0);
  await screenshot(tab, 'login');
  await submitLogin(tab, ANN);
  await tab.getByRole('region', { name: 'Tables' }).waitFor();
  await tab.reload();
  await seeRole(tab, 'ann');
  assert.doesNotMatch(await stored(tab), /horse/);
  assert.deepEqual(await tab.context().cookies(), []);
});

test('signing out ends the session and its history in every tab', async () => {
  const tab = await newProfile();
  const [waiting, later, away] = [
    await tab.context().newPage(),
    await tab.context().newPage(),
    await tab.context().newPage(),
  ];
  await waiting.goto(url);
  await waiting.getByLabel('Password').waitFor();
  await signIn(tab, ANN);
  await Promise.all([later.goto(url), away.goto(url)]);
  for (const other of [waiting, later, away]) {
    await seeRole(other, 'ann');
    await runStatement(other);
  }
  await away.goto(`http://${closed}:9180/health/live`);
  const authorization = await runStatement(tab);
  assert.equal((await post(authorization, STATEMENT)).status, 200);

  await click(tab, 'Sign out');
  await assertSignedOut(tab, 'You have signed out', authorization);
  await away.goBack();
  for (const other of [waiting, later, away]) await assertSignedOut(other, 'has ended', authorization);
  await tab.goBack();
  await submitLogin(tab, ANN);
  await tab.getByRole('link', { name: 'CQL' }).click();
  await tab.getByText('No statements.').waitFor();
});

test('input in any tab postpones the idle timeout, and polling does not', async () => {
  const tab = await newProfile();
  const { clock } = tab.context();
  await clock.install();
  await signIn(tab, ANN);
  const authorization = await runStatement(tab);
  const other = await tab.context().newPage();
  await other.goto(url);
  await seeRole(other, 'ann');
  const poll = () => tab.waitForResponse((response) => response.url().includes('v1/ring') && response.ok());

  await clock.fastForward('09:00');
  const [activity] = await Promise.all([other.waitForResponse(/console\/activity/), other.keyboard.press('Shift')]);
  assert.equal(activity.status(), 200);
  await clock.fastForward('08:00');
  await poll();
  await poll();
  await clock.fastForward('02:00');
  await Promise.all([tab, other].map((each) => each.getByLabel('Password').waitFor()));
  for (const each of [tab, other]) await assertSignedOut(each, 'without activity', authorization);
  await screenshot(tab, 'timed-out');
});

test('a changed password returns to the login page', async () => {
  const carl = user('carl');
  await execute(`CREATE ROLE carl WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '${carl.password}'`);
  const tab = await newProfile();
  await signIn(tab, carl);
  const authorization = await runStatement(tab);
  await execute("ALTER ROLE carl WITH PASSWORD = 'a passphrase that is new'");
  await assertSignedOut(tab, 'has ended', authorization);
});

test('the history that release 1.3 kept is removed before any login', async () => {
  const localStorage = [{ name: 'history / ann', value: JSON.stringify([STATEMENT]) }];
  const tab = await newProfile({
    storageState: { cookies: [], origins: [{ origin: new URL(url).origin, localStorage }] },
  });
  await tab.goto(url + 'console/logo.svg');
  assert.match(await stored(tab), /confidential/);
  await tab.goto(url);
  await tab.getByLabel('Password').waitFor();
  assert.doesNotMatch(await stored(tab), /confidential/);
});

test('a role is told what it may not see', async () => {
  const tab = await newProfile();
  await signIn(tab, ANN);
  await tab.getByRole('link', { name: 'Clients' }).click();
  await tab.getByText(/may not see the requests of other roles.*system_views\.queries/).waitFor();
  await tab.getByText(/may not see the connections of other roles.*system_views\.clients/).waitFor();
  assert.doesNotMatch(await tab.locator('main').innerText(), /No client is connected|No request is running|0 open/);
  await screenshot(tab, 'own-clients');

  await click(tab, 'Sign out');
  await submitLogin(tab, BOB);
  await seeRole(tab, 'bob');
  for (const link of await tab.getByRole('navigation').getByRole('link').filter({ hasNotText: 'CQL' }).all()) {
    await link.click();
    await tab
      .locator('nav [aria-current]')
      .filter({ hasText: await link.innerText() })
      .waitFor();
    await tab.locator('#view[hidden]').waitFor({ state: 'attached' });
    await seeAlert(tab, 'Your role may not see this view. User bob has no SELECT permission on <all mbeans>');
  }
  await runStatement(tab);
});

test('a certificate signs in without a password, and its token is useless without it', async () => {
  const tab = await newProfile({ clientCertificates: [{ origin: new URL(url).origin, certPath, keyPath }] });
  await tab.goto(url);
  await click(tab, 'Use my certificate');
  await seeRole(tab, 'ann');
  const authorization = await runStatement(tab);
  assert.equal((await post(authorization, STATEMENT)).status, 401);
  await execute(`DROP IDENTITY '${IDENTITY}'`);
  await seeAlert(tab, 'has ended');
});

test('a node without authentication shows no login, and keeps the history', async () => {
  const tab = await newProfile();
  await tab.goto(`http://${open}:7199/`);
  await seeRole(tab, 'anonymous');
  await runStatement(tab);
  assert.equal(await tab.getByRole('button', { name: 'Sign out' }).count(), 0);
  const other = await tab.context().newPage();
  await other.goto(`http://${open}:7199/#cql`);
  await other.getByText(VALUE).waitFor();
});
