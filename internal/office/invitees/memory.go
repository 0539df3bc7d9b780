package invitees

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The secretariat's own tables of invitations. She may edit them.
const (
	// LinksFile is the usual name of a file of links.
	LinksFile = "invitations.csv"
	// MemoryFile has the columns id, mail and language, and no link. Remember rewrites it.
	MemoryFile = "invited.csv"
)

var errForeign = errors.New(`it is no table with the columns "id" and "mail": mend it, or move it away`)

// Recall returns the invitations in a workspace by city: those of its MemoryFile, and for other cities
// those of its LinksFile. Either may be missing. An error quotes no address.
func Recall(workspace string) (map[string]contact.Invitation, error) {
	all, err := readInvitations(filepath.Join(workspace, LinksFile))
	if errors.Is(err, errForeign) { // Many a file has that name.
		all = map[string]contact.Invitation{}
	} else if err != nil {
		return nil, err
	}
	newer, err := readInvitations(filepath.Join(workspace, MemoryFile))
	for city, i := range newer {
		all[city] = over(all[city], i)
	}
	return all, err
}

// over returns the newer invitation, with what it leaves out from the older.
func over(older, newer contact.Invitation) contact.Invitation {
	if len(newer.Mail) == 0 {
		newer.Mail = older.Mail
	}
	newer.Language = cmp.Or(newer.Language, older.Language)
	return newer
}

func readInvitations(path string) (map[string]contact.Invitation, error) {
	all := map[string]contact.Invitation{}
	file, err := userfile.Read(path, MaxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return all, nil
	} else if err != nil {
		return nil, err
	}
	if !bytes.ContainsRune(bytes.TrimSpace(file), '\n') { // It has no row below its heads.
		return all, nil
	}
	unreadable := fmt.Errorf("%s: %w", path, errForeign)
	t, err := table.Read(file, table.Options{HeaderRow: 1})
	if err != nil {
		return nil, unreadable // The cause may quote a row.
	}
	id, mail, language := t.Column("id"), t.Column("mail"), t.Column("language")
	if id < 0 || mail < 0 {
		return nil, unreadable
	}
	for _, row := range t.Rows {
		i := contact.Invitation{Mail: mailboxes(row.Cell(mail))}
		for n, address := range i.Mail {
			i.Mail[n] = strings.TrimPrefix(address, "'") // See words.Cell.
		}
		if language >= 0 {
			i.Language = strings.ToLower(strings.TrimSpace(row.Cell(language)))
		}
		if slices.ContainsFunc(i.Mail, func(s string) bool { return !strings.Contains(s, "@") }) {
			return nil, fmt.Errorf(`%s, row %d: the column "mail" has something that is no mail address`, path, row.Line)
		}
		if i.Language != "" && !slices.Contains(words.Tags(), i.Language) {
			return nil, fmt.Errorf("%s, row %d: the language is none of %s", path, row.Line, strings.Join(words.Tags(), ", "))
		}
		all[strings.TrimSpace(row.Cell(id))] = i
	}
	return all, nil
}

// Remember adds invitations that were made to a workspace's MemoryFile. One that replaces another
// keeps the address or the language that it does not name, as the pilot does.
func Remember(workspace string, made ...client.InviteRequest) error {
	path := filepath.Join(workspace, MemoryFile)
	all, err := readInvitations(path)
	if err != nil {
		return err
	}
	changed := false
	for _, req := range made {
		was, known := all[req.City]
		i := contact.Invitation{Mail: req.Remind, Language: req.Language}
		if req.Replace {
			i = over(was, i)
		}
		if known || len(i.Mail) > 0 || i.Language != "" {
			all[req.City], changed = i, true
		}
	}
	if !changed {
		return nil
	}
	rows := [][]string{{"id", "mail", "language"}}
	for _, city := range slices.Sorted(maps.Keys(all)) {
		rows = append(rows, []string{words.Cell(city), words.Cell(strings.Join(all[city].Mail, ", ")), all[city].Language})
	}
	file := bytes.NewBufferString(Mark)
	if err := csv.NewWriter(file).WriteAll(rows); err != nil {
		return err
	}
	return durable.WriteFile(path, file.Bytes(), 0o600)
}
