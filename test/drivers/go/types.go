// The checks of CQL types: their values and their sort order.
package main

import (
	"bufio"
	"fmt"
	"math"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/gocql/gocql"
	"gopkg.in/inf.v0"
)

func typesComeBack(session *gocql.Session, keyspace string, version int) {
	types := []struct {
		cql    string
		since  int // the first version in which it is not a custom type
		values []interface{}
	}{
		{"ascii", 3, []interface{}{"", "plain", "a\x00b"}},
		{"bigint", 3, []interface{}{int64(0), int64(math.MinInt64), int64(math.MaxInt64)}},
		{"blob", 3, []interface{}{[]byte{}, []byte{0, 255, 7}}},
		{"boolean", 3, []interface{}{true, false}},
		{"date", 4, []interface{}{time.Unix(0, 0).UTC(), time.Unix(-86400, 0).UTC()}},
		{"decimal", 3, []interface{}{inf.NewDec(10, 1), inf.NewDec(-1, 30)}},
		{"double", 3, []interface{}{math.Copysign(0, -1), 5e-324, math.Inf(-1)}},
		{"duration", 4, []interface{}{gocql.Duration{Months: 1, Days: 2, Nanoseconds: 3}}},
		{"float", 3, []interface{}{float32(0.5), float32(math.Inf(1))}},
		{"inet", 3, []interface{}{net.ParseIP("127.0.0.1"), net.ParseIP("::1")}},
		{"int", 3, []interface{}{0, math.MinInt32, math.MaxInt32}},
		{"smallint", 4, []interface{}{int16(math.MinInt16), int16(math.MaxInt16)}},
		{"text", 3, []interface{}{"", "héllo \U0001f42a", "a\x00"}},
		{"time", 4, []interface{}{time.Duration(0), 24*time.Hour - 1}},
		{"timestamp", 3, []interface{}{time.Unix(0, 0), time.Unix(-1, 999_000_000)}},
		{"timeuuid", 3, []interface{}{gocql.TimeUUID()}},
		{"tinyint", 4, []interface{}{int8(-128), int8(127)}},
		{"uuid", 3, []interface{}{gocql.UUID{}, gocql.MustRandomUUID()}},
		{"varint", 3, []interface{}{big.NewInt(0), new(big.Int).Neg(new(big.Int).Lsh(big.NewInt(1), 200))}},
		{"list<int>", 3, []interface{}{[]int{3, 1, 3}}},
		{"set<text>", 3, []interface{}{[]string{"", "a", "b"}}},
		{"map<text, frozen<list<int>>>", 3, []interface{}{map[string][]int{"": {}, "k": {1, 2, 1}}}},
	}
	columns := ""
	for i, each := range types {
		columns += fmt.Sprintf(", c%d %s", i, each.cql)
	}
	execute(session, fmt.Sprintf("CREATE TABLE %s.t (k int PRIMARY KEY%s)", keyspace, columns))
	for i, each := range types {
		if version < each.since {
			continue
		}
		insert := fmt.Sprintf("INSERT INTO %s.t (k, c%d) VALUES (1, ?)", keyspace, i)
		query := fmt.Sprintf("SELECT c%d FROM %s.t WHERE k = ?", i, keyspace)
		for _, value := range each.values {
			execute(session, insert, value)
			into := reflect.New(reflect.TypeOf(value))
			must(session.Query(query, 1).Scan(into.Interface()))
			expect(into.Elem().Interface(), value, each.cql)
		}
		execute(session, insert, nil)
		row := map[string]interface{}{}
		count := fmt.Sprintf("SELECT count(c%d) AS n FROM %s.t WHERE k = ?", i, keyspace)
		must(session.Query(count, 1).MapScan(row))
		expect(row["n"], int64(0), "null "+each.cql)
	}
}

type address struct {
	Street string   `cql:"street"`
	Tags   []string `cql:"tags"`
}

func userTypesComeBack(session *gocql.Session, keyspace string, _ int) {
	execute(session, "CREATE TYPE "+keyspace+".address (street text, tags frozen<set<text>>)")
	execute(session, "CREATE TABLE "+keyspace+
		".t (k int PRIMARY KEY, a address, l list<frozen<address>>, p tuple<int, text>)")
	home := address{"Main St", []string{"a", "b"}}
	list := []address{home, {"Bare St", nil}}
	execute(session, "INSERT INTO "+keyspace+".t (k, a, l, p) VALUES (1, ?, ?, (1, 'one'))", home, list)
	var one address
	var all []address
	var number int
	var text string
	must(session.Query("SELECT a, l, p FROM "+keyspace+".t").Scan(&one, &all, &number, &text))
	expect(one, home, "a user type")
	expect(all, list, "a list of user types")
	expect([]interface{}{number, text}, []interface{}{1, "one"}, "a tuple")
}

func keysSortAsRecorded(session *gocql.Session, keyspace string, _ int) {
	type recorded struct {
		insert    []string
		asc, desc []int
	}
	_, here, _, _ := runtime.Caller(0)
	file, err := os.Open(filepath.Join(filepath.Dir(here), golden))
	must(err)
	defer file.Close()
	natives := map[string]*recorded{}
	kind := &recorded{}
	lines := bufio.NewScanner(file)
	for lines.Scan() {
		parts := strings.Split(lines.Text(), "\t")
		switch parts[0] {
		case "type":
			kind = &recorded{}
			if strings.Trim(parts[1], "abcdefghijklmnopqrstuvwxyz") == "" && parts[1] != "blob" {
				natives[parts[1]] = kind
			}
		case "insert":
			kind.insert = append(kind.insert, strings.Trim(parts[2], "-"))
		case "asc", "desc":
			number, err := strconv.Atoi(parts[1])
			must(err)
			if parts[0] == "asc" {
				kind.asc = append(kind.asc, number)
			} else {
				kind.desc = append(kind.desc, number)
			}
		}
	}
	must(lines.Err())
	expect(len(natives) > 15, true, "types")
	for cql, each := range natives {
		for order, wanted := range map[string][]int{"asc": each.asc, "desc": each.desc} {
			table := keyspace + "." + cql + "_" + order
			execute(session, fmt.Sprintf(
				"CREATE TABLE %s (p int, c %s, n int, PRIMARY KEY (p, c)) WITH CLUSTERING ORDER BY (c %s)",
				table, cql, order))
			for number, value := range each.insert {
				// As raw bytes: the driver's own codecs would tidy them.
				execute(session, fmt.Sprintf(
					"INSERT INTO %s (p, c, n) VALUES (0, blob_as_%s(0x%s), %d)", table, cql, value, number))
			}
			expect(numbers(session.Query("SELECT n FROM "+table+" WHERE p = 0")), wanted, table)
		}
	}
}
