package desk

import (
	"context"
	"net/http"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// erasuresPage is the data of templates/erasures.html.
type erasuresPage struct {
	Worst office.Serving
	Texts []erasedText
}

type erasedText struct {
	*office.Erased
	Title    link
	IsServed bool
}

// showErasures asks the nodes that copy the city's log for each text that it has erased.
func showErasures(v *visit) error {
	ctx, cancel := context.WithTimeout(v.R.Context(), indexPatience)
	defer cancel()
	var all []*office.Erased
	err := v.read(ctx, func(node *client.Client) (err error) {
		all, err = v.desk.opts.Access.Erased(ctx, node)
		return err
	})
	if err != nil {
		return err
	}
	city, p := v.city(atOnce), erasuresPage{Worst: office.Worst(all)}
	for _, e := range all {
		subject, _ := declaration.ParseSubject(e.Subject) // It is a statement's.
		name := words.Plain(words.Capital(v.Kind(string(subject.Kind))))
		if r := city.Find(e.Subject); r != nil && r.Body != nil {
			name = city.Name(r.Body, v.Language)
		}
		title := link{words.Join(" · ", name, v.Say("pages.version", "version", e.Revision)), v.Public("/records/" + v.CityID() + "/" + e.Subject)}
		p.Texts = append(p.Texts, erasedText{e, title, office.Worst([]*office.Erased{e}) == office.Serves})
	}
	return v.show(http.StatusOK, "erasures", v.Say("order.served"), p)
}
