// A steady load through the Node.js driver; test/cluster/steady_clients.py describes what it prints.
'use strict';
const { setTimeout: sleep } = require('timers/promises');
const cassandra = require('cassandra-driver');

async function main() {
  const client = new cassandra.Client({
    contactPoints: [process.argv[2]],
    localDataCenter: 'dc1',
    keyspace: 'ks',
    credentials: { username: process.env.HELENUS_USERNAME, password: process.env.HELENUS_PASSWORD },
    queryOptions: { prepare: true, consistency: cassandra.types.consistencies.quorum },
  });
  await client.connect();
  if (process.env.REBUILD_TOKEN_MAP) {
    // As in the manual's page on adding nodes.
    const rebuild = () =>
      setImmediate(() => {
        client.metadata.buildTokens(client.hosts);
        client.metadata.refreshKeyspaces().catch(console.error);
      });
    client.on('hostAdd', rebuild).on('hostRemove', rebuild);
  }
  for (let key = 0; ; key++) {
    for (const [number, cql] of process.env.STATEMENTS.split('|').entries()) {
      try {
        const result = await client.execute(cql, [key]);
        console.log(`ok ${number} ${key} ${result.info.queriedHost.split(':')[0]}`);
      } catch (error) {
        console.log(`failed ${number} ${key} ${error.message}`);
      }
    }
    await sleep(50);
  }
}

main();
