// What applications do, through the Go driver: see run.sh. Each check takes a session and the name of a
// keyspace of its own, and runs once per connection of connections.
package main

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net"
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gocql/gocql"
	"github.com/gocql/gocql/lz4"
	"gopkg.in/inf.v0"
)

const (
	partitions, rows, perBatch, page = 10, 10_000, 250, 997
	timeout                          = 60 * time.Second
	golden                           = "../../../engine/model/src/test/resources/io/helenus/engine/types/order.golden"
)

var connections = []struct {
	version    int
	compressor gocql.Compressor
}{
	{3, nil}, {3, gocql.SnappyCompressor{}}, {4, nil}, {4, gocql.SnappyCompressor{}}, {4, lz4.LZ4Compressor{}},
}

type check struct {
	name string
	once bool // a long one, which one connection is enough for
	run  func(session *gocql.Session, keyspace string, version int)
}

var checks = []check{
	{"types come back", false, typesComeBack},
	{"user types and tuples come back", false, userTypesComeBack},
	{"keys sort as recorded", true, keysSortAsRecorded},
	{"a hundred thousand rows come page by page", true, rowsComePageByPage},
	{"a paging state carries on", false, pagingStateCarriesOn},
	{"batches write to two tables", false, batchesWriteToTwoTables},
	{"counters count", false, countersCount},
	{"a transaction spans partitions", false, transactionSpansPartitions},
	{"a context supersedes siblings", false, contextSupersedesSiblings},
	{"timestamps and times to live are kept", false, timestampsAreKept},
	{"many requests at once", false, manyRequestsAtOnce},
	{"a megabyte in one value", false, aMegabyteInOneValue},
	{"errors have their codes", false, errorsHaveTheirCodes},
	{"a statement of a table made anew is prepared again", false, tableMadeAnew},
	{"metadata equals what was created", false, metadataEqualsWhatWasCreated},
	{"changes reach another session", false, changesReachAnotherSession},
	{"columns of an altered table have their values", false, alteredTableHasItsValues},
	{"new fields of a user type are written", false, newFieldsAreWritten},
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func expect(actual, expected interface{}, what string) {
	if !same(actual, expected) {
		panic(fmt.Errorf("%s: %#v instead of %#v", what, actual, expected))
	}
}

func same(actual, expected interface{}) bool {
	switch wanted := expected.(type) {
	case []byte:
		return bytes.Equal(wanted, actual.([]byte))
	case *inf.Dec:
		return wanted.Cmp(actual.(*inf.Dec)) == 0
	case *big.Int:
		return wanted.Cmp(actual.(*big.Int)) == 0
	case time.Time:
		return wanted.Equal(actual.(time.Time))
	case net.IP:
		return wanted.Equal(actual.(net.IP))
	case float64:
		return math.Float64bits(wanted) == math.Float64bits(actual.(float64))
	}
	return reflect.DeepEqual(actual, expected)
}

func execute(session *gocql.Session, cql string, values ...interface{}) {
	if err := session.Query(cql, values...).Exec(); err != nil {
		panic(fmt.Errorf("%s: %w", cql, err))
	}
}

func numbers(query *gocql.Query) []int {
	found := []int{}
	var number int
	iter := query.Iter()
	for iter.Scan(&number) {
		found = append(found, number)
	}
	must(iter.Close())
	return found
}

// ---- Queries

func rowsComePageByPage(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".wide (p int, c int, v text, PRIMARY KEY (p, c))")
	insert := "INSERT INTO " + keyspace + ".wide (p, c, v) VALUES (?, ?, ?)"
	atOnce(partitions, func(p int) error {
		for start := 0; start < rows; start += perBatch {
			batch := session.NewBatch(gocql.UnloggedBatch)
			for c := start; c < start+perBatch; c++ {
				batch.Query(insert, p, c, fmt.Sprint("value ", c))
			}
			if err := session.ExecuteBatch(batch); err != nil {
				return err
			}
		}
		return nil
	})
	seen := make([]int, partitions)
	var p, c int
	iter := session.Query("SELECT p, c FROM " + keyspace + ".wide").PageSize(page).Iter()
	for iter.Scan(&p, &c) {
		expect(c, seen[p], fmt.Sprint("partition ", p))
		seen[p]++
	}
	must(iter.Close())
	for p := range seen {
		expect(seen[p], rows, fmt.Sprint("rows of partition ", p))
	}
	newest := "SELECT c FROM " + keyspace + ".wide WHERE p = 3 ORDER BY c DESC"
	wanted := rows
	iter = session.Query(newest).PageSize(page).Iter()
	for iter.Scan(&c) {
		wanted--
		expect(c, wanted, "newest first")
	}
	must(iter.Close())
	expect(wanted, 0, "the last row")
}

