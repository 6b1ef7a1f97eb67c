-- A session in which everything that the shell prints comes from the server, or depends on it.
CREATE KEYSPACE shellsession WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
USE shellsession;
CREATE TYPE place (street text, zip int);
CREATE TABLE every (id int PRIMARY KEY, a ascii, b boolean, bl blob, d date, de decimal, du duration,
  f float, g double, i inet, l list<text>, m map<text, timestamp>, n bigint, s set<int>, si smallint, t text,
  ti time, tn tinyint, ts timestamp, tu tuple<text, int>, u uuid, tuu timeuuid, ud frozen<place>, ve vector<float, 2>, vi varint);
INSERT INTO every (id, a, b, bl, d, de, du, f, g, i, l, m, n, s, si, t, ti, tn, ts, tu, u, tuu, ud, ve, vi)
  VALUES (1, 'ascii', true, 0xcafe, '2024-05-01', 1.50, 1mo2d3h, 1.25, 47.36667, '192.168.0.1',
  ['a', 'it''s, two'], {'x': '2015-05-03 13:30:54.234+0000', 'y': 0}, -5, {3, 1, 2}, 7,
  'say "hi", C:\x é漢', '10:00:01.5', -1, '2015-05-03 13:30:54.234+0000', ('a', null),
  5e8f4a2b-1234-4d5e-9abc-def012345678, 50554d6e-29bb-11e5-b345-feff819cdc9f, {street: 'S', zip: null}, [1, 2.5], 12345678901234567890);
INSERT INTO every (id) VALUES (2);
INSERT INTO every (id, t, l, g) VALUES (3, '', [], NaN);
SELECT * FROM every;
EXPAND ON
SELECT id, t, l, ud FROM every;
EXPAND OFF
COPY every TO STDOUT WITH HEADER = true;
CREATE TABLE rows (p int, c int, s int static, v text, PRIMARY KEY (p, c)) WITH CLUSTERING ORDER BY (c DESC) AND comment = 'some';
COPY rows (p, c, s, v) FROM STDIN;
1,1,5,one
1,2,5,two
2,1,6,"three, or so"
x,1,,
\.
SELECT * FROM rows WHERE p = 1;
PAGING 1
SELECT p, c, v FROM rows;
PAGING
PAGING OFF
SELECT count(*) FROM rows WHERE p = 1;
SELECT count(*), max(c) FROM rows;
SELECT v FROM rows WHERE v = 'one';
SELECT v FROM rows WHERE v = 'one' ALLOW FILTERING;
BEGIN BATCH
  INSERT INTO rows (p, c, v) VALUES (3, 1, 'a');
  DELETE FROM rows WHERE p = 2;
APPLY BATCH;
SELECT p, c, s, v FROM rows;
SELECT * FROM nothing;
SELECT nothing FROM rows;
INSERT INTO rows (p) VALUES (1);
CREATE TABLE rows (p int PRIMARY KEY);
CREATE KEYSPACE shellsession WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
USE nowhere;
DROP TABLE nothing;
DESCRIBE TABLES;
DESCRIBE TYPES
DESCRIBE TYPE place
DESCRIBE TABLE rows
DESCRIBE TABLE nothing
DESCRIBE KEYSPACE shellsession
DESCRIBE FUNCTIONS
DESC rows
SELECT ttl(t), cast(id AS text), token(id) FROM every WHERE id = 1;
TRUNCATE rows;
SELECT * FROM rows;
CONSISTENCY QUORUM
SELECT p FROM rows;
DROP TABLE rows;
DROP KEYSPACE shellsession;
