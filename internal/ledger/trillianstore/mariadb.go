package trillianstore

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// maxPasswordFile bounds the file with MariaDB's password, in bytes.
const maxPasswordFile = 16 << 10

//go:embed mariadb.sql
var mariadbSchema string

// mariadb is for a Galera cluster. A lock holds only on one of its servers. But of two transactions that change the same row on
// different servers, only one commits. So the fence changes the log's row.
var mariadb = dialect{
	schema:   strings.Split(mariadbSchema, ";\n\n"),
	tables:   []string{"cityproof_file", "cityproof_state", "cityproof_last"},
	create:   "INSERT INTO cityproof_log VALUES ($2, $3, 0, $4, 0, NULL, $5, $1, '9999-12-31', 0)",
	fence:    "UPDATE cityproof_log SET writes = writes + 1 WHERE epoch = $1 AND tree = $2",
	putLast:  "INSERT INTO cityproof_last VALUES ($1, $2) ON DUPLICATE KEY UPDATE entries = VALUES(entries)",
	last:     "SELECT entries FROM cityproof_last WHERE tree = $1",
	putState: "INSERT INTO cityproof_state VALUES ($1, $2, $3) ON DUPLICATE KEY UPDATE value = VALUES(value)",
	replaceFile: `ON DUPLICATE KEY UPDATE entry = IF(erased_by IS NOT NULL AND VALUES(erased_by) IS NULL, VALUES(entry), entry),
		content = VALUES(content), erased_by = VALUES(erased_by)`,
	isReplicated: "SELECT count(*) > 0 FROM information_schema.global_status WHERE variable_name = 'wsrep_cluster_size' AND variable_value > 1",

	bind:     bindInOrder,
	list:     func(entries [][]byte) any { return jsonList{&entries} },
	scanList: func(entries *[][]byte) sql.Scanner { return jsonList{entries} },
	commit: func(ctx context.Context, conn *sql.Conn) error {
		_, err := conn.ExecContext(ctx, "COMMIT")
		return err
	},
	lacksTable: func(err error) bool {
		const noSuchTable = 1146
		return errors.Is(err, &mysql.MySQLError{Number: noSuchTable})
	},
}

// connectMariaDB reads mariadb://USER@HOST:PORT/DATABASE, with the options password_file and tls.
func connectMariaDB(address string) (driver.Connector, error) {
	u, err := url.Parse(address)
	if err != nil || len(u.Path) < 2 || strings.Contains(u.Host, ",") { // err would quote a password.
		return nil, errors.New("write mariadb://USER@HOST:PORT/DATABASE, with the balancer as the only host")
	}
	c := mysql.NewConfig()
	c.Net, c.Addr, c.User, c.DBName = "tcp", mariaDBAddress(u), u.User.Username(), u.Path[1:]
	c.Passwd, _ = u.User.Password()
	options, err := url.ParseQuery(u.RawQuery) // u.Query would drop a malformed tls in silence.
	if err != nil {
		return nil, errors.New("join MariaDB's options with &, as in ?password_file=FILE&tls=true")
	}
	for option, values := range options {
		switch option {
		case "password_file":
			password, err := userfile.ReadText(values[0], maxPasswordFile)
			if err != nil {
				return nil, err
			}
			c.Passwd = strings.Trim(string(textfile.Decode(password)), "\n")
		case "tls":
			c.TLSConfig = values[0]
		default:
			return nil, fmt.Errorf("%q is no option for MariaDB: use password_file or tls", option)
		}
	}
	c.Timeout, c.ClientFoundRows, c.InterpolateParams, c.Logger = connectTimeout, true, true, &mysql.NopLogger{}
	c.MaxAllowedPacket = 0 // Use the server's limit.
	c.Params = map[string]string{
		"wsrep_sync_wait":          "7", // Otherwise a server may answer before it has applied what another has committed.
		"tx_isolation":             "'READ-COMMITTED'",
		"autocommit":               "1",
		"sql_mode":                 "'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION'",
		"time_zone":                "'+00:00'",
		"idle_transaction_timeout": fmt.Sprint(LeaseTime.Seconds()), // A frozen writer must not keep its locks.
	}
	return mysql.NewConnector(c)
}

// mariaDBAddress returns the host and port of u. The driver would add a missing port itself, but
// would put an IPv6 address into a second pair of brackets.
func mariaDBAddress(u *url.URL) string {
	return net.JoinHostPort(cmp.Or(u.Hostname(), "127.0.0.1"), cmp.Or(u.Port(), "3306"))
}

var numberedArgument = regexp.MustCompile(`\$\d+`)

// bindInOrder replaces each $1 by a question mark, and lists the arguments in that order.
func bindInOrder(query string, args []any) (_ string, ordered []any) {
	query = numberedArgument.ReplaceAllStringFunc(query, func(number string) string {
		n, _ := strconv.Atoi(number[1:]) // It is all digits.
		ordered = append(ordered, args[n-1])
		return "?"
	})
	return query, ordered
}

// jsonList stands in for an array, which MariaDB lacks.
type jsonList struct{ entries *[][]byte }

func (l jsonList) Value() (driver.Value, error) { return json.Marshal(l.entries) }

func (l jsonList) Scan(column any) error {
	if text, ok := column.([]byte); ok {
		return json.Unmarshal(text, l.entries)
	}
	return nil // The log has no commit yet.
}
