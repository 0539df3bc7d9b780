package trillianstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	_ "embed"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
	"github.com/jackc/pgx/v5/stdlib"
)

//go:embed postgres.sql
var postgresSchema string

var postgres = dialect{
	schema:   []string{postgresSchema},
	tables:   []string{"cityproof_file", "cityproof_state"},
	create:   "INSERT INTO cityproof_log VALUES ($2, $3, 0, $4, 0, '{}', NULL, $5, $1, 'infinity')",
	fence:    "SELECT FROM cityproof_log WHERE epoch = $1 AND tree = $2 FOR KEY SHARE",
	putLast:  "UPDATE cityproof_log SET entries = $2 WHERE tree = $1",
	last:     "SELECT entries FROM cityproof_log WHERE tree = $1",
	putState: "INSERT INTO cityproof_state VALUES ($1, $2, $3) ON CONFLICT (tree, name) DO UPDATE SET value = $3",
	replaceFile: `ON CONFLICT (tree, attachment, sha256) DO UPDATE SET content = excluded.content, erased_by = excluded.erased_by,
		entry = CASE WHEN excluded.erased_by IS NULL THEN excluded.entry ELSE cityproof_file.entry END
		WHERE cityproof_file.erased_by IS DISTINCT FROM excluded.erased_by`,
	isReplicated: "SELECT current_setting('synchronous_standby_names') <> ''",

	bind:     func(query string, args []any) (string, []any) { return query, args },
	list:     func(entries [][]byte) any { return entries },
	scanList: func(entries *[][]byte) sql.Scanner { return pgtype.NewMap().SQLScanner(entries) },
	commit:   commitPostgres,
	lacksTable: func(err error) bool {
		const undefinedTable = "42P01"
		refused, ok := errors.AsType[*pgconn.PgError](err)
		return ok && refused.Code == undefinedTable
	},
}

const warningKey = "warning"

func connectPostgres(address string) (driver.Connector, error) {
	c, err := pgx.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = connectTimeout
	}
	c.RuntimeParams["application_name"] = "cityproof"
	c.RuntimeParams["synchronous_commit"] = "on"
	c.RuntimeParams["client_min_messages"] = "warning"
	c.RuntimeParams["default_transaction_isolation"] = "read committed"
	c.RuntimeParams["idle_in_transaction_session_timeout"] = fmt.Sprint(LeaseTime.Milliseconds()) // A frozen writer must not keep its locks.
	c.OnNotice = func(conn *pgconn.PgConn, n *pgconn.Notice) { conn.CustomData()[warningKey] = n.Message }
	return stdlib.GetConnector(*c), nil
}

// commitPostgres treats a warning as an error. If a commit is cancelled while it waits for the standby, PostgreSQL reports
// success with a warning, although the standby may lack it.
func commitPostgres(ctx context.Context, conn *sql.Conn) error {
	return conn.Raw(func(raw any) error {
		pg := raw.(*stdlib.Conn).Conn()
		data := pg.PgConn().CustomData()
		delete(data, warningKey)
		if _, err := pg.Exec(ctx, "COMMIT"); err != nil {
			return err
		}
		if warning, ok := data[warningKey]; ok {
			return fmt.Errorf("the database did not confirm a commit: %s", warning)
		}
		return nil
	})
}
