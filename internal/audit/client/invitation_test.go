package client_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
)

func TestRefusalIsNoOpenInvitation(t *testing.T) {
	for _, status := range []int{http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusInternalServerError} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		t.Cleanup(server.Close)
		node, err := client.NewWeb(server.URL, client.HTTPOptions{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(node.Close)

		if invited, err := client.AskInvitation(t.Context(), node, "abcd2345efgh6723"); err == nil {
			t.Errorf("with the status %d, AskInvitation = %+v, want an error", status, invited)
		}
	}
}
