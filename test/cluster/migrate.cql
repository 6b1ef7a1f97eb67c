-- The schema, roles and special rows of the migration tests. Valid in Cassandra 5.0 and Helenus; a statement ends with
-- a semicolon at the end of a line. The tests create the keyspace "shop" first.
CREATE TYPE shop.zone (lat double, lon double);
CREATE TYPE shop.address (street text, "Zip" int, zone frozen<zone>);
CREATE FUNCTION shop.plus(a int, b int) CALLED ON NULL INPUT RETURNS int LANGUAGE java AS 'return a + b; // it''s $$';
CREATE FUNCTION shop.street(a address, l list<int>) RETURNS NULL ON NULL INPUT RETURNS text LANGUAGE java
  AS 'return a.getString("street");';
CREATE AGGREGATE shop.total(int) SFUNC plus STYPE int INITCOND 0;

CREATE TABLE shop.types (k int PRIMARY KEY, ascii_ ascii, bigint_ bigint, blob_ blob, boolean_ boolean, date_ date,
  decimal_ decimal, double_ double, duration_ duration, float_ float, inet_ inet, smallint_ smallint, text_ text,
  time_ time, timestamp_ timestamp, timeuuid_ timeuuid, tinyint_ tinyint, uuid_ uuid, varint_ varint,
  tuple_ tuple<int, text>, frozen_ frozen<map<text, frozen<list<int>>>>, address_ frozen<address>, vector_ vector<float, 3>)
  WITH comment = 'it''s all here' AND gc_grace_seconds = 7200 AND compaction = {'class': 'LeveledCompactionStrategy'};
INSERT INTO shop.types JSON '{"k": -1, "ascii_": "a", "bigint_": -9223372036854775808, "blob_": "0x00ff", "boolean_": true,
  "date_": "2024-02-29", "decimal_": "1.10", "double_": 1e300, "duration_": "1mo2d3ns", "float_": 0.5, "inet_": "::1",
  "smallint_": -2, "text_": "ü\n", "time_": "23:59:59.999999999", "timestamp_": "1969-12-31 00:00:00Z",
  "timeuuid_": "50554d6e-29bb-11e5-b345-feff819cdc9f", "tinyint_": 127, "uuid_": "5e8f4a2b-1234-4d5e-9abc-def012345678",
  "varint_": 123456789012345678901234567890, "tuple_": [1, null], "frozen_": {"a": [1, 1]},
  "address_": {"street": "High", "zone": {"lat": 1.5}}, "vector_": [1, 2, 3]}' DEFAULT UNSET USING TIMESTAMP 1000;
UPDATE shop.types USING TIMESTAMP 2000 AND TTL 500000 SET text_ = 'later' WHERE k = -1;
INSERT INTO shop.types (k, text_, blob_, bigint_) VALUES (-2, '', 0x, blobAsBigint(0x)) USING TIMESTAMP -5;
INSERT INTO shop.types (k) VALUES (-3);
CREATE INDEX by_text ON shop.types (text_) USING 'sai' WITH OPTIONS = {'case_sensitive': 'false'};

CREATE TABLE shop."Orders" (shop text, day int, "Id" int, line decimal, owner text STATIC, labels set<text> STATIC,
  history list<int> STATIC, note text, tags set<int>, prices map<text, int>, steps list<text>, ship address,
  PRIMARY KEY ((shop, day), "Id", line)) WITH CLUSTERING ORDER BY ("Id" DESC, line ASC);
INSERT INTO shop."Orders" (shop, day, "Id", line, owner, labels, history, note, tags, prices, steps, ship)
  VALUES ('a', 1, 1, 1.0, 'ann', {'x'}, [7, 7], 'first', {1, 2}, {'p': 1}, ['b', 'a'], {street: 'Low'}) USING TIMESTAMP 1000;
UPDATE shop."Orders" USING TIMESTAMP 2000 AND TTL 500000 SET tags = tags + {0}, prices['q'] = 2, steps = steps + ['c'],
  ship."Zip" = 7, labels = labels + {'y'} WHERE shop = 'a' AND day = 1 AND "Id" = 1 AND line = 1.0;
