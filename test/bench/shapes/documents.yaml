# Shapes with JSON, nested values, a change feed and large cells, for `shapes.sh --file`.
#
# types:               each follows CREATE TYPE
# tables:
#   NAME:              of a table in the keyspace `shapes`
#     definition:      follows the name in CREATE TABLE; further statements follow semicolons
#     cassandra:       Cassandra's definition, if it differs
#     load:            `count` times the statement `cql` with `values`, flushed in thirds. A table without it is
#                      truncated after each measurement, so give writes a table of their own
#     shapes:
#       NAME:
#         cql, values  the request. Unless it begins with SELECT, its CPU includes a flush
#         rows         in each response, over all pages (0). A conditional write has 1, and must be applied
#         clients      requests in flight (32)
#         unprepared   true sends `cql` as a template
#
# `values` has an entry for a marker's name, which for `?` is its column. A marker without an entry gets random values:
# text and blobs of 20 bytes, collections of 3 elements.
#
#   size 500           random, with so many bytes or elements
#   n/10, r%100+1      a number, as a value of the marker's type: equal numbers give equal values, and greater numbers
#                      later times. It starts from a constant, from `n`, which counts the statements, from `r`, which is random
#                      for each statement, or from `any`, which is random for each use. + - * / % apply from left to right
#   other text         a template with ${NUMBER}, ${word} and ${uuid}: the text itself, or for another type a CQL literal

types:
  - shapes.money (amount decimal, currency text)
  - shapes.line (sku text, title text, quantity int, price frozen<money>, options map<text, text>)
  - shapes.contact (name text, home frozen<address>, phones frozen<list<text>>)

