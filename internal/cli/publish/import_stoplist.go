package publish

import (
	"context"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// exchangeStops exchanges the stop list before an update plans. A dry run has no key, and reads the folder's copy.
func (u *updating) exchangeStops(ctx context.Context, a *app.App) {
	u.home = office.Folder(filepath.Dir(u.workspaceFile()))
	list := u.office(a).ExchangeStopList(ctx)
	if list.Unsure != nil { // Withdrawals may still go out, and Prepare refuses the rest.
		a.Warn(profile.Warning{Code: "stop_list", Text: list.Unsure.Error()})
	}
	u.stops = list.List
}

// shareStops gives the node what an update has left out. Other folders need that even if nothing is signed here.
func (u *updating) shareStops(ctx context.Context, a *app.App, out *tables.Drafts) {
	if out.HasStops {
		a.Say("%s", a.Fit(words.English().Text("stop.notice.rows")+" cityproof erase --forget shows that list."))
		u.office(a).ExchangeStopList(ctx)
	}
}
