package mapping

import (
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/register/table"
)

// The heads of a column that says which rows are published. A sure head is enough. A loose one has
// other meanings too, so it counts only if its values fit, and for places only if it is a marking too. The lists are
// model-labelled.
const (
	surePublish = "publish,to publish,publishable,for publication,publish online,ok to publish,may be published,make public," +
		"publiceren,openbaar maken,veröffentlichen,publier,à publier,publicar,公開可否,公表可否,공개 여부,是否公开,للنشر"
	sureForbid = "don't publish,do not publish,not for publication,only for filings,filings only,keep private," +
		"niet publiceren,nicht veröffentlichen,ne pas publier,no publicar,não publicar"
	markings = "secret,top secret,geheim,covert,undercover,restricted,classified,confidential,vertrouwelijk,vertraulich,confidentiel,secreto,confidencial," +
		"not public,niet openbaar,非公開,機密,비공개,기밀,不公开,机密,سري"
	// These mean that only under a head that grades rows or remarks on them. A supplier may be internal, and an owner private.
	looseMarkings = "private,internal,internal only,internal use only,sensitive,official sensitive,closed,hidden,intern,privé,privat,interne,interno"
	sheetMarkings = "intern,internal,sensitive,hidden,unpublished,non public,staff only"
	forbidStems   = "withhold,withheld,confidential,private,vertrouwelijk,vertraulich"
	publishStems  = forbidStems + ",publish,publicat,publicer,openbaar,veröffentlich,publier,公開,公表,공개,公开"
	loosePublish  = "public,is public,published,publication,visibility,openbaar,publicatie,öffentlich,público,公開,公表,공개,公开,发布,نشر"
	looseForbid   = "private,confidential,withhold,withhold use case,internal only,not public,vertrouwelijk,niet openbaar,vertraulich,confidentiel,confidencial,非公開,非公表,비공개,不公开,سري"
)

// isAmong reports whether a head is in a list, without a remark such as "(yes/no)", "Y/N" or a year.
func isAmong(head, list string) bool {
	head = head[strings.LastIndex(strings.TrimRight(head, "."), ".")+1:] // "4. Publish", "properties.publish"
	head = squash(brackets.ReplaceAllString(head, ""))
	for _, remark := range []string{"yesno", "yn", "janee"} {
		head = strings.TrimSuffix(head, remark)
	}
	return publishHeads()[[2]string{list, strings.Trim(head, "0123456789")}]
}

var publishHeads = sync.OnceValue(func() map[[2]string]bool {
	all := map[[2]string]bool{}
	for _, list := range []string{surePublish, sureForbid, loosePublish, looseForbid, markings, looseMarkings, sheetMarkings} {
		for head := range strings.SplitSeq(list, ",") {
			all[[2]string{list, squash(head)}] = true
		}
	}
	return all
})

// Forbids reports whether a yes in a Publish column keeps its row private, as under "Confidential".
func (c *Column) Forbids() bool {
	return isAmong(c.Head, sureForbid) || isAmong(c.Head, looseForbid) || hasAny(tokens(c.Head), forbidStems) && !hasAny(tokens(c.Head), "not,non,niet,nicht")
}

// IsPrivateSheet reports whether a sheet's name says that its rows are not for the public.
func IsPrivateSheet(name string) bool {
	isMark := func(word string) bool { return isAmong(word, markings) || isAmong(word, sheetMarkings) }
	return (&Column{Head: name}).Forbids() || isMark(name) || slices.ContainsFunc(tokens(name), isMark)
}

// isMarkedPrivate reports whether a head that would mean a field says that its cells are not for the public, as
// "Supplier (confidential)" does. Recipients may be internal, and personal data sensitive.
func isMarkedPrivate(head string, f Field) bool {
	takesLoose := f != Recipients && f != PersonalData && f != SpecialCategories
	parts := strings.FieldsFunc(strings.ReplaceAll(head, " - ", ","), func(r rune) bool { return strings.ContainsRune("–—,;:!()[]（）【】\n", r) })
	isMark := func(part string) bool {
		return isAmong(part, markings) || isAmong(part, sureForbid) || takesLoose && isAmong(part, looseMarkings)
	}
	first, _, _ := strings.Cut(head, " ")
	return len(parts) > 1 && slices.ContainsFunc(parts, isMark) || takesLoose && first != head && isAmong(first, markings)
}

// isPrivateGroup reports whether the title above some columns says that they are not for the public.
func isPrivateGroup(title string) bool {
	return IsPrivateSheet(title) || isAmong(title, looseMarkings) || isMarkedPrivate(title, "")
}

// doubtsYes reports whether to ask what a yes in a Publish column means. Under "Exempt from
// publication?" it is no leave to publish. A script is stopped only by such a head, which says more
// of publishing than we can read. Under any other, its author has said that a yes publishes.
func (g *guesser) doubtsYes(c *Column) bool {
	isKnown := c.Sure || c.Forbids() || isAmong(c.Head, surePublish) || isAmong(c.Head, loosePublish)
	return !isKnown && !g.hints.IsCopy && (g.hints.IsAsked || hasAny(tokens(c.Head), publishStems))
}

// publishColumns finds the Publish columns, also where a mapping lacks them or has them unused. That
// mapping may be older than the column, and its private rows would then be published.
func (g *guesser) publishColumns(isGuessed bool) {
	for col, head := range g.t.Columns {
		c := Column{Head: head.Head, To: Publish}
		isSure := isAmong(c.Head, surePublish) || isAmong(c.Head, sureForbid)
		isLoose := g.m.Rows != Places && (isAmong(c.Head, loosePublish) || isAmong(c.Head, looseForbid))
		isLoose = isLoose || isAmong(c.Head, looseForbid) && isAmong(c.Head, markings)
		if !isSure && (!isLoose || !g.saysYesOrNo(&c, col)) {
			continue
		}
		switch at := slices.IndexFunc(g.m.Columns, func(listed Column) bool { return g.t.Column(listed.Head) == col }); {
		case at < 0:
			g.m.Columns = append(g.m.Columns, c)
		case g.m.Columns[at].To == Unused || isGuessed:
			g.m.Columns[at] = c
		}
	}
}

// saysYesOrNo reports whether most cells of a column would do for a Publish column. If it is hidden, one is enough.
func (g *guesser) saysYesOrNo(c *Column, col int) bool {
	isTerm := func(text string) bool { return c.Term(text, g.hints.Language) != "" }
	if g.t.Columns[col].Hidden {
		return slices.ContainsFunc(g.t.Rows, func(row table.Row) bool { return row.Stored(col) != "" && isTerm(row.Stored(col)) })
	}
	return g.share(col, isTerm) >= 0.5
}
