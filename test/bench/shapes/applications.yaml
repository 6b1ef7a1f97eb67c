# Twenty requests of ten open-source applications, for `shapes.sh --file`: one frequent read and one frequent write of each.
# They were chosen before any was measured, to show what requests cost that Helenus was not tuned for. documents.yaml
# describes the format.
#
# Keys, types and clauses are the applications'. Values, partition sizes and batch sizes are estimates. A batch is sent as
# one CQL statement. Helenus runs identical concurrent reads once, so each read has at least 800 different sets of values.

tables:
  # ThingsBoard (thingsboard/thingsboard), an IoT platform: saves a telemetry value, and reads the latest values of a chart.
  app_telemetry_written:
    definition: &telemetry >-
      (entity_type text, entity_id timeuuid, key text, partition bigint, ts bigint, bool_v boolean, str_v text, long_v bigint,
      dbl_v double, json_v text, PRIMARY KEY ((entity_type, entity_id, key, partition), ts))
    shapes:
      app-thingsboard-write:
        cql: INSERT INTO shapes.app_telemetry_written (entity_type, entity_id, key, partition, ts, dbl_v) VALUES (?, ?, ?, ?, ?, ?)
        values:
          entity_type: DEVICE
          entity_id: n%2000
          key: temperature${n/2000%5}
          partition: 1772323200000
          ts: n+1772323200000
          dbl_v: ${any%40}.${any%100}

  app_telemetry:
    definition: *telemetry
    load:
      count: 9000
      cql: INSERT INTO shapes.app_telemetry (entity_type, entity_id, key, partition, ts, dbl_v) VALUES (?, ?, ?, ?, ?, ?)
      values:
        entity_type: DEVICE
        entity_id: n%60
        key: temperature
        partition: 1772323200000
        ts: n/60*10000+1772323200000
        dbl_v: ${any%40}.${any%100}
    shapes:
      app-thingsboard-read:
        cql: >-
          SELECT key, ts, bool_v, str_v, long_v, dbl_v, json_v FROM shapes.app_telemetry
          WHERE entity_type = ? AND entity_id = ? AND key = ? AND partition = ? AND ts >= :first AND ts < :last
          ORDER BY ts DESC LIMIT :most
        values:
          entity_type: DEVICE
          entity_id: r%60
          key: temperature
          partition: 1772323200000
          first: r/60%300000+1772323200000
          last: r/60%300000+1772324400000
          most: 100
        rows: 100

  # Apache James (apache/james-project), a mail server: adds a message to a mailbox, and fetches the flags of a range of UIDs.
  app_messages_written:
    definition: &messages >-
      (mailbox_id timeuuid, uid bigint, message_id timeuuid, mod_seq bigint, answered boolean, deleted boolean, draft boolean,
      flagged boolean, recent boolean, seen boolean, user boolean, user_flags set<text>, PRIMARY KEY (mailbox_id, uid))
      WITH compaction = {'class': 'SizeTieredCompactionStrategy'} AND caching = {'keys': 'ALL', 'rows_per_partition': '1000'}
    shapes:
      app-james-write:
        cql: >-
          INSERT INTO shapes.app_messages_written (mailbox_id, uid, mod_seq, message_id, answered, deleted, draft, flagged, recent,
          seen, user, user_flags) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        values: {mailbox_id: n%5000, uid: n/5000+1, mod_seq: n/5000+1, message_id: n,
          answered: 0, deleted: 0, draft: 0, flagged: 0, recent: 1, seen: 0, user: 0, user_flags: "{}"}

  app_messages:
    definition: *messages
    load:
      count: 10000
      cql: >-
        INSERT INTO shapes.app_messages (mailbox_id, uid, mod_seq, message_id, answered, deleted, draft, flagged, recent,
        seen, user, user_flags) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
      values: {mailbox_id: n%100, uid: n/100+1, mod_seq: n/100+1, message_id: n,
        deleted: 0, draft: 0, flagged: 0, recent: 0, user: 0, user_flags: "{}"}
    shapes:
      app-james-read:
        cql: >-
          SELECT message_id, mailbox_id, uid, mod_seq, answered, deleted, draft, flagged, recent, seen, user, user_flags
          FROM shapes.app_messages WHERE mailbox_id = ? AND uid >= :first AND uid <= :last
        values: {mailbox_id: r%100, first: r/100%50+1, last: r/100%50+50}
        rows: 50

  # JanusGraph (JanusGraph/janusgraph), a graph database: adds an edge to both of its vertices, and reads a vertex's edges
  # of one label.
  app_edges_written:
    definition: &edges (key blob, column1 blob, value blob, PRIMARY KEY (key, column1))
    shapes:
      app-janusgraph-write:
        cql: >-
          BEGIN UNLOGGED BATCH
          INSERT INTO shapes.app_edges_written (key, column1, value) VALUES (:source, :outgoing, :value) USING TIMESTAMP :at;
          INSERT INTO shapes.app_edges_written (key, column1, value) VALUES (:target, :incoming, :value) USING TIMESTAMP :at;
          APPLY BATCH
        values:
          source: 0x${n/10+1000000000000000}
          target: 0x${r%100000+1000000000000000}
          outgoing: 0x70e0${r%100000+10000000}${n+1000000000}
          incoming: 0x70e1${n/10%100000+10000000}${n+1000000000}
          value: size 24
          at: n+1772323200000000

  app_edges:
    definition: *edges
    load:
      count: 9000
      cql: INSERT INTO shapes.app_edges (key, column1, value) VALUES (?, ?, ?) USING TIMESTAMP :at
      values:
        key: 0x${n%300+1000000000000000}
        column1: 0x${n/300%3*10+60}e0${any%100000+10000000}${n+1000000000}
        value: size 24
        at: n+1772323200000000
    shapes:
      app-janusgraph-read:
        cql: SELECT column1, value FROM shapes.app_edges WHERE key = ? AND column1 >= :first AND column1 < :last LIMIT :most
        values: {key: "0x${r%300+1000000000000000}", first: "0x${r/300%3*10+60}e0", last: "0x${r/300%3*10+60}e1", most: 2147483646}
        rows: 10

  # Cortex (cortexproject/cortex), a Prometheus store, with its chunk storage: saves a chunk, and looks up the series
  # that have a label value in the index.
  app_chunks_written:
    definition: &cortex (hash text, range blob, value blob, PRIMARY KEY (hash, range))
    shapes:
      app-cortex-write:
        cql: INSERT INTO shapes.app_chunks_written (hash, range, value) VALUES (?, 0x00, ?)
        values: {hash: "tenant-${n%20}/${word}:19ca${n+1000000}:19cb${n+1000000}:${any}", value: size 1400}

  app_series_index:
    definition: *cortex
    load:
      count: 8000
      cql: INSERT INTO shapes.app_series_index (hash, range, value) VALUES (?, ?, ?)
      values:
        hash: tenant-${n%80}:d20513:http_requests_total:instance
        # The hash of the label value, the series and a version, each with a terminator
        range: "0x${n/80%10+40}4a6b52335a7751703958764c6d3254634e38795564453566476831734230614b6f37695778437a50345600\
          ${any%1000000000+1000000000}${any%1000000000+1000000000}${any%1000000000+1000000000}${any%1000000000+1000000000}\
          ${any%1000000000+1000000000}${any%1000000000+1000000000}${any%1000000000+1000000000}${n+1000000000}41424300003800"
        value: 0x31302e302e302e${n/80%10+30}3a39313030
    shapes:
      app-cortex-read:
        cql: SELECT range, value FROM shapes.app_series_index WHERE hash = ? AND range >= ? AND value = ? ALLOW FILTERING
        values:
          hash: tenant-${r%80}:d20513:http_requests_total:instance
          range: 0x${r/80%10+40}4a6b52335a7751703958764c6d3254634e38795564453566476831734230614b6f37695778437a50345600
          value: 0x31302e302e302e${r/80%10+30}3a39313030
        rows: 10

  # Newts (OpenNMS/newts), the time series store of OpenNMS: saves the samples of a resource in an unprepared batch,
  # and reads an hour of them.
  app_samples_written:
    definition: &samples >-
      (context text, partition int, resource text, collected_at timestamp, metric_name text, value blob, attributes map<text, text>,
      PRIMARY KEY ((context, partition, resource), collected_at, metric_name))
    shapes:
      app-newts-write:
        unprepared: true
        cql: >-
          BEGIN UNLOGGED BATCH
          INSERT INTO shapes.app_samples_written (context, partition, resource, collected_at, metric_name, value, attributes)
          VALUES ('G', 1772064000, 'snmp:${n%5000}:eth0:mib2-interfaces', ${n/5000*300000+1772323200000}, 'ifHCInOctets',
          0x0100${any+10000000000000}, null) USING TTL 31536000;
          INSERT INTO shapes.app_samples_written (context, partition, resource, collected_at, metric_name, value, attributes)
          VALUES ('G', 1772064000, 'snmp:${n%5000}:eth0:mib2-interfaces', ${n/5000*300000+1772323200000}, 'ifHCOutOctets',
          0x0100${any+10000000000000}, null) USING TTL 31536000;
          INSERT INTO shapes.app_samples_written (context, partition, resource, collected_at, metric_name, value, attributes)
          VALUES ('G', 1772064000, 'snmp:${n%5000}:eth0:mib2-interfaces', ${n/5000*300000+1772323200000}, 'ifInErrors',
          0x0100${any+10000000000000}, null) USING TTL 31536000;
          INSERT INTO shapes.app_samples_written (context, partition, resource, collected_at, metric_name, value, attributes)
          VALUES ('G', 1772064000, 'snmp:${n%5000}:eth0:mib2-interfaces', ${n/5000*300000+1772323200000}, 'ifOutErrors',
          0x0100${any+10000000000000}, null) USING TTL 31536000;
          INSERT INTO shapes.app_samples_written (context, partition, resource, collected_at, metric_name, value, attributes)
          VALUES ('G', 1772064000, 'snmp:${n%5000}:eth0:mib2-interfaces', ${n/5000*300000+1772323200000}, 'ifInDiscards',
          0x0100${any+10000000000000}, null) USING TTL 31536000;
          APPLY BATCH

  app_samples:
    definition: *samples
    load:
      count: 12000
      cql: >-
        INSERT INTO shapes.app_samples (context, partition, resource, collected_at, metric_name, value, attributes)
        VALUES (?, ?, ?, ?, ?, ?, null) USING TTL 31536000
      values:
        context: G
        partition: 1577318400
        resource: snmp:${n%100}:eth0:mib2-interfaces
        collected_at: n/500*300
        metric_name: ifCounter${n/100%5}
        value: 0x0100${any+10000000000000}
    shapes:
      app-newts-read:
        cql: >-
          SELECT * FROM shapes.app_samples
          WHERE context = ? AND partition = ? AND resource = ? AND collected_at >= :first AND collected_at <= :last
        values:
          context: G
          partition: 1577318400
          resource: snmp:${r%100}:eth0:mib2-interfaces
          first: r/100%3600
          last: r/100%3600+3599
        rows: 60

  # Wire (wireapp/wire-server), a messenger: queues a notification, and fetches those since a client's last one.
  app_notifications_written:
    definition: &notifications >-
      (user uuid, id timeuuid, payload blob, payload_ref uuid, payload_ref_size int, clients set<text>, PRIMARY KEY (user, id))
      WITH CLUSTERING ORDER BY (id ASC) AND compaction = {'class': 'LeveledCompactionStrategy', 'tombstone_threshold': 0.1}
    shapes:
      app-wire-write:
        cql: INSERT INTO shapes.app_notifications_written (user, id, payload, clients) VALUES (?, ?, ?, ?) USING TTL :seconds
        values: {user: r%20000, id: n, payload: size 600, clients: "{'${word}'}", seconds: 2419200}

  app_notifications:
    definition: *notifications
    load:
      count: 12000
      cql: INSERT INTO shapes.app_notifications (user, id, payload, clients) VALUES (?, ?, ?, ?) USING TTL :seconds
      values: {user: n%1000, id: n/1000, payload: size 600, clients: "{'${word}'}", seconds: 2419200}
    shapes:
      app-wire-read:
        cql: >-
          SELECT id, payload, payload_ref, payload_ref_size, clients FROM shapes.app_notifications
          WHERE user = ? AND id >= ? ORDER BY id ASC
        values: {user: r%1000, id: 6}
        rows: 6

  # Feast (feast-dev/feast), a feature store: saves one feature of an entity, and reads all of them.
  app_features_written:
    definition: &features >-
      (entity_key text, feature_name text, value blob, event_ts timestamp, created_ts timestamp, PRIMARY KEY ((entity_key), feature_name))
      WITH CLUSTERING ORDER BY (feature_name ASC)
    shapes:
      app-feast-write:
        cql: INSERT INTO shapes.app_features_written (feature_name, value, entity_key, event_ts) VALUES (?, ?, ?, ?)
        values:
          feature_name: avg_daily_trips_${n%12}
          value: size 9
          entity_key: 020000006472697665725f69640400000008000000${n/12+1000000000000000}
          event_ts: n/12

  app_features:
    definition: *features
    load:
      count: 12000
      cql: INSERT INTO shapes.app_features (feature_name, value, entity_key, event_ts) VALUES (?, ?, ?, ?)
      values:
        feature_name: avg_daily_trips_${n%12}
        value: size 9
        entity_key: 020000006472697665725f69640400000008000000${n/12+1000000000000000}
        event_ts: n/12
    shapes:
      app-feast-read:
        cql: SELECT feature_name, value, event_ts FROM shapes.app_features WHERE entity_key = ?
        values: {entity_key: "020000006472697665725f69640400000008000000${r%1000+1000000000000000}"}
        rows: 12

  # Conductor (Netflix/conductor), a workflow engine: saves a task, and reads a workflow with its tasks.
  app_workflows_written:
    definition: &workflows >-
      (workflow_id uuid, shard_id int, task_id text, entity text, payload text, total_tasks int STATIC, total_partitions int STATIC,
      PRIMARY KEY ((workflow_id, shard_id), entity, task_id))
    shapes:
      app-conductor-write:
        cql: INSERT INTO shapes.app_workflows_written (workflow_id, shard_id, task_id, entity, payload) VALUES (?, ?, ?, 'task', ?)
        values: {workflow_id: n/7, shard_id: 1, task_id: "${uuid}", payload: size 1500}

  app_workflows:
    definition: *workflows
    load:
      count: 7000
      cql: >-
        BEGIN BATCH
        INSERT INTO shapes.app_workflows (workflow_id, shard_id, task_id, entity, payload) VALUES (?, 1, ?, 'task', ?);
        INSERT INTO shapes.app_workflows (workflow_id, shard_id, task_id, entity, payload, total_tasks, total_partitions)
        VALUES (?, 1, '', 'workflow', :workflow, ?, 1);
        APPLY BATCH
      values: {workflow_id: n%1000, task_id: "${uuid}", payload: size 1500, workflow: size 2500, total_tasks: n/1000+1}
    shapes:
      app-conductor-read:
        cql: SELECT * FROM shapes.app_workflows WHERE workflow_id = ? AND shard_id = ?
        values: {workflow_id: r%1000, shard_id: 1}
        rows: 8

  # Reaper (thelastpickle/cassandra-reaper), a repair scheduler: locks the three replicas of a segment, and reads a segment.
  # Reaper binds the null of the condition, which this format cannot. Each request locks for a new run, so it is applied.
  app_running_repairs:
    definition: >-
      (repair_id uuid, node text, reaper_instance_host text, reaper_instance_id uuid, segment_id uuid, PRIMARY KEY (repair_id, node))
      WITH compaction = {'class': 'LeveledCompactionStrategy'}
    shapes:
      app-reaper-write:
        cql: >-
          BEGIN BATCH
          UPDATE shapes.app_running_repairs USING TTL :seconds SET reaper_instance_host = ?, reaper_instance_id = ?, segment_id = ?
          WHERE repair_id = ? AND node = :first IF reaper_instance_id = null;
          UPDATE shapes.app_running_repairs USING TTL :seconds SET reaper_instance_host = ?, reaper_instance_id = ?, segment_id = ?
          WHERE repair_id = ? AND node = :second IF reaper_instance_id = null;
          UPDATE shapes.app_running_repairs USING TTL :seconds SET reaper_instance_host = ?, reaper_instance_id = ?, segment_id = ?
          WHERE repair_id = ? AND node = :third IF reaper_instance_id = null;
          APPLY BATCH
        values: {seconds: 90, reaper_instance_host: 10.0.1.10, reaper_instance_id: 1, segment_id: r, repair_id: n,
          first: 10.0.0.1, second: 10.0.0.2, third: 10.0.0.3}
        rows: 1

  app_repair_runs:
    definition: >-
      (id timeuuid, segment_id timeuuid, adaptive_schedule boolean STATIC, cause text STATIC, cluster_name text STATIC,
      creation_time timestamp STATIC, end_time timestamp STATIC, intensity double STATIC, last_event text STATIC, owner text STATIC,
      pause_time timestamp STATIC, repair_parallelism text STATIC, repair_unit_id timeuuid STATIC, segment_count int STATIC,
      start_time timestamp STATIC, state text STATIC, tables set<text> STATIC, coordinator_host text, end_token varint, fail_count int,
      host_id uuid, replicas frozen<map<text, text>>, segment_end_time timestamp, segment_start_time timestamp, segment_state int,
      start_token varint, token_ranges text, PRIMARY KEY (id, segment_id)) WITH compaction = {'class': 'LeveledCompactionStrategy'}
    load:
      count: 9600
      cql: >-
        INSERT INTO shapes.app_repair_runs (id, segment_id, cluster_name, repair_unit_id, cause, owner, state, creation_time, start_time,
        intensity, last_event, segment_count, repair_parallelism, tables, adaptive_schedule,
        start_token, end_token, segment_state, fail_count, token_ranges, replicas, host_id)
        VALUES (?, ?, ?, ?, ?, ?, 'RUNNING', ?, ?, 0.9, ?, 192, 'PARALLEL', ?, false, ?, ?, 0, 0, ?, ?, ?)
      values:
        id: n/192
        segment_id: n%192
        repair_unit_id: n/192
        last_event: size 80
        token_ranges: '[{"start":${any}${any},"end":${any}${any}}]'
        replicas: "{'10.0.0.1':'dc1','10.0.0.2':'dc1','10.0.0.3':'dc1'}"
    shapes:
      app-reaper-read:
        cql: >-
          SELECT id, repair_unit_id, segment_id, start_token, end_token, segment_state, coordinator_host, segment_start_time,
          segment_end_time, fail_count, token_ranges, replicas, host_id FROM shapes.app_repair_runs WHERE id = ? AND segment_id = ?
        values: {id: r%50, segment_id: r/50%192}
        rows: 1

  # KillrVideo (the KillrVideo organization), DataStax's reference application for video sharing: counts a playback, and reads
  # the latest comments. toTimestamp replaces its dateOf, which Cassandra 5.0 removed.
  app_playback_stats:
    definition: (videoid uuid PRIMARY KEY, views counter)
    shapes:
      app-killrvideo-write:
        cql: UPDATE shapes.app_playback_stats SET views = views + 1 WHERE videoid = ?
        values: {videoid: r%10000}

  app_comments:
    definition: >-
      (videoid uuid, commentid timeuuid, userid uuid, comment text, PRIMARY KEY (videoid, commentid))
      WITH CLUSTERING ORDER BY (commentid DESC)
    load:
      count: 9600
      cql: INSERT INTO shapes.app_comments (videoid, commentid, userid, comment) VALUES (?, ?, ?, ?)
      values: {videoid: n%800, commentid: n, comment: size 120}
    shapes:
      app-killrvideo-read:
        cql: >-
          SELECT commentid, userid, comment, toTimestamp(commentid) AS comment_timestamp FROM shapes.app_comments
          WHERE videoid = ? LIMIT :most
        values: {videoid: r%800, most: 10}
        rows: 10
