// Writes through the Node.js driver with a wrong clock; test/cluster/client_clocks.py describes its input and output.
'use strict';
const fs = require('fs');
const readline = require('readline');
const cassandra = require('cassandra-driver');

let offsetMicros = 0;

async function connect() {
  const timestampGeneration = new cassandra.policies.timestampGeneration.MonotonicTimestampGenerator();
  timestampGeneration.getDate = () => Date.now() + Math.round(offsetMicros / 1000);
  const client = new cassandra.Client({
    contactPoints: [process.argv[2]],
    localDataCenter: 'dc1',
    credentials: { username: process.env.HELENUS_USERNAME, password: process.env.HELENUS_PASSWORD },
    sslOptions: { ca: fs.readFileSync(process.env.SSL_CERTFILE), rejectUnauthorized: true },
    socketOptions: { connectTimeout: 60000 },
    queryOptions: { prepare: true, consistency: cassandra.types.consistencies.quorum },
    policies: { timestampGeneration },
  });
  await client.connect();
  return client;
}

async function main() {
  let client;
  for await (const line of readline.createInterface({ input: process.stdin })) {
    if (line === 'connect') {
      await client?.shutdown();
      client = await connect();
      console.log('connected');
      continue;
    }
    const [offset, key, first, count] = line.split(' ').map(Number);
    offsetMicros = offset;
    const results = await Promise.all(
      Array.from({ length: count }, (_, i) => client.execute('UPDATE ks.turns SET v = ? WHERE k = ?', [first + i, key])),
    );
    console.log(results.map(result => result.info.queriedHost.split(':')[0]).join(' '));
  }
  await client?.shutdown();
}

main();
