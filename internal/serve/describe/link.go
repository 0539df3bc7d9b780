package describe

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Link returns the address of a page in the reader's language and on the reader's day. params are pairs of name and value.
func (rd *Reader) Link(path string, params ...string) string {
	query := url.Values{}
	for i := 0; i+1 < len(params); i += 2 {
		query.Add(params[i], params[i+1])
	}
	return rd.Address(rd.Tag(), path, query)
}

// File returns the address of something that the node serves beside the pages.
func (rd *Reader) File(path string) string { return rd.Base + path }

// Address is like Link for the language with a tag.
func (rd *Reader) Address(tag, path string, query url.Values) string {
	return rd.Base + "/" + tag + path + rd.QueryString(query)
}

// QueryString returns "?" and a query with the reader's day, or "" if that is empty.
func (rd *Reader) QueryString(query url.Values) string {
	s := query.Encode()
	if rd.AsOf != "" {
		s = strings.TrimPrefix(s+"&"+url.Values{"as_of": {rd.AsOf}}.Encode(), "&")
	}
	if s == "" {
		return ""
	}
	return "?" + s
}

// RecordLink leads to the page of a record's newest revision.
func RecordLink(rd *Reader, r *index.Record) words.Link {
	return words.Link{Text: RecordName(rd.Language, r), Href: rd.Link("/records/" + r.Key())}
}

// ReceiptAddress returns the address of a revision's receipt, or "" if the register has none.
func ReceiptAddress(rd *Reader, r *index.Record) string {
	if rd.IsTrial {
		return ""
	}
	return rd.File(fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", r.City, r.Index))
}

// Download is a link that saves a file.
type Download struct {
	words.Link
	Name string
}

// ReceiptLink returns a link to the receipt of r, with the message id as its text.
func ReceiptLink(rd *Reader, r *index.Record, id string) Download {
	return Download{words.Link{Text: rd.Say(id), Href: ReceiptAddress(rd, r)}, fmt.Sprintf("%s-v%d.receipt", strings.ReplaceAll(r.Key(), "/", "-"), r.Revision)}
}

// partyLink leads from any spelling of a name to the organisation's page.
func partyLink(rd *Reader, name string) words.Link {
	if name == "" {
		return words.Link{}
	}
	return words.Link{Text: words.Own(name, ""), Href: OrganisationAddress(rd, index.OrganisationID(name))}
}

// OrganisationAddress returns the address of the organisation with an id.
func OrganisationAddress(rd *Reader, id string) string {
	return rd.Link("/organisations/" + url.PathEscape(id))
}

// WebAddress returns s if it is an address on the web, and "" otherwise.
func WebAddress(s string) string {
	if u, err := url.Parse(s); err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.User != nil {
		return ""
	}
	return s
}

var mailbox = lazy.Regexp(`^[\w.+-]+@[\w.-]+$`)

// ContactAddress returns the address of a mailbox or a web page, and "" for any other contact.
func ContactAddress(s string) string {
	if mailbox.MatchString(s) {
		return "mailto:" + s
	}
	return WebAddress(s)
}

// IsRecordKey reports whether key has the form "nl-kanaalstad/dep/17".
func IsRecordKey(key string) bool {
	city, subject, _ := strings.Cut(key, "/")
	_, err := declaration.ParseSubject(subject)
	return err == nil && declaration.CheckMemberID(city) == nil
}
