# For Cassandra 6: transactions, and the quicker variant of Paxos.
accord:
  enabled: true
paxos_variant: v2