tables:
  invoices_written:
    definition: &invoices >-
      (id int PRIMARY KEY, customer uuid, placed timestamp, due date, status text, paid boolean, weight double, origin inet,
      total frozen<money>, ship_to contact, lines list<frozen<line>>, tags set<text>, events map<timestamp, frozen<list<text>>>)
    shapes:
      invoice-json-write:
        cql: INSERT INTO shapes.invoices_written JSON :row
        values: &invoice
          row: >-
            {"id": ${n}, "customer": "${uuid}", "placed": "2026-03-${any%18+10}T10:${any%50+10}:${any%50+10}.${any%900+100}Z",
            "due": "2026-04-${any%18+10}", "status": "open", "paid": false, "weight": ${any%90}.${any%1000},
            "origin": "10.1.${any%250}.${any%250}", "total": {"amount": ${any%900}.${any%90+10}, "currency": "EUR"},
            "ship_to": {"name": "${word}", "home": {"street": "${word}", "city": "Utrecht", "zip": ${any%9999}}, "phones": ["+31${any}"]},
            "lines": [
            {"sku": "${word}", "title": "Green tea, 100 g", "quantity": 2, "price": {"amount": 4.${any%90+10}, "currency": "EUR"}, "options": {"wrap": "no"}},
            {"sku": "${word}", "title": "Teapot", "quantity": 1, "price": {"amount": 31.${any%90+10}, "currency": "EUR"}, "options": {"size": "L", "colour": "red"}},
            {"sku": "${word}", "title": "Cup", "quantity": 6, "price": {"amount": 7.${any%90+10}, "currency": "EUR"}, "options": {"colour": "white"}}],
            "tags": ["web", "gift", "${word}"],
            "events": {"2026-03-01 10:00:00.000Z": ["created", "${word}"], "2026-03-02 11:${any%50+10}:00.000Z": ["packed"]}}
      invoice-write:
        cql: >-
          INSERT INTO shapes.invoices_written (id, customer, placed, due, status, paid, weight, origin, total, ship_to, lines, tags, events)
          VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        values: {id: n, lines: size 8}
      invoice-add-line:
        cql: UPDATE shapes.invoices_written SET lines = lines + ?, events = events + ?, ship_to.home = :home WHERE id = ?
        values: {id: n/4, lines: size 1, events: size 1}

  invoices:
    definition: *invoices
    load:
      count: 6000
      cql: INSERT INTO shapes.invoices JSON :row
      values: *invoice
    shapes:
      invoice-read:
        cql: SELECT * FROM shapes.invoices WHERE id = ?
        values: {id: r%6000}
        rows: 1
      invoice-json-read:
        cql: SELECT JSON * FROM shapes.invoices WHERE id = ?
        values: {id: r%6000}
        rows: 1

  readings:
    definition: (device uuid, at timestamp, event timeuuid, level float, lat double, lon double, count bigint, PRIMARY KEY (device, at))
    load:
      count: 15000
      cql: INSERT INTO shapes.readings (device, at, event, level, lat, lon, count) VALUES (?, ?, ?, ?, ?, ?, ?)
      values: {device: n%300, at: n/300, level: "${any%100}.${any%10}", lat: "52.${any%1000000}", lon: "5.${any%1000000}"}
    shapes:
      readings-json-read:
        cql: SELECT JSON * FROM shapes.readings WHERE device = ? LIMIT :most
        values: {device: r%300, most: any%1000000+50}
        rows: 50

  articles_written:
    definition: (id uuid PRIMARY KEY, title text, body text, published timestamp, embedding list<float>)
    shapes:
      article-json-write:
        cql: INSERT INTO shapes.articles_written JSON :row
        values:
          row: >-
            {"id": "${uuid}", "title": "Caf\u00e9 ${word}", "published": "2026-03-${any%18+10} 10:${any%50+10}:00+0100",
            "body": "${word} Tea reached Europe in the seventeenth century, on ships that also carried porcelain as ballast.\n
            ${word} It was sold by apothecaries at first, and a pound cost as much as a labourer earned in several months.\n
            ${word} Prices fell when direct trade began, and “tea gardens” opened in the larger towns.",
            "embedding": [0.${any}, -0.${any}, 0.${any}, 0.${any}, -0.${any}, 0.${any}, 0.${any}, -0.${any},
            0.${any}, -0.${any}, 0.${any}, 0.${any}, -0.${any}, 0.${any}, 0.${any}, -0.${any}]}

  events_written:
    definition: (id uuid PRIMARY KEY, day date, at timestamp, kind text, amount decimal, score float, labels map<text, text>)
    shapes:
      unprepared-json-write:
        unprepared: true
        cql: >-
          INSERT INTO shapes.events_written JSON '{"id": "${uuid}", "day": "2026-03-${any%18+10}",
          "at": "2026-03-11T10:${any%50+10}:00Z", "kind": "${word}", "amount": ${any%900}.${any%90+10}, "score": 0.${any%100000},
          "labels": {"source": "${word}", "region": "eu"}}'

  stock:
    definition: "(sku int PRIMARY KEY, count int, note text, changed timestamp) WITH cdc = {'enabled': true}"
    cassandra: &stock (sku int PRIMARY KEY, count int, note text, changed timestamp)
    shapes:
      feed-update:
        cql: UPDATE shapes.stock SET count = ?, note = ?, changed = ? WHERE sku = ?
        values: {sku: r%50000}

  stock_without_feed:
    definition: *stock
    shapes:
      no-feed-update:
        cql: UPDATE shapes.stock_without_feed SET count = ?, note = ?, changed = ? WHERE sku = ?
        values: {sku: r%50000}

  files:
    definition: (id int PRIMARY KEY, name text, content blob)
    load:
      count: 60
      cql: INSERT INTO shapes.files (id, name, content) VALUES (?, ?, ?)
      values: {id: n, content: size 1000000}
    shapes:
      file-read:
        cql: SELECT * FROM shapes.files WHERE id = ? LIMIT :most
        values: {id: r%60, most: any%1000000+1}
        rows: 1

  chunks:
    definition: (file int, number int, content blob, PRIMARY KEY (file, number))
    load:
      count: 3000
      cql: INSERT INTO shapes.chunks (file, number, content) VALUES (?, ?, ?)
      values: {file: n%30, number: n/30, content: size 10000}
    shapes:
      chunks-read:
        cql: SELECT content FROM shapes.chunks WHERE file = ? LIMIT :most
        values: {file: r%30, most: any%1000000+100}
        rows: 100
