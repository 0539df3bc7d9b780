package desk

import (
	"bytes"
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/finding"
)

// Patterns returns those of all routes.
func Patterns() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(routes())), maps.Keys(new(Desk).assets()))
}

// JudgeBy has the desk read the register through judge.
func (d *Desk) JudgeBy(judge func(context.Context, string, func(*finding.Register) error) error) {
	d.judge = judge
}

// Look is one round of Watch.
func (d *Desk) Look(ctx context.Context) { d.look(ctx) }

// KeepsTable reports whether the next request need not read a table's file again.
func (d *Desk) KeepsTable() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.kept != nil && d.kept.parsed
}

// Holds reports whether a text can be reached from the desk through the project's own types.
func (d *Desk) Holds(text string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return reaches(reflect.ValueOf(d), text, map[[2]any]bool{})
}

func reaches(v reflect.Value, text string, seen map[[2]any]bool) bool {
	if !v.IsValid() || v.Kind() == reflect.Struct && !strings.Contains(v.Type().PkgPath(), "cityproof") {
		return false
	}
	var parts []reflect.Value
	switch v.Kind() { //nolint:exhaustive // The others hold no text.
	case reflect.String:
		return strings.Contains(v.String(), text)
	case reflect.Pointer:
		if key := [2]any{v.Pointer(), v.Type()}; !seen[key] {
			seen[key] = true
			parts = append(parts, v.Elem())
		}
	case reflect.Interface:
		parts = append(parts, v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			parts = append(parts, v.Field(i))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, key, value)
		}
	case reflect.Slice:
		if v = v.Slice(0, v.Cap()); v.Type().Elem().Kind() == reflect.Uint8 {
			return bytes.Contains(v.Bytes(), []byte(text))
		}
		for i := range v.Len() {
			parts = append(parts, v.Index(i))
		}
	}
	return slices.ContainsFunc(parts, func(part reflect.Value) bool { return reaches(part, text, seen) })
}
