package look

import (
	"fmt"
	"net/http"
	"time"
)

// SecurityTxtPath is where RFC 9116 puts the file that says whom to tell of a vulnerability.
const SecurityTxtPath = "/.well-known/security.txt"

// securityTxtDays is how far ahead that file expires. The RFC recommends less than a year.
const securityTxtDays = 180

// ServeSecurityTxt answers with the Contact, or with 404 if there is none. The file is made from the
// running settings, so its expiry moves on with the day.
func (l Links) ServeSecurityTxt(w http.ResponseWriter, now time.Time) {
	if l.Contact == "" {
		http.Error(w, "The operator of this site has published no contact.", http.StatusNotFound)
		return
	}
	expires := now.UTC().AddDate(0, 0, securityTxtDays).Format(time.DateOnly)
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "public, max-age=3600")
	fmt.Fprintf(w, "Contact: %s\nExpires: %sT00:00:00Z\n", l.Contact, expires)
}
