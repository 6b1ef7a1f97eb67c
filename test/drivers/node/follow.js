// Follows change feeds through the Node.js driver; test/cluster/shared/test_changes.py describes what it prints.
'use strict';
const fs = require('fs');
const { setTimeout: sleep } = require('timers/promises');
const cassandra = require('cassandra-driver');

const { consistencies, responseErrorCodes } = cassandra.types;
const TRANSIENT = [responseErrorCodes.unavailableException, responseErrorCodes.readTimeout];

async function follow(client, table, mode) {
  const cql = `SELECT p, n, operation(), position() FROM CHANGES OF ${table} SINCE ? WITH HEARTBEAT`;
  const options = { prepare: mode === 'prepared', fetchSize: 3, consistency: consistencies.quorum, isIdempotent: true };
  for (let position = null; ; await sleep(50)) {
    try {
      for await (const row of await client.execute(cql, [position], options)) {
        if (position === null) {
          console.log(`${table} ${mode} ready`);
        }
        position = row.position;
        if (row.operation === 'heartbeat') {
          continue;
        }
        if (row.p < 0) {
          return;
        }
        console.log(`${table} ${mode} ${row.p} ${row.n} ${Date.now()}`);
      }
    } catch (error) {
      if (error instanceof cassandra.errors.ResponseError && !TRANSIENT.includes(error.code)) {
        throw error;
      }
      console.error(error.message);
    }
  }
}

async function main() {
  const client = new cassandra.Client({
    contactPoints: [process.argv[2]],
    localDataCenter: 'dc1',
    credentials: { username: process.env.HELENUS_USERNAME, password: process.env.HELENUS_PASSWORD },
    sslOptions: { ca: fs.readFileSync(process.env.SSL_CERTFILE), rejectUnauthorized: true },
    socketOptions: { connectTimeout: 60000 },
  });
  await client.connect();
  for (const table of ['two.events', 'three.events']) {
    await Promise.all(['prepared', 'plain'].map(mode => follow(client, table, mode)));
  }
  await client.shutdown();
}

main();
