package gate

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// cityRow is what waits in one city. What is nil is not known.
type cityRow struct {
	ID, Name, Address  string
	Officer            bool
	Complaints, Drafts *count
	Dates              *client.Dates
}

type count struct{ N int }

// rank puts first the cities in which a resident waits, and last those in which nothing does.
func (r *cityRow) rank() int {
	return slices.Index([]bool{
		r.Complaints != nil && r.Complaints.N > 0,
		r.Drafts != nil && r.Drafts.N > 0,
		r.Dates == nil || r.Dates.Overdue > 0,
		true,
	}, true)
}

// ownCities returns those of some cities in which the browser is logged in.
func (g *Gate) ownCities(v *visit, cities []string) (rows []*cityRow) {
	for _, city := range cities {
		if who, _ := g.identify(v, city); who != nil { // That city's own page tells of a damaged file.
			v.Person.Address = who.Address
			rows = append(rows, &cityRow{ID: city, Address: who.Address, Officer: who.Officer})
		}
	}
	return rows
}

// showCities lists what waits in each city. It starts no desk.
func (g *Gate) showCities(v *visit, rows []*cityRow) error {
	ctx, cancel := context.WithTimeout(v.r.Context(), 15*time.Second)
	defer cancel()
	var asking errgroup.Group
	asking.SetLimit(4)
	for _, row := range rows {
		asking.Go(func() error { g.fill(ctx, row); return nil })
	}
	_ = asking.Wait() // None fails.
	slices.SortStableFunc(rows, func(a, b *cityRow) int { return cmp.Or(a.rank()-b.rank(), cmp.Compare(a.Name, b.Name)) })
	return v.show("cities", rows, nil)
}

func (g *Gate) fill(ctx context.Context, row *cityRow) {
	row.Name = g.nameOf(ctx, row.ID)
	left, _ := workspace.Folder(g.opts.Folder.path("cities", row.ID, "workspace")).Read(frame.FinishedFile, 16) // Nothing is no number.
	if n, err := strconv.Atoi(string(left)); err == nil && n >= 0 {
		row.Drafts = &count{n}
	}
	node, err := g.node.Beside(g.opts.NodeOf(row.ID))
	if err != nil {
		return
	}
	if dates, err := client.GetDates(ctx, node); err == nil {
		row.Dates = &dates
	}
	if !row.Officer {
		return
	}
	if n, err := client.GetOpenComplaints(ctx, node); err == nil {
		row.Complaints = &count{n}
	}
}

// knownName is what a node has last called its city.
type knownName struct {
	name  string
	asked time.Time
}

// nameOf returns a city's name, or one that is made of its id until the node has told one.
func (g *Gate) nameOf(ctx context.Context, city string) string {
	stored, _ := g.names.Load(city)
	known, _ := stored.(knownName)
	if g.opts.Now().Sub(known.asked).Abs() < 10*time.Minute {
		return known.name
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var about client.About
	if node, err := g.node.Beside(g.opts.NodeOf(city)); err == nil {
		about, _ = client.GetAbout(ctx, node) // The last name will do.
	}
	name := cmp.Or(about.Name, known.name, city)
	if name == city {
		return describe.NameFromID(city).String()
	}
	g.names.Store(city, knownName{name, g.opts.Now()})
	return name
}