func pagingStateCarriesOn(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (p int, c int, PRIMARY KEY (p, c))")
	wanted := []int{}
	for c := 0; c < 25; c++ {
		execute(session, "INSERT INTO "+keyspace+".t (p, c) VALUES (0, ?)", c)
		wanted = append(wanted, c)
	}
	seen, pages := []int{}, 0
	var state []byte
	for pages == 0 || len(state) > 0 {
		iter := session.Query("SELECT c FROM " + keyspace + ".t WHERE p = 0").PageSize(10).PageState(state).Iter()
		state = iter.PageState()
		var c int
		for rest := iter.NumRows(); rest > 0; rest-- {
			expect(iter.Scan(&c), true, "a row of the page")
			seen = append(seen, c)
		}
		must(iter.Close())
		pages++
	}
	expect(seen, wanted, "rows")
	expect(pages, 3, "pages")
}

func batchesWriteToTwoTables(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".a (k int PRIMARY KEY, v text)")
	execute(session, "CREATE TABLE "+keyspace+".b (k int, c int, PRIMARY KEY (k, c))")
	for k, kind := range []gocql.BatchType{gocql.LoggedBatch, gocql.UnloggedBatch} {
		batch := session.NewBatch(kind)
		batch.Query("INSERT INTO "+keyspace+".a (k, v) VALUES (?, ?)", k, "prepared")
		batch.Query("INSERT INTO "+keyspace+".b (k, c) VALUES (?, 1)", k)
		batch.Query(fmt.Sprintf("INSERT INTO %s.b (k, c) VALUES (%d, 2)", keyspace, k))
		must(session.ExecuteBatch(batch))
		var v string
		must(session.Query("SELECT v FROM "+keyspace+".a WHERE k = ?", k).Scan(&v))
		expect(v, "prepared", "the first table")
		expect(numbers(session.Query("SELECT c FROM "+keyspace+".b WHERE k = ?", k)), []int{1, 2}, "the second")
	}
}

func countersCount(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY, n counter, m counter)")
	add := "UPDATE " + keyspace + ".t SET n = n + ? WHERE k = ?"
	atOnce(100, func(n int) error {
		return session.Query(add, int64(n), n%2).Exec()
	})
	batch := session.NewBatch(gocql.CounterBatch)
	batch.Query(add, int64(-1)<<40, 0)
	batch.Query("UPDATE "+keyspace+".t SET m = m - ? WHERE k = ?", int64(7), 0)
	must(session.ExecuteBatch(batch))
	var n, m int64
	must(session.Query("SELECT n, m FROM "+keyspace+".t WHERE k = 0").Scan(&n, &m))
	expect([]int64{n, m}, []int64{2450 - 1<<40, -7}, "even ones")
	must(session.Query("SELECT n FROM " + keyspace + ".t WHERE k = 1").Scan(&n))
	expect(n, int64(2500), "odd ones")
	refuses(session, "INSERT INTO "+keyspace+".t (k, n) VALUES (1, 1)", gocql.ErrCodeInvalid, "UPDATE")
}

func transactionSpansPartitions(session *gocql.Session, keyspace string, _ int) {
	t := keyspace + ".t"
	execute(session, "CREATE TABLE "+t+" (k int PRIMARY KEY, v int) WITH transactional_mode = 'full'")
	execute(session, "INSERT INTO "+t+" (k, v) VALUES (1, 10)")
	// The driver prepares a statement that starts with BEGIN only if its last word is BATCH.
	move := "BEGIN TRANSACTION LET a = (SELECT v FROM " + t + " WHERE k = ?); SELECT a.v, applied();" +
		" IF a.v >= ? THEN UPDATE " + t + " SET v = v - ? WHERE k = 1; UPDATE " + t + " SET v = ? WHERE k = 2;" +
		" END IF COMMIT TRANSACTION -- batch"
	var v int
	var applied bool
	must(session.Query(move, 1, 7, 7, 7).Scan(&v, &applied))
	expect([]interface{}{v, applied}, []interface{}{10, true}, "first")
	must(session.Query(move, 1, 7, 7, 8).Scan(&v, &applied))
	expect([]interface{}{v, applied}, []interface{}{3, false}, "second")
	must(session.Query("SELECT v FROM " + t + " WHERE k = 2").Scan(&v))
	expect(v, 7, "moved")
}

func contextSupersedesSiblings(session *gocql.Session, keyspace string, _ int) {
	t := keyspace + ".t"
	execute(session, "CREATE TABLE "+t+" (k int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'")
	var context []byte
	read := func() map[int]bool {
		values := map[int]bool{}
		siblings := session.Query("SELECT v, context() FROM "+t+" WHERE k = ?", 1).Iter()
		for v := 0; siblings.Scan(&v, &context); {
			values[v] = true
		}
		must(siblings.Close())
		return values
	}
	write := "INSERT INTO " + t + " (k, v) VALUES (1, ?) USING CONTEXT ?"
	execute(session, write, 1, nil)
	execute(session, write, 2, nil)
	expect(read(), map[int]bool{1: true, 2: true}, "siblings")
	execute(session, write, 3, context)
	expect(read(), map[int]bool{3: true}, "resolved")
}

