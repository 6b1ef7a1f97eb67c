package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/gocql/gocql"
)

// followFeeds follows change feeds; test/cluster/shared/test_changes.py describes what it prints.
func followFeeds(host string) {
	cluster := gocql.NewCluster(host)
	cluster.ProtoVersion = 4
	cluster.Consistency = gocql.Quorum
	cluster.PageSize = 3
	cluster.ConnectTimeout, cluster.Timeout = timeout, timeout
	cluster.Authenticator = gocql.PasswordAuthenticator{
		Username: os.Getenv("HELENUS_USERNAME"),
		Password: os.Getenv("HELENUS_PASSWORD"),
	}
	cluster.SslOpts = &gocql.SslOptions{CaPath: os.Getenv("SSL_CERTFILE"), EnableHostVerification: true}
	session, err := cluster.CreateSession()
	must(err)
	defer session.Close()
	for _, table := range []string{"two.events", "three.events"} {
		var consumers sync.WaitGroup
		for _, mode := range []string{"prepared", "plain"} {
			consumers.Add(1)
			go func(mode string) {
				defer consumers.Done()
				follow(session, table, mode)
			}(mode)
		}
		consumers.Wait()
	}
}

func follow(session *gocql.Session, table, mode string) {
	cql := "SELECT p, n, operation(), position() FROM CHANGES OF " + table + " SINCE ? WITH HEARTBEAT"
	var position []byte
	for ; ; time.Sleep(50 * time.Millisecond) {
		query := session.Query(cql, position)
		if mode == "plain" {
			since := "null"
			if position != nil {
				since = fmt.Sprintf("0x%x", position)
			}
			// The driver prepares every statement that begins with SELECT.
			query = session.Query("/* plain */ " + strings.Replace(cql, "?", since, 1))
		}
		rows := query.Iter().Scanner()
		for rows.Next() {
			var p, n int
			var operation string
			var after []byte
			must(rows.Scan(&p, &n, &operation, &after))
			if position == nil {
				fmt.Println(table, mode, "ready")
			}
			position = after
			if operation == "heartbeat" {
				continue
			}
			if p < 0 {
				return
			}
			fmt.Println(table, mode, p, n, time.Now().UnixMilli())
		}
		if err := rows.Err(); err != nil {
			var refusal gocql.RequestError
			if errors.As(err, &refusal) &&
				refusal.Code() != gocql.ErrCodeUnavailable && refusal.Code() != gocql.ErrCodeReadTimeout {
				log.Fatal(err)
			}
			log.Print(err)
		}
	}
}
