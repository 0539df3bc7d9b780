package web

import (
	"context"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

func (v *visit) loadOrigins(ctx context.Context) (err error) {
	if v.compared, err = v.View.Compared(ctx); err != nil {
		return err
	}
	if v.contents, err = v.View.Contents(ctx); err != nil {
		return err
	}
	v.Registers, err = v.View.Registers(ctx)
	if err != nil || !v.Lone() {
		return err
	}
	counts, err := v.View.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment", "service", "data_use"}}}, "provenance")
	all := counts["provenance"]
	v.CopiesOnly = len(all) == 1 && all[0].Value == string(declaration.ImportedByOthers)
	return err
}

// LastRead says when the page's registers were last read, and which of its logs are late: those of
// one member if the page is about one, and otherwise all.
func (v *visit) LastRead() words.Phrase {
	if v.IsTrial {
		return nil
	}
	only := v.onlyMember()
	registers := slices.DeleteFunc(slices.Clone(v.Registers), func(r index.Register) bool { return only != "" && r.City != only })
	if v.Observatory() && len(registers) > 0 { // Its log is only the way by which the registers come.
		return registersRead(v.Reader, registers)
	}
	return words.Join(" · ", logsHeard(v.Reader, lateLogs(v.sourceLogs(), v.Day)), registersRead(v.Reader, registers))
}

// onlyMember returns the id of the one member that the page is about, or "".
func (v *visit) onlyMember() string {
	if named := slices.Concat(first(v.args, 1), v.query["city"]); len(named) == 1 {
		return v.Members[named[0]].ID
	}
	return v.Members[v.OwnTown()].ID
}

// sourceLogs returns the logs on whose news the page rests.
func (v *visit) sourceLogs() (logs []index.City) {
	if only := v.onlyMember(); only != "" {
		return []index.City{v.Members[only]}
	}
	for _, c := range v.Members {
		if !c.Left {
			logs = append(logs, c)
		}
	}
	return logs
}

// lateLogs returns the logs from which a page of some day may lack news.
func lateLogs(logs []index.City, day string) (late []index.City) {
	for _, c := range logs {
		if !c.Left && wasSilentOn(c, day) {
			late = append(late, c)
		}
	}
	return late
}

func registersRead(rd *describe.Reader, all []index.Register) words.Phrase {
	switch len(all) {
	case 0:
		return nil
	case 1:
		r := all[0]
		return rd.Say("news.source.register", "observer", rd.CityName(r.City), "register", describe.NameOfRegister(rd.Language, r.Name), "date", rd.Date(r.LastRead))
	}
	var days []string
	for _, r := range all {
		days = append(days, r.LastRead)
	}
	return rd.Say("news.source.registers", "days", spanOf(rd.Language, days))
}

// logsHeard says when some logs last gave a sign of life, or returns nil. Of several logs, each must have given one.
func logsHeard(rd *describe.Reader, all []index.City) words.Phrase {
	var days []string
	for _, c := range all {
		days = append(days, c.HeadAt.Format(time.DateOnly))
	}
	switch {
	case len(all) == 0:
		return nil
	case len(all) > 1:
		return rd.Say("news.source.logs", "count", len(all), "days", spanOf(rd.Language, days))
	case all[0].HeadAt.IsZero():
		return rd.Say("news.source.undated", "name", rd.CityName(all[0].ID))
	case !all[0].Witnessed: // It has no anchors, so only its entries show that it lives.
		return rd.Say("news.source.lone", "date", rd.Date(days[0]))
	}
	return rd.Say("news.source.log", "name", rd.CityName(all[0].ID), "date", rd.Date(days[0]))
}

// spanOf names the first and the last of some days.
func spanOf(l *words.Language, days []string) words.Phrase {
	from, to := slices.Min(days), slices.Max(days)
	if from == to {
		return words.Plain(l.Date(from))
	}
	return l.Say("news.source.between", "from", l.Date(from), "to", l.Date(to))
}

// Followed names each register that an observatory follows, and leads to its rows.
func (v *visit) Followed() (out []words.Link) {
	for _, r := range first(v.Registers, listing.PageRows) {
		out = append(out, words.Link{Text: describe.NameOfRegister(v.Language, r.Name), Href: v.Link("/records", "register", r.Name)})
	}
	return out
}

// eachLastRead says of each register and each log when it was last read.
func eachLastRead(rd *describe.Reader) (lines []words.Phrase) {
	for _, r := range rd.Registers {
		lines = append(lines, registersRead(rd, []index.Register{r}))
	}
	for _, m := range describe.AllMembers(rd) {
		lines = append(lines, logsHeard(rd, []index.City{m.City}))
	}
	return lines
}
