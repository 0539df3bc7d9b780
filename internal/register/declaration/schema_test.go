package declaration_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestReadBodyBySchema(t *testing.T) {
	const later = declaration.Schema + 1
	zone := func(v string) string { return `{"deployment":{"units":3,"zone":` + v + `}}` }
	for _, tc := range []struct {
		schema             int64
		body, skipped, err string
	}{
		{1, `{"deployment":{"units":3}}`, "", ""},
		{2, `{"deployment":{"budget":{},"units":3}}`, "", ""},
		{later, `{"deployment":{"units":3}}`, "", ""},
		{later, zone(`{"a":[-1,true,"x",{}]}`), `"deployment.zone"`, ""},
		{later, `{"a":1,"deployment":{"sites":[{"zone":1},{"zone":2}],"units":3}}`, `"a", "deployment.sites.zone"`, ""},
		{later, `{"deployment":{"status":"STATUS_SOLD","units":3}}`, `the value "STATUS_SOLD" of "deployment.status"`, ""},
		{later, `{"deployment":{"sectors":["SECTOR_SEA","SECTOR_HEALTH"],"units":3}}`, `the value "SECTOR_SEA" of "deployment.sectors"`, ""},

		{1, `{"deployment":{"budget":{}}}`, "", "needs schema 2"},
		{1, `{"deployment":{},"source":{}}`, "", "needs schema 2"},
		{1, zone(`1`), "", "unknown key"},
		{declaration.Schema, zone(`1`), "", "unknown key"},
		{declaration.Schema, `{"deployment":{"status":"STATUS_SOLD"}}`, "", "unknown value"},
		{later, `{"deployment":{"status":"STATUS_UNSPECIFIED"}}`, "", "unknown value"},
		{later, `{"deployment":{"status":"status_in_use"}}`, "", "unknown value"},
		{later, `{"deployment":{"units":"3"}}`, "", "want an integer"},
		{later, `{"deployment":{},"notice":{}}`, "", "exclude each other"},
		{later, `{"notice":{}}`, "", "holds a notice"},
		{later, `{"zone":{}}`, "", "no record"},
		{later, zone(`null`), "", "want an integer"},
		{later, zone(`1.0`), "", "no fraction"},
		{later, zone(`[]`), "", "empty list"},
		{later, zone(`"\/"`), "", "not an escape"},
		{later, zone(`{"b":1,"a":1}`), "", "out of order"},
		{later, zone(`1,"zone":2`), "", "repeated"},
		{later, zone(`1`) + "\n", "", "follows the end"},
		{later, zone(strings.Repeat("[", 33) + "1" + strings.Repeat("]", 33)), "", "too deeply"},
	} {
		s := sampleStatement(t, declaration.Deployment)
		s.Schema, s.BodySHA256, s.BodySize = tc.schema, sha256.Sum256([]byte(tc.body)), uint32(len(tc.body))
		body, skipped, err := s.ReadBody([]byte(tc.body))
		if tc.err != "" {
			if err == nil || !strings.Contains(err.Error(), tc.err) {
				t.Errorf("schema %d: ReadBody(%s) = %v, want %q", tc.schema, tc.body, err, tc.err)
			}
			continue
		}
		if tc.skipped != "" {
			tc.skipped = "this program can't explain " + tc.skipped + "; get a newer one"
		}
		if err != nil || body.GetDeployment().GetUnits() != 3 || skipped.String() != tc.skipped {
			t.Errorf("schema %d: ReadBody(%s) = %v, %q, %v; want 3 units, %q", tc.schema, tc.body, body, skipped, err, tc.skipped)
		}
	}
}

func TestLaterStatementMayHaveMoreMembers(t *testing.T) {
	payload := strings.Replace(string(sampleStatement(t, declaration.Deployment).Format()), `"schema":1`, `"schema":99,"sector":[1]`, 1)
	s, err := declaration.ParseStatement([]byte(payload))
	if err != nil {
		t.Fatal(err)
	}
	if _, skipped, err := s.ReadBody(sampleBytes(t, declaration.Deployment)); err != nil || !strings.Contains(skipped.String(), `"sector"`) {
		t.Errorf("ReadBody = %q, %v, want sector skipped", skipped, err)
	}
}

// A field or enum value that is added without a new schema would make older programs call true receipts false.
func TestSchemasAreFrozen(t *testing.T) {
	names := map[uint32][]string{}
	var walk func(md protoreflect.MessageDescriptor, prefix string, outer uint32)
	walk = func(md protoreflect.MessageDescriptor, prefix string, outer uint32) {
		for i := range md.Fields().Len() {
			fd := md.Fields().Get(i)
			path := prefix + string(fd.Name())
			since := max(outer, proto.GetExtension(fd.Options(), declarationv1.E_Rules).(*declarationv1.FieldRules).GetSince())
			names[since] = append(names[since], fmt.Sprintln(path, fd.Cardinality(), fd.Kind()))
			if fd.Message() != nil {
				// The door refuses a file in a template's assessment.
				if fd.Message().Name() == "Attachment" && since > 1 && path != "notice.template.assessment.report" {
					t.Errorf("%s: older mirrors would not copy this file; list it in Body.attachments", path)
				}
				walk(fd.Message(), path+".", since)
			}
			for j := 0; fd.Enum() != nil && j < fd.Enum().Values().Len(); j++ {
				v := fd.Enum().Values().Get(j)
				n := max(since, proto.GetExtension(v.Options(), declarationv1.E_Since).(uint32))
				names[n] = append(names[n], fmt.Sprintln(path, v.Name()))
			}
		}
	}
	walk((&declarationv1.Body{}).ProtoReflect().Descriptor(), "", 1)
	frozen := map[uint32]string{1: "3c5d86de6de14244", 2: "3dde1bc6a85055a4", 3: "608e71e0898c1f08", 4: "801798da18d59178", 5: "2a0d6d56a39c08e8"}
	for schema, list := range names {
		slices.Sort(list)
		if got := fmt.Sprintf("%.8x", sha256.Sum256([]byte(strings.Join(list, "")))); got != frozen[schema] || schema > declaration.Schema {
			t.Errorf("schema %d hashes to %s, want %s: see \"Adding a field\" in FORMAT.md", schema, got, frozen[schema])
		}
	}
}
