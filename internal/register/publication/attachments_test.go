package publication_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func TestListsAndParts(t *testing.T) {
	hash := bytes.Repeat([]byte{1}, 32)
	list := func(n uint32) *pb.Attachment { return &pb.Attachment{Title: new("Sites"), Sha256: hash, Places: &n} }
	part := func(n uint32) *pb.Attachment {
		return &pb.Attachment{Title: new("Report"), Sha256: hash, Size: new(uint32(1)), Part: &pb.Part{Number: &n, Parts: new(uint32(2)), Sha256: hash}}
	}
	for _, tc := range []struct {
		attachments []*pb.Attachment
		withheld    bool
		want        string
	}{
		{[]*pb.Attachment{list(250_000), part(2), part(1)}, false, ""},
		{[]*pb.Attachment{list(250_000), list(1)}, false, "at most 250,000"},
		{[]*pb.Attachment{list(3000)}, true, "would show them"},
		{[]*pb.Attachment{part(1)}, false, "each part"},
		{[]*pb.Attachment{part(1), part(1)}, false, "each part"},
	} {
		body := cameraBody()
		body.GetDeployment().Sites = nil
		body.Attachments = tc.attachments
		if tc.withheld {
			body.Withheld = []*pb.Withheld{{FieldPath: new("deployment.sites")}}
		}
		statement := &declaration.Statement{Subject: declaration.Subject{Kind: declaration.Deployment, Number: 1}, Operation: declaration.Publish}
		results := publication.CheckRecord(publication.Record{Statement: statement, Body: body}, time.Time{})
		i := slices.IndexFunc(results, func(r publication.Result) bool { return strings.HasPrefix(r.Field, "attachments") })
		if (i < 0) != (tc.want == "") || i >= 0 && !strings.Contains(results[i].Message, tc.want) {
			t.Errorf("%v: %v, want %q", tc.attachments, results, tc.want)
		}
	}
}