func timestampsAreKept(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY, v int)")
	insert := "INSERT INTO " + keyspace + ".t (k, v) VALUES (1, ?)"
	must(session.Query(insert, 1).WithTimestamp(1000).Exec())
	must(session.Query(insert, 2).WithTimestamp(999).Exec())
	var v, ttl int
	var written int64
	must(session.Query("SELECT v, writetime(v), ttl(v) FROM "+keyspace+".t").Scan(&v, &written, &ttl))
	expect([]int64{int64(v), written, int64(ttl)}, []int64{1, 1000, 0}, "the later timestamp")
	execute(session, "UPDATE "+keyspace+".t USING TTL 1000 SET v = 3 WHERE k = 1")
	must(session.Query("SELECT v, ttl(v) FROM "+keyspace+".t").Scan(&v, &ttl))
	expect(v == 3 && 900 < ttl && ttl <= 1000, true, "the time to live")
}

// Runs a function with each number below n at the same time.
func atOnce(n int, run func(i int) error) {
	failures := make([]error, n)
	var all sync.WaitGroup
	for i := 0; i < n; i++ {
		all.Add(1)
		go func(i int) {
			defer all.Done()
			failures[i] = run(i)
		}(i)
	}
	all.Wait()
	for _, failure := range failures {
		must(failure)
	}
}

func manyRequestsAtOnce(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY, v text)")
	atOnce(500, func(k int) error {
		return session.Query("INSERT INTO "+keyspace+".t (k, v) VALUES (?, ?)", k, fmt.Sprint("value ", k)).Exec()
	})
	atOnce(500, func(k int) error {
		var v string
		err := session.Query("SELECT v FROM "+keyspace+".t WHERE k = ?", k).Scan(&v)
		if err == nil && v != fmt.Sprint("value ", k) {
			err = fmt.Errorf("%d has %s", k, v)
		}
		return err
	})
}

func aMegabyteInOneValue(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY, v blob)")
	value := make([]byte, 1<<20)
	_, err := rand.Read(value[:1<<19]) // half of it can be compressed
	must(err)
	for k := 0; k < 3; k++ {
		execute(session, "INSERT INTO "+keyspace+".t (k, v) VALUES (?, ?)", k, value)
	}
	var v []byte
	iter := session.Query("SELECT v FROM " + keyspace + ".t").Iter()
	expect(iter.NumRows(), 3, "rows")
	for iter.Scan(&v) {
		expect(reflect.DeepEqual(v, value), true, "the value")
	}
	must(iter.Close())
}

// ---- Errors

func refuses(session *gocql.Session, cql string, code int, named string) {
	err := session.Query(cql).Exec()
	var refusal gocql.RequestError
	if !errors.As(err, &refusal) || refusal.Code() != code || !strings.Contains(refusal.Message(), named) {
		panic(fmt.Errorf("%s: %v", cql, err))
	}
}

func errorsHaveTheirCodes(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY, v int)")
	refuses(session, "SELEC * FROM t", gocql.ErrCodeSyntax, "line 1:0")
	refuses(session, "SELECT * FROM "+keyspace+".nope", gocql.ErrCodeInvalid, "nope")
	refuses(session, "SELECT nope FROM "+keyspace+".t", gocql.ErrCodeInvalid, "nope")
	refuses(session, "SELECT * FROM "+keyspace+".t WHERE v = 1", gocql.ErrCodeInvalid, "ALLOW FILTERING")
	refuses(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY)", gocql.ErrCodeAlreadyExists, "t")
	refuses(session, "CREATE KEYSPACE other WITH replication = {'class': 'Nope'}", gocql.ErrCodeConfig, "Nope")
	three := keyspace + "_three"
	create(session, three, 3)
	execute(session, "CREATE TABLE "+three+".t (k int PRIMARY KEY)")
	err := session.Query("INSERT INTO " + three + ".t (k) VALUES (1)").Consistency(gocql.Quorum).Exec()
	var unavailable *gocql.RequestErrUnavailable
	expect(errors.As(err, &unavailable), true, fmt.Sprint("two of three replicas: ", err))
	expect([]int{unavailable.Required, unavailable.Alive}, []int{2, 1}, "replicas")
	execute(session, "DROP KEYSPACE "+three)
}

