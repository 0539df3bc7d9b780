package index

import "context"

// Edition returns a number for something of a city that rests on some entries, such as the date of
// a duty. It rises when a newer entry takes the place of one of them, and is the same on every node.
//
// A withdrawal can bring an older entry back, so the newest one of the city and of the secretariat
// counts among the entries.
func (v *View) Edition(ctx context.Context, city string, entries []int64) (int, error) {
	newest := map[int64]int64{} // by the number of the log
	add := func(id int64) { newest[id/perCity] = max(newest[id/perCity], id%perCity+1) }
	for _, id := range entries {
		add(id)
	}
	for _, w := range v.lastWithdrawals(ctx) {
		if w.city == city || w.ofSecretariat {
			add(w.id)
		}
	}
	var sum int64
	for _, n := range newest {
		sum += n
	}
	return int(sum), v.err
}

// lastWithdrawal is the newest withdrawal in a log.
type lastWithdrawal struct {
	city          string
	id            int64
	ofSecretariat bool
}

func (v *View) lastWithdrawals(ctx context.Context) []lastWithdrawal {
	return remember(v, "last withdrawals", func() ([]lastWithdrawal, int) {
		all := perLog(ctx, v, "last withdrawal", func(ctx context.Context, city string) (out []lastWithdrawal) {
			for scan := range v.rows(ctx, `SELECT id, c.kind IS 'SECRETARIAT' FROM city c JOIN record_revision ON id`+cityIDs+`
				WHERE c.city = ? AND operation = 'WITHDRAW' AND logged_on <= ? ORDER BY id DESC LIMIT 1`, city, v.upto) {
				w := lastWithdrawal{city: city}
				scan(&w.id, &w.ofSecretariat)
				out = append(out, w)
			}
			return out
		})
		return all, 32 * len(all)
	})
}
