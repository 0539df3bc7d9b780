package frame

import (
	"cmp"
	"net/url"
	"strconv"
)

// PartRows is the most rows in one part of a list.
const PartRows = 20

// Part says where some rows stand in their list. It is the data of the template "parts".
type Part struct {
	From, To, Total int // rows, from 1
	// Before and After are the numbers of the parts around it, or 0. Previous and Next are their addresses.
	Before, After  int
	Previous, Next string
}

// Cut returns the part of a list whose number the request has in a parameter, which is also the id of
// the list's element. A list may have shrunk since its link was made, so the nearest part is taken.
func Cut[T any](v *Visit, parameter string, all []T) ([]T, Part) {
	query := v.R.URL.Query()
	last := max(1, (len(all)+PartRows-1)/PartRows)
	number, _ := strconv.Atoi(cmp.Or(v.Typed(parameter), query.Get(parameter))) // Anything else is the first.
	number = min(max(number, 1), last)
	link := func(number int) string {
		query.Set(parameter, strconv.Itoa(number))
		return (&url.URL{Path: v.Base + v.R.URL.Path, RawQuery: query.Encode(), Fragment: parameter}).String()
	}
	p := Part{From: (number-1)*PartRows + 1, To: min(number*PartRows, len(all)), Total: len(all)}
	if number > 1 {
		p.Before, p.Previous = number-1, link(number-1)
	}
	if number < last {
		p.After, p.Next = number+1, link(number+1)
	}
	return all[p.From-1 : p.To], p
}

// Number returns the part's number, from 1.
func (p Part) Number() int { return p.Before + 1 }