UPDATE shop."Orders" USING TIMESTAMP 1000 SET steps = steps + ['b'] WHERE shop = 'a' AND day = 1 AND "Id" = 1 AND line = 1.0;
UPDATE shop."Orders" USING TIMESTAMP 3000 SET steps = ['z'] + steps WHERE shop = 'a' AND day = 1 AND "Id" = 1 AND line = 1.0;
INSERT INTO shop."Orders" (shop, day, "Id", line) VALUES ('a', 1, 2, 1);
INSERT INTO shop."Orders" (shop, day, "Id", line, note) VALUES ('a', 1, 3, 1, 'expires') USING TIMESTAMP 1000 AND TTL 400000;
INSERT INTO shop."Orders" (shop, day, owner) VALUES ('only static', 1, 'bob') USING TIMESTAMP 1000;
UPDATE shop."Orders" USING TIMESTAMP 1000 SET tags = tags + {5} WHERE shop = '' AND day = 2 AND "Id" = 1 AND line = 1;
CREATE INDEX by_price ON shop."Orders" (KEYS(prices));

CREATE TABLE shop.hits (page int, hour int, total counter STATIC, views counter, clicks counter, PRIMARY KEY (page, hour));
UPDATE shop.hits SET total = total + 10, views = views + 7, clicks = clicks - 3 WHERE page = -1 AND hour = 1;
UPDATE shop.hits SET views = views + 0 WHERE page = -1 AND hour = 2;
UPDATE shop.hits SET total = total + 4 WHERE page = -2;

CREATE TABLE shop.follows (a int, b int, PRIMARY KEY (a, b));
INSERT INTO shop.follows (a, b) VALUES (-1, 2);

CREATE TABLE shop.sessions (id int PRIMARY KEY, name text, visits int) WITH default_time_to_live = 600000;
CREATE MATERIALIZED VIEW shop.sessions_by_name AS SELECT id, name FROM shop.sessions
  WHERE name IS NOT NULL AND id IS NOT NULL PRIMARY KEY (name, id) WITH CLUSTERING ORDER BY (id DESC);
INSERT INTO shop.sessions (id, name) VALUES (-1, 'default ttl') USING TIMESTAMP 1000;
INSERT INTO shop.sessions (id, name) VALUES (-2, 'permanent') USING TIMESTAMP 1000 AND TTL 0;

CREATE TABLE shop.cards (id int PRIMARY KEY, number text MASKED WITH mask_inner(0, 4, '#'));
INSERT INTO shop.cards (id, number) VALUES (-1, '4111111111111111') USING TIMESTAMP 1000;

CREATE TABLE shop.legacy (k int PRIMARY KEY, a int, b text) WITH COMPACT STORAGE;
INSERT INTO shop.legacy (k, a, b) VALUES (-1, 2, 'c') USING TIMESTAMP 1000;
CREATE TABLE shop.legacy_wide (k int, c int, v text, PRIMARY KEY (k, c)) WITH COMPACT STORAGE;
INSERT INTO shop.legacy_wide (k, c, v) VALUES (-1, 2, 'v') USING TIMESTAMP 1000;
CREATE TABLE shop.legacy_keys (k int, c int, PRIMARY KEY (k, c)) WITH COMPACT STORAGE;
INSERT INTO shop.legacy_keys (k, c) VALUES (-1, 2);

CREATE ROLE readers;
CREATE ROLE 'Web App' WITH LOGIN = true AND PASSWORD = 'the shop front 27';
GRANT readers TO 'Web App';
GRANT SELECT ON KEYSPACE shop TO readers;
GRANT MODIFY ON shop."Orders" TO 'Web App';
GRANT ALTER ON ALL TABLES IN KEYSPACE shop TO 'Web App';
GRANT EXECUTE ON FUNCTION shop.street(address, list<int>) TO readers;
GRANT DROP ON ROLE readers TO 'Web App';
GRANT SELECT ON ALL MBEANS TO readers;
