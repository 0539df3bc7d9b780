package check

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// exportedGraph returns the JSON-LD of a data use, and of a service with and without its optional
// parts.
func exportedGraph(t *testing.T) []byte {
	t.Helper()
	var out bytes.Buffer
	city := index.City{ID: "nl-kanaalstad", Name: "Kanaalstad", Origin: "kanaalstad.example/log"}
	g := &graph{w: &out, licencesOf: noLicences, cities: []index.City{city}, datasets: map[string][]thing{}}
	inDutch := strings.NewReplacer("<", `{"texts":[{"lang":"nl","value":"`, ">", `"}]}`)
	for subject, body := range map[string]string{
		"use/1": `{"data_use":{"name":<Beelden>,"summary":<Van het plein>}}`,
		"svc/1": `{"service":{"name":<Parkeren>,"summary":<Een vergunning>}}`,
		"svc/2": `{"service":{"name":<Aangifte>,"summary":<Van een geboorte>,"life_event":1,"sectors":[1],
			"competent_body":{"name":"Burgerzaken"},"channels":[{"kind":"CHANNEL_KIND_WEB"}]}}`,
	} {
		r := &index.Record{City: city.ID, Revision: 1, Body: &declarationv1.Body{}}
		var err error
		r.Subject, err = declaration.ParseSubject(subject)
		err = errors.Join(err, protojson.Unmarshal([]byte(inDutch.Replace(body)), r.Body))
		if err != nil {
			t.Fatal(err)
		}
		if err := g.write(r, nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := g.flush(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// at follows keys through decoded JSON. It returns nil where one is missing.
func at(v any, keys ...string) any {
	for _, key := range keys {
		object, _ := v.(map[string]any)
		v = object[key]
	}
	return v
}

// eachObject calls f for every object in decoded JSON.
func eachObject(v any, f func(map[string]any)) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			eachObject(element, f)
		}
	case map[string]any:
		f(v)
		for _, member := range v {
			eachObject(member, f)
		}
	}
}

// hasLanguage reports whether an object has texts under key, each of them with a language.
func hasLanguage(object map[string]any, key string) bool {
	switch v := object[key].(type) {
	case string:
		return at(object, "@context", key, "@language") != nil
	case []any:
		for _, text := range v {
			if at(text, "@language") == nil {
				return false
			}
		}
		return len(v) > 0
	}
	return false
}

// The table holds what the SHACL shapes of CPSV-AP 3.2.0 demand of the classes that we export,
// including what a class inherits in that release's vocabulary.
func TestGraphHasWhatCPSVAPDemands(t *testing.T) {
	var document any
	if err := json.Unmarshal(exportedGraph(t), &document); err != nil {
		t.Fatal(err)
	}
	for _, shape := range []struct{ class, texts, others string }{
		{"cpsv:PublicService", "dct:title dct:description", "dct:identifier cv:hasCompetentAuthority"},
		{"cv:PublicOrganisation", "skos:prefLabel dct:title", "dct:identifier dct:spatial"},
		{"cv:LifeEvent", "dct:title", "dct:identifier rdf:type"},
		{"cv:Channel", "", "dct:identifier"},
		{"dcat:Dataset", "dct:title dct:description", "dct:publisher"},
		{"foaf:Agent", "dct:title", "dct:identifier"},
	} {
		found := false
		eachObject(document, func(object map[string]any) {
			if object["@type"] != shape.class {
				return
			}
			found = true
			for key := range strings.FieldsSeq(shape.texts) {
				if !hasLanguage(object, key) {
					t.Errorf("%s has no %s with a language: %v", shape.class, key, object)
				}
			}
			for key := range strings.FieldsSeq(shape.others) {
				prefix, _, _ := strings.Cut(key, ":")
				if object[key] == nil || at(document, "@context", prefix) == nil {
					t.Errorf("%s has no %s, or its prefix is not defined: %v", shape.class, key, object)
				}
			}
		})
		if !found {
			t.Errorf("the export has no %s", shape.class)
		}
	}
}
