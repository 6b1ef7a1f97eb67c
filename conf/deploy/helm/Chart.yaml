apiVersion: v2
name: helenus
description: A cluster of Helenus, a Cassandra-compatible database
type: application
version: 2.0.0
