package desk

import (
	"net/http"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/desk/secretariat"
	"github.com/cityproof/cityproof/internal/desk/start"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
)

// audience says who may open a page of a served desk.
type audience int

const (
	unserved audience = iota // It is the secretariat's, or for one's own computer.
	officers
	everyone // of the city's office
)

type route struct {
	who  audience
	page func(*visit) error
}

// assets returns the handlers that need no turn at the desk. They are for everyone.
func (d *Desk) assets() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"GET /static/{name}":                   frame.ServeStatic,
		"GET " + streetmap.Prefix() + "{name}": serveMapFile,
		"GET /progress":                        d.serveProgress,
		"GET /map.pmtiles":                     d.serveStreets,
		"GET /tiles/{z}/{x}/{y}":               d.serveRaster,
		"GET /help":                            frame.Help(d.base).ServeHTTP,
		"GET /help/{topic...}":                 frame.Help(d.base).ServeHTTP,
	}
}

// routes returns the pages by the pattern of their address.
func routes() map[string]route {
	return map[string]route{
		"GET /{$}":                          {everyone, (*visit).home},
		"GET /records":                      {everyone, (*visit).records},
		"GET /language/{tag}":               {everyone, (*visit).switchLanguage},
		"/start":                            {officers, ofStart((*start.Visit).Key)},
		"POST /close":                       {unserved, (*visit).closeDesk},
		"/complaints":                       {officers, (*visit).complaints},
		"/files":                            {officers, showFiles},
		"/lost":                             {officers, showLost},
		"/waiting":                          {officers, (*visit).waiting},
		"GET /undeclared":                   {everyone, (*visit).undeclared},
		"GET /late":                         {unserved, ofSecretariat((*secretariat.Visit).LateMembers)},
		"/late/{city}":                      {unserved, ofSecretariat((*secretariat.Visit).LateMember)},
		"/from":                             {everyone, (*visit).from},
		"GET /others/assessed":              {everyone, showAssessed},
		"GET /others/unlisted":              {everyone, showUnlisted},
		"/letters":                          {unserved, ofSecretariat((*secretariat.Visit).Letters)},
		"/policies":                         {unserved, ofSecretariat((*secretariat.Visit).Policies)},
		"/round":                            {unserved, ofSecretariat((*secretariat.Visit).Round)},
		"/round/remind/{year}/{city}":       {unserved, ofSecretariat((*secretariat.Visit).Remind)},
		"GET /round/report/{year}":          {unserved, ofSecretariat((*secretariat.Visit).YearReport)},
		"/report/{year}":                    {everyone, (*visit).annual},
		"/try":                              {unserved, (*visit).try},
		"/bring":                            {everyone, (*visit).bring},
		"GET /filings":                      {everyone, (*visit).filings},
		"/filings/{kind}":                   {everyone, (*visit).filing},
		"/columns":                          {everyone, (*visit).columns},
		"/complete":                         {everyone, (*visit).complete},
		"/update":                           {everyone, (*visit).update},
		"POST /update/forget":               {everyone, forgetBrought},
		"POST /ticks":                       {everyone, takeTicks},
		"GET /columns/places":               {everyone, (*visit).sheetPlaces},
		"GET /columns/rows":                 {everyone, showAllRows},
		"/new/{case}":                       {everyone, (*visit).begin},
		"GET /change/{kind}/{number}":       {everyone, (*visit).change},
		"GET /drafts/{name}":                {everyone, (*visit).resume},
		"/drafts/{name}/ask/{page}":         {everyone, (*visit).ask},
		"/drafts/{name}/table":              {everyone, (*visit).table},
		"/drafts/{name}/check":              {everyone, (*visit).check},
		"GET /drafts/{name}/places":         {everyone, (*visit).draftPlaces},
		"GET /drafts/{name}/done":           {everyone, (*visit).done},
		"GET /drafts/{name}/file":           {everyone, (*visit).download},
		"/drafts/{name}/workbook":           {everyone, (*visit).askColleague},
		"/drafts/{name}/workbook/{id}":      {everyone, (*visit).returnedWorkbook},
		"POST /drafts/{name}/discard":       {everyone, (*visit).discard},
		"POST /drafts/{name}/withdraw":      {everyone, (*visit).withdraw},
		"/drafts/{name}/suspend":            {everyone, askWhySuspended},
		"/drafts/{name}/withhold":           {everyone, (*visit).withhold},
		"/reveal/{kind}/{number}":           {officers, (*visit).reveal},
		"/erase/{kind}/{number}":            {officers, (*visit).erase},
		"/erase/column/{id}":                {officers, takeColumnBack},
		"/stoplist":                         {officers, showStopList},
		"GET /erasures":                     {officers, showErasures},
		"POST /drafts/{name}/imported":      {everyone, (*visit).stayImported},
		"/admit":                            {unserved, ofSecretariat((*secretariat.Visit).Admit)},
		"/checks":                           {unserved, ofSecretariat((*secretariat.Visit).Checks)},
		"/checks/{city}":                    {unserved, ofSecretariat((*secretariat.Visit).FailedCheck)},
		"/scores":                           {unserved, ofSecretariat((*secretariat.Visit).Scorecard)},
		"GET /findings":                     {everyone, (*visit).listFindings},
		"GET /findings/{city}/fin/{number}": {everyone, (*visit).verifyFinding},
		"/":                                 {everyone, (*visit).notFound},
	}
}