func tableMadeAnew(session *gocql.Session, keyspace string, _ int) {
	table := "CREATE TABLE " + keyspace + ".t (k int PRIMARY KEY, v int)"
	insert := "INSERT INTO " + keyspace + ".t (k, v) VALUES (?, ?)"
	execute(session, table)
	execute(session, insert, 1, 1)
	execute(session, "DROP TABLE "+keyspace+".t")
	execute(session, table)
	execute(session, insert, 1, 2)
	expect(numbers(session.Query("SELECT v FROM "+keyspace+".t")), []int{2}, "rows")
}

// ---- Metadata

func metadataEqualsWhatWasCreated(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TYPE "+keyspace+`."Addr" (street text, "No" frozen<set<int>>)`)
	execute(session, "CREATE TABLE "+keyspace+`."T" (a int, "B" text, c timeuuid, d decimal,
		s map<text, int> static, l list<frozen<"Addr">>, PRIMARY KEY ((a, "B"), c, d))
		WITH CLUSTERING ORDER BY (c DESC, d ASC)`)
	known, err := session.KeyspaceMetadata(keyspace)
	must(err)
	table := known.Tables["T"]
	if table == nil {
		panic("no table")
	}
	names := func(columns []*gocql.ColumnMetadata) string {
		all := []string{}
		for _, column := range columns {
			all = append(all, column.Name)
		}
		return strings.Join(all, " ")
	}
	expect(names(table.PartitionKey), "a B", "partition key")
	expect(names(table.ClusteringColumns), "c d", "clustering columns")
	expect(table.ClusteringColumns[0].Order, gocql.DESC, "clustering order")
	expect(table.Columns["s"].Kind, gocql.ColumnStatic, "a static column")
	expect(known.UserTypes["Addr"].FieldNames, []string{"street", "No"}, "fields")
}

func changesReachAnotherSession(session *gocql.Session, keyspace string, version int) {
	other := connect(version, nil)
	defer other.Close()
	execute(session, "CREATE TABLE "+keyspace+".t (k int PRIMARY KEY)")
	columns := func() int {
		known, err := other.KeyspaceMetadata(keyspace)
		must(err)
		if known.Tables["t"] == nil {
			return 0
		}
		return len(known.Tables["t"].Columns)
	}
	columns() // the driver keeps it from here on, until it hears of a change
	execute(session, "ALTER TABLE "+keyspace+".t ADD v int")
	end := time.Now().Add(timeout)
	for columns() != 2 {
		expect(time.Now().Before(end), true, "an event")
		time.Sleep(10 * time.Millisecond)
	}
}

// ---- All of them

var host, port = "", 0

func connect(version int, compressor gocql.Compressor) *gocql.Session {
	cluster := gocql.NewCluster(host)
	cluster.Port = port
	cluster.ProtoVersion = version
	cluster.Compressor = compressor
	cluster.Timeout = timeout
	cluster.ConnectTimeout = timeout
	cluster.Consistency = gocql.One
	session, err := cluster.CreateSession()
	must(err)
	return session
}

func create(session *gocql.Session, keyspace string, replicas int) {
	execute(session, fmt.Sprintf(
		"CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}",
		keyspace, replicas))
}

func passes(each check, session *gocql.Session, keyspace string, version int, over string) (passed bool) {
	defer func() {
		if failure := recover(); failure != nil {
			fmt.Printf("FAILED %s over %s\n%v\n", each.name, over, failure)
		}
	}()
	create(session, keyspace, 1)
	each.run(session, keyspace, version)
	execute(session, "DROP KEYSPACE "+keyspace)
	return true
}

func main() {
	if os.Args[1] == "--logins" {
		tryLogins(os.Args[2])
		return
	}
	if os.Args[1] == "--steady" {
		sendSteadily(os.Args[2])
	}
	if os.Args[1] == "--clock" {
		writeWithClock(os.Args[2])
		return
	}
	if os.Args[1] == "--follow" {
		followFeeds(os.Args[2])
		return
	}
	host = os.Args[1]
	port, _ = strconv.Atoi(os.Args[2])
	random := make([]byte, 4)
	_, err := rand.Read(random)
	must(err)
	run := hex.EncodeToString(random)
	passed, failed := 0, 0
	for number, connection := range connections {
		session := connect(connection.version, connection.compressor)
		over := fmt.Sprint("v", connection.version)
		if connection.compressor != nil {
			over += " " + connection.compressor.Name()
		}
		for i, each := range checks {
			if each.once && number != len(connections)-1 {
				continue
			}
			keyspace := fmt.Sprintf("go_%s_%d_%d", run, number, i)
			if passes(each, session, keyspace, connection.version, over) {
				passed++
			} else {
				failed++
			}
		}
		session.Close()
	}
	fmt.Printf("%d passed, %d failed\n", passed, failed)
	if failed > 0 {
		os.Exit(1)
	}
}
