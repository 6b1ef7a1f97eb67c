// Takes the manual's picture of a cluster under a minute of varying load. Run it on an idle machine.
//
//   node test/console/picture.js FIRST_ADDRESS tools/manual/operate/console.png
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, launchBrowser, newTab, submitLogin } from './fixture.js';

const [first = '127.0.0.1', path = 'console.png'] = process.argv.slice(2);
const cluster = new Cluster(first);
const browser = await launchBrowser();
try {
  await cluster.start(['cluster_name=Shop']);
  await cluster.addPhotos(24);
  const wave = (/** @type {number} */ seconds) => Math.sin((Date.now() / 1000 / seconds) * 2 * Math.PI);
  const stop = cluster.load('ada', () => ({ reads: 20 + 4 * wave(47) + 2 * wave(13), writes: 9 + 2 * wave(31) }));
  await sleep(20_000); // the JIT compiler warms up
  const page = await newTab(browser, { colorScheme: 'dark' });
  await page.goto(cluster.url);
  await submitLogin(page, cluster.superuser);
  await sleep(66_000);
  await page.screenshot({ path });
  await stop();
} finally {
  await browser.close();
  await cluster.stop();
}
