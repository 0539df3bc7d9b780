package index_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAlertPassesAllThatTheSearchFinds(t *testing.T) {
	testenv.Variant(t)
	w, random := newWorld(t), rand.New(rand.NewPCG(1, 2))
	written := strings.Split("Wi-Fi,Wi Fi,wifi,Kestrel™,Müller,Muller,Mueller,Hauptstraße,scanauto,scan auto,E-step,l’école,gauges,gauge,ISO 27001,"+
		"Facial recognition,gezichtsherkenning,ANPR,防犯カメラ,방범 카메라,الكاميرات,B.V.,Οδός,toezichtsmast,bewonersparkeren,stationnement,주차장,aides sociales", ",")
	typed := append(strings.Split(`strasse,estep,ecole,iso27001,face recognition,number plate,顔認証,かめら,방범카메라,كاميرات,bv,mast,kest,parking,social assistance,"parking",camera,"scan auto"`, ","), written...)
	some := func(from []string, n int) (text string) {
		for range n {
			text += from[random.IntN(len(from))] + " "
		}
		return strings.TrimSpace(text)
	}
	for i := range 40 {
		w.publish(fmt.Sprint("dep/", i+1), camera(some(written, 3), "use/1"))
	}
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		all, _, err := v.Records(ctx, index.Query{})
		found, passed := 0, 0
		for i := range 150 {
			phrase := strings.TrimSpace(typed[i%len(typed)] + " " + some(typed, min(1, i/len(typed))))
			alert, err := index.NewAlert(phrase)
			must(t, err)
			ids, err := v.IDs(ctx, index.Query{Text: phrase})
			must(t, err)
			found += len(ids)
			for _, r := range all {
				if alert.InBody(r.Body) {
					passed++
				} else if slices.Contains(ids, r.ID) {
					t.Errorf("the search for %q finds %q, and the alert does not", phrase, r.Name)
				}
			}
		}
		if found < 200 || passed > found*11/10 {
			t.Errorf("the searches find %d records, and the alerts pass %d", found, passed)
		}
		return err
	})
}
