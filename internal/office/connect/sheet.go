package connect

import (
	"errors"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// SheetHint follows a wrong passphrase if SheetHelps. Only she knows whether she has printed the sheet.
const SheetHint = "try again. If you have forgotten the passphrase, and have printed the key's recovery sheet, that brings the key back: " +
	"type its code into cityproof key from-sheet NEW.key, or an officer's under My key at the desk"

// A key's file can't say whether it has a sheet, because released programs must read it. So the user's
// settings list the SHA-256 of such files, one in each line.
const (
	sheetsName = "sheets.txt"
	maxSheets  = 200 // The oldest are dropped, so that the list stays below maxSetting.
)

// NoteSheet records that the key in a file came from a recovery sheet, or that a desk has offered one for it.
func (s *Session) NoteSheet(file string) error {
	version := versionOf(file)
	listed := s.sheets()
	if slices.Contains(listed, version) {
		return nil
	}
	listed = append(listed[max(0, len(listed)+1-maxSheets):], version)
	return s.SaveSetting(sheetsName, []byte(strings.Join(listed, "\n")+"\n"))
}

func (s *Session) sheets() []string {
	list, _ := userfile.Read(s.ConfigFile(sheetsName), maxSetting) // Without it, no sheet is named.
	return strings.Fields(string(list))
}

// MayHaveSheet reports whether NoteSheet was called for a key's file, or for a copy of it. The desks of
// releases up to 0.6.0 have left only their note about the key, which counts too.
func (s *Session) MayHaveSheet(file string) bool {
	version := versionOf(file)
	return version != "" && (slices.Contains(s.sheets(), version) || s.readKeyNote().File == version)
}

// SheetHelps reports whether err is a wrong passphrase for a key that may have a sheet.
func (s *Session) SheetHelps(err error) bool {
	wrong, ok := errors.AsType[*signingkey.PassphraseError](err)
	return ok && s.MayHaveSheet(wrong.File)
}

// MayHaveSheet is Session.MayHaveSheet for her own key.
func (o *Officer) MayHaveSheet() bool { return o.user.MayHaveSheet(o.keyFile()) }
