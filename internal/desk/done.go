package desk

import (
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// donePage is the data of templates/done.html.
type donePage struct {
	Entry         uint64
	Final, Many   bool
	Page, Receipt string
	Next          []task
}

func (v *visit) done() error {
	name := v.R.PathValue("name")
	isPublished := workspace.IsDraftName(name) && v.desk.folder().IsPublished(name)
	if !isPublished && v.R.URL.Query().Has("awaited") { // My desk lists what is unfinished.
		return v.GoTo(v.Link("/"))
	}
	if !isPublished {
		return frame.ErrNotFound
	}

	content, err := v.desk.folder().ReadFile(name + workspace.ExtReceipt)
	if err != nil {
		return err
	}
	r, err := receipt.Parse(content)
	if err != nil {
		return err
	}
	signed, err := declaration.ParseSigned(r.Statement)
	if err != nil {
		return err
	}
	city, subject := v.city(whileWriting), signed.Statement.Subject.String()
	if m := changeName.FindStringSubmatch(name); m != nil { // The receipt may be that of its data use.
		subject = m[1] + "/" + m[2]
	}
	key := signed.Statement.City + "/" + subject
	many := v.desk.folder().Exists(name + workspace.ExtReceipt + "s")
	p := donePage{r.Proof.Index, v.desk.final[name] || r.Authority != nil, many, v.Public("/records/" + key), v.Link("/drafts/"+name+"/file", "receipt", "1"), nil}
	isOfTable := v.desk.folder().Exists(name + workspace.ExtAccount) // Its new rows may stand behind its changes.
	if (signed.Statement.Provenance == declaration.ImportedByCity || isOfTable) && v.HasImports() {
		later := link{v.Say("desk.action.continue"), v.Link("/complete")}
		p.Next = append(p.Next, task{Title: v.Say("complete.later"), Action: later})
	}
	if record := city.Find(subject); record != nil && record.Stands() {
		d := record.Body.GetDeployment()
		if d.GetSensesPeople() > 1 {
			sign := task{Title: v.Say("desk.done.sign"), Action: link{v.Say("desk.action.print"), p.Page + "/sign"}}
			if from := max(d.GetStartsOn(), signed.Statement.EffectiveOn.String()); from > city.Now.UTC().Format(time.DateOnly) {
				sign.When = words.Plain(v.Date(from))
			}
			p.Next = append(p.Next, sign)
		}
		p.Next = append(p.Next, statusTasks(v, city, record.Body)...)
		for _, m := range v.addPromised(nil, record.Statement.Subject, record.Body) {
			p.Next = append(p.Next, v.task(city, v.desk.book, m))
		}
	}
	for _, t := range v.desk.broughtTables() {
		if t.SignedAs == name {
			p.Next = slices.Insert(p.Next, 0, broughtTask(v.Language, t, v.Link))
		}
	}
	return v.show(http.StatusOK, "done", v.Say("desk.done"), p)
}
