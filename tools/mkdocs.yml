# The manual as a static site; test/manual/site.sh builds it.
site_name: Helenus
docs_dir: manual
site_dir: target/site
use_directory_urls: false # so that the pages also open from a disk; search needs a web server
theme:
  name: readthedocs
  custom_dir: src/site
  highlightjs: false # it would load from a CDN
  navigation_depth: 2
markdown_extensions:
  - toc: {permalink: true}
validation: {omitted_files: warn, absolute_links: warn, unrecognized_links: warn, anchors: warn}
nav:
  - Contents: index.md
  - Start:
      - start/install.md
      - start/tutorial.md
      - start/from-sql.md
      - start/data-modelling.md
      - start/drivers.md
      - start/local-cluster.md
      - start/embedding.md
      - start/dynamodb.md
      - start/switching.md
      - start/cassandra-sstables.md
      - start/cassandra-yaml.md
      - start/containers.md
      - start/cassandra-nodetool.md
  - CQL:
      - cql/index.md
      - cql/syntax.md
      - cql/types.md
      - cql/schema.md
      - cql/table-options.md
      - cql/compression.md
      - cql/writing.md
      - cql/select.md
      - cql/functions.md
      - cql/user-functions.md
      - cql/indexes.md
      - cql/views.md
      - cql/explain.md
      - cql/change-feed.md
      - cql/consistency.md
      - cql/transactions.md
      - cql/siblings.md
      - cql/roles.md
  - Operate:
      - operate/checklist.md
      - operate/configuration.md
      - operate/kubernetes.md
      - operate/large-clusters.md
      - operate/traffic.md
      - operate/grow.md
      - operate/replace.md
      - operate/streaming.md
      - operate/restart.md
      - operate/upgrade.md
      - operate/secure.md
      - operate/authentication.md
      - operate/audit.md
      - operate/encryption.md
      - operate/backup.md
      - operate/restore.md
      - operate/snapshots.md
      - operate/object-stores.md
      - operate/repair.md
      - operate/bulk-loading.md
      - operate/schema-changes.md
      - operate/kafka.md
      - operate/time-windows.md
      - operate/cold-storage.md
      - operate/guardrails.md
      - operate/service-levels.md
      - operate/hot-partitions.md
      - operate/load-testing.md
      - operate/monitor.md
      - operate/console.md
      - operate/alerts.md
      - operate/troubleshooting.md
      - operate/messages.md
      - operate/failures.md
      - operate/disks.md
      - operate/metadata.md
  - Reference:
      - reference/settings.md
      - reference/admin-api.md
      - reference/metrics.md
      - reference/commands.md
      - reference/nodetool.md
      - reference/shell.md
      - reference/file-values.md
      - reference/parquet.md
      - reference/limits.md
      - reference/differences.md
      - reference/stability.md
      - reference/glossary.md
