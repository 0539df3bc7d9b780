package web

import (
	"context"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// origins is what every page knows of where its records come from, beside the members.
type origins struct {
	registers []index.Register
	// copiesOnly says that the site has one log, all of whose systems are copied from others.
	copiesOnly bool
	promises   bool // an observatory's log has commitments
	compared   index.Compared
}

func (v *visit) loadOrigins(ctx context.Context) (err error) {
	if v.compared, err = v.view.Compared(ctx); err != nil {
		return err
	}
	v.registers, err = v.view.Registers(ctx)
	if err != nil || !v.Lone() {
		return err
	}
	counts, err := v.view.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment", "service", "data_use"}}}, "provenance")
	all := counts["provenance"]
	v.copiesOnly = len(all) == 1 && all[0].Value == string(declaration.ImportedByOthers)
	if err != nil || !v.Observatory() {
		return err
	}
	promised, err := v.view.Commitments(ctx)
	v.promises = len(promised) > 0
	return err
}

// LastRead says when the sources of the page were last read: those of one member if the page is
// about one, and otherwise all.
func (v *visit) LastRead() words.Phrase {
	only := ""
	if named := slices.Concat(first(v.args, 1), v.query["city"]); len(named) == 1 {
		only = v.members[named[0]].ID
	}
	registers := slices.DeleteFunc(slices.Clone(v.registers), func(r index.Register) bool { return only != "" && r.City != only })
	if v.Observatory() && len(registers) > 0 { // Its log is only the way by which the registers come.
		return v.registersRead(registers)
	}
	var logs []index.City
	for id, c := range v.members {
		if id == only || only == "" && !c.Left {
			logs = append(logs, c)
		}
	}
	return join(" · ", v.logsHeard(logs), v.registersRead(registers))
}

func (v *visit) registersRead(all []index.Register) words.Phrase {
	switch len(all) {
	case 0:
		return nil
	case 1:
		r := all[0]
		return v.Say("news.source.register", "observer", v.cityName(r.City), "register", v.nameOfRegister(r.Name), "date", v.Date(r.LastRead))
	}
	var days []string
	for _, r := range all {
		days = append(days, r.LastRead)
	}
	return v.Say("news.source.registers", "days", v.spanOf(days))
}

func (v *visit) logsHeard(all []index.City) words.Phrase {
	var times []time.Time
	for _, c := range all {
		if !c.HeadAt.IsZero() {
			times = append(times, c.HeadAt)
		}
	}
	var undated words.Phrase
	switch n := len(all) - len(times); {
	case len(all) == 1 && n == 1:
		return v.Say("news.source.undated", "name", v.cityName(all[0].ID))
	case n > 0:
		undated = v.Say("news.source.undated.count", "count", n)
	}
	if len(times) == 0 {
		return undated
	}
	oldest := slices.MinFunc(times, time.Time.Compare).Format(time.DateOnly)
	newest := slices.MaxFunc(times, time.Time.Compare).Format(time.DateOnly)
	switch {
	case len(all) > 1:
		return join(" · ", v.Say("news.source.logs", "days", v.spanOf([]string{oldest, newest})), undated)
	case !all[0].Witnessed: // It has no anchors, so only its entries show that it lives.
		return v.Say("news.source.lone", "date", v.Date(newest))
	}
	return v.Say("news.source.log", "name", v.cityName(all[0].ID), "date", v.Date(newest))
}

// spanOf names the first and the last of some days.
func (v *visit) spanOf(days []string) words.Phrase {
	from, to := slices.Min(days), slices.Max(days)
	if from == to {
		return words.Plain(v.Date(from))
	}
	return v.Say("news.source.between", "from", v.Date(from), "to", v.Date(to))
}

// Followed names each register that an observatory follows, and leads to its rows.
func (v *visit) Followed() (out []link) {
	for _, r := range first(v.registers, pageRows) {
		out = append(out, link{v.nameOfRegister(r.Name), v.Link("/records", "register", r.Name)})
	}
	return out
}

// eachLastRead says of each register and each log when it was last read.
func (v *visit) eachLastRead() (lines []words.Phrase) {
	for _, r := range v.registers {
		lines = append(lines, v.registersRead([]index.Register{r}))
	}
	for _, m := range v.allMembers() {
		lines = append(lines, v.logsHeard([]index.City{m.City}))
	}
	return lines
}
