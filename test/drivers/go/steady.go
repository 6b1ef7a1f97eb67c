package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/gocql/gocql"
)

type lastCoordinator struct{ address string }

func (last *lastCoordinator) ObserveQuery(_ context.Context, query gocql.ObservedQuery) {
	last.address = query.Host.ConnectAddress().String()
}

// sendSteadily never returns; test/cluster/steady_clients.py describes what it prints.
func sendSteadily(host string) {
	cluster := gocql.NewCluster(host)
	cluster.ProtoVersion = 4
	cluster.ConnectTimeout, cluster.Timeout = timeout, timeout
	cluster.PoolConfig.HostSelectionPolicy = gocql.TokenAwareHostPolicy(gocql.RoundRobinHostPolicy())
	cluster.Keyspace = "ks"
	cluster.Authenticator = gocql.PasswordAuthenticator{
		Username: os.Getenv("HELENUS_USERNAME"),
		Password: os.Getenv("HELENUS_PASSWORD"),
	}
	session, err := cluster.CreateSession()
	must(err)
	last := &lastCoordinator{}
	for key := 0; ; key++ {
		for number, cql := range strings.Split(os.Getenv("STATEMENTS"), "|") {
			if err := session.Query(cql, key).Observer(last).Exec(); err != nil {
				fmt.Println("failed", number, key, err)
			} else {
				fmt.Println("ok", number, key, last.address)
			}
		}
		time.Sleep(50 * time.Millisecond)
	}
}
