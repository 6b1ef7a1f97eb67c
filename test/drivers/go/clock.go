package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/gocql/gocql"
)

// writeWithClock writes with a wrong clock; test/cluster/client_clocks.py describes its input and output.
func writeWithClock(host string) {
	var session *gocql.Session
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if lines.Text() == "connect" {
			if session != nil {
				session.Close()
			}
			session = connectSecurely(host)
			fmt.Println("connected")
			continue
		}
		var offset int64
		var key, first, count int
		_, err := fmt.Sscan(lines.Text(), &offset, &key, &first, &count)
		must(err)
		coordinators := make([]string, count)
		var writes sync.WaitGroup
		var timestamp int64
		for i := range coordinators {
			// The driver has no generator to replace: it sends time.Now().
			for previous := timestamp; timestamp <= previous; {
				timestamp = time.Now().UnixMicro() + offset
			}
			query := session.Query("UPDATE ks.turns SET v = ? WHERE k = ?", first+i, key).WithTimestamp(timestamp)
			writes.Add(1)
			go func(coordinator *string) {
				defer writes.Done()
				last := &lastCoordinator{}
				must(query.Observer(last).Exec())
				*coordinator = last.address
			}(&coordinators[i])
		}
		writes.Wait()
		fmt.Println(strings.Join(coordinators, " "))
	}
}

func connectSecurely(host string) *gocql.Session {
	cluster := gocql.NewCluster(host)
	cluster.ProtoVersion = 4
	cluster.NumConns = 1
	cluster.ConnectTimeout, cluster.Timeout = timeout, timeout
	cluster.Authenticator = gocql.PasswordAuthenticator{
		Username: os.Getenv("HELENUS_USERNAME"),
		Password: os.Getenv("HELENUS_PASSWORD"),
	}
	cluster.SslOpts = &gocql.SslOptions{CaPath: os.Getenv("SSL_CERTFILE"), EnableHostVerification: true}
	session, err := cluster.CreateSession()
	must(err)
	return session
}
