package desk

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
)

// lostPage is the data of templates/lost.html.
type lostPage struct {
	Signing *frame.Signing
	Records []*office.Lost
	Sent    int
}

// findLost returns the records of which the folder has receipts, and which the log lacks. Once all
// receipts were found in a log, the newest ones stand for them.
func findLost(v *visit) (lost []*office.Lost, err error) {
	err = v.read(v.R.Context(), func(node *client.Client) (err error) {
		lost, err = v.desk.lostAt(v.R.Context(), node)
		return err
	})
	return lost, err
}

func (d *Desk) lostAt(ctx context.Context, node *client.Client) ([]*office.Lost, error) {
	if d.whole == node.Known().Origin {
		if lost, err := office.FindLost(ctx, node, office.Newest(d.opts.Folder)); len(lost) == 0 {
			return nil, err
		}
	}
	files, _ := office.ReceiptsIn(d.opts.Folder) // Other pages say that the folder is gone.
	lost, err := office.FindLost(ctx, node, files)
	if d.whole = ""; err != nil {
		return nil, err
	} else if len(lost) == 0 {
		d.whole = node.Known().Origin
	}
	return lost, nil
}

// recentLosses returns those of which My desk still tells. A served desk is restored with its node, so
// findLost has no receipt of what was lost.
func recentLosses(all []root.Loss, now time.Time) []root.Loss {
	return slices.DeleteFunc(slices.Clone(all), func(l root.Loss) bool { return l.To.Before(now.AddDate(0, -1, 0)) })
}

// showLost lists those records, and sends or gives up the ones that are ticked.
func showLost(v *visit) (err error) {
	v.city(atOnce) // Receipts are held against the log as it was last read.
	ctx, p := v.R.Context(), &lostPage{Signing: v.signing("")}
	if p.Records, err = findLost(v); err != nil {
		return err
	}
	giveUp := v.R.PostFormValue("give-up") != ""
	isLeft := func(l *office.Lost) bool {
		return !slices.Contains(v.R.PostForm["body"], fmt.Sprintf("%x", l.Statement.BodySHA256))
	}
	if ticked := slices.DeleteFunc(slices.Clone(p.Records), isLeft); giveUp {
		for _, l := range ticked {
			l.Err = l.GiveUp()
		}
	} else if len(ticked) > 0 && p.Signing != nil {
		err = v.inOffice(ctx, func(o *office.Office) error {
			sent := o.Resend(ctx, v.desk.opts.Folder, ticked)
			for _, l := range ticked {
				offerAllowing(v, p.Signing, stoppedIn(l.Err))
			}
			p.Sent, v.desk.known.at = len(sent.Files), time.Time{}
			v.desk.opts.Access.AwaitWitnesses(ctx, sent.Files, nil)
			return nil
		})
		if p.Signing.Wrong = errors.Is(err, signingkey.ErrPassphrase); p.Signing.Wrong {
			return v.show(http.StatusConflict, "lost", v.Say("loss.title"), p)
		} else if err != nil {
			return err
		}
	}
	p.Records = slices.DeleteFunc(p.Records, func(l *office.Lost) bool { return !isLeft(l) && l.Err == nil })
	return v.show(http.StatusOK, "lost", v.Say("loss.title"), p)
}
