# The storage engine that Cassandra 5.0 recommends for new clusters.
storage_compatibility_mode: NONE
uuid_sstable_identifiers_enabled: true
sstable: {selected_format: bti}
memtable_allocation_type: offheap_objects
memtable:
  configurations:
    default: {class_name: TrieMemtable}
default_compaction:
  class_name: UnifiedCompactionStrategy
  parameters: {scaling_parameters: T4, max_sstables_to_compact: 64}
