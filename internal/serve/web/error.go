package web

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/priority"
)

// maxListedChars limits the possible values in an error. An operator may name many regions.
const maxListedChars = 1000

// requestError is an error that the reader may see.
type requestError struct {
	status int
	advice words.Phrase
}

func (e *requestError) Error() string { return e.advice.String() }

func (v *visit) badRequest(id string, args ...any) error {
	return &requestError{http.StatusBadRequest, v.Say(id, args...)}
}

// badValue refuses a parameter's value. For a closed set, the caller gives the possible ones.
func (v *visit) badValue(name, value string, possible ...string) error {
	advice := v.Say("pages.error.value", "name", name, "value", words.Own(value, ""))
	if len(possible) > 0 {
		values := words.Shorten(words.Own(strings.Join(possible, ", "), ""), maxListedChars)
		advice = words.Join(" ", advice, v.Say("search.error.possible", "values", values))
	}
	return &requestError{http.StatusBadRequest, advice}
}

func (v *visit) notFound(id string, args ...any) error {
	return &requestError{http.StatusNotFound, v.Say(id, args...)}
}

// failure explains an error to the reader. The text of an unexpected error goes only to the log.
func (v *visit) failure(ctx context.Context, err error) *response {
	var e *requestError
	switch {
	case errors.As(err, &e):
	case errors.Is(err, listing.ErrNumber):
		return v.failure(ctx, v.badValue("page", v.Param("page")))
	case errors.Is(err, listing.ErrBookmark):
		return v.failure(ctx, v.badValue("seen", v.bookmark))
	case errors.Is(err, listing.ErrNoPart):
		e = &requestError{http.StatusNotFound, v.Say("pages.error.page")}
	case errors.Is(err, index.ErrNotFound):
		e = &requestError{http.StatusNotFound, v.Say("pages.error.address")}
	case errors.Is(err, index.ErrBadQuery):
		e = &requestError{http.StatusBadRequest, v.Say("pages.error.query")}
	case errors.Is(err, rulebook.ErrBook):
		e = &requestError{http.StatusInternalServerError, v.Say("duties.error.book")}
	case errors.Is(err, index.ErrUnavailable) || errors.Is(err, rulebook.ErrBusy) || ctx.Err() != nil:
		return v.notReady()
	default:
		v.site.opts.Logger.ErrorContext(ctx, "a page could not be made", slog.String("page", v.route.pattern), slog.Any("err", err))
		e = &requestError{http.StatusInternalServerError, v.Say("pages.error.internal")}
	}
	if v.format != "" || v.route == &sitemapRoute {
		return e.plain()
	}
	var reset words.Link
	if len(v.query) > 0 {
		reset = words.Link{Text: v.Say("pages.error.reset"), Href: v.Link(v.path)}
	}
	out, err := v.render(&page{Template: "error", Title: v.Say("pages.error.title." + strconv.Itoa(e.status)), Lede: e.advice, Data: reset})
	if err != nil {
		return e.plain()
	}
	out.status = e.status
	return out
}

// notReady answers a reader who had her turn, and whose page could not be finished in it.
func (v *visit) notReady() *response {
	plain := v.busy()
	if v.format != "" || v.route == &sitemapRoute {
		return plain
	}
	v.provisional = false
	out, err := v.render(&page{Template: "error", Title: v.Say("pages.error.title.503"), Lede: v.Say("pages.error.slow"),
		Data: words.Link{Text: v.Say("pages.error.again"), Href: v.Here()}})
	if err != nil {
		return plain
	}
	out.status = plain.status
	out.header.Set("Retry-After", plain.header.Get("Retry-After"))
	return out
}

// busy refuses a reader in plain text, which costs a busy node less than a page.
func (v *visit) busy() *response {
	out := (&requestError{http.StatusServiceUnavailable, v.Say("pages.error.busy")}).plain()
	out.header.Set("Retry-After", strconv.Itoa(int(priority.RetryAfter.Seconds())))
	return out
}

func (e *requestError) plain() *response {
	out := newResponse("text/plain; charset=utf-8", []byte(e.Error()+"\n"))
	out.status = e.status
	return out
}
