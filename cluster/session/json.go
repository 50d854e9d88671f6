package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/errdefs"
)

// decodeStrict decodes one line of JSON. Unknown fields are errors, because they could affect the run.
func decodeStrict(text string, into any) error {
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return describeJSONError(err, reflect.TypeOf(into))
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("unexpected data after the closing brace: want one object on each line")
	}
	return nil
}

// describeJSONError rewrites a decoding error in terms of the file format instead of Go types.
func describeJSONError(err error, of reflect.Type) error {
	var wrong *json.UnmarshalTypeError
	var broken *json.SyntaxError
	name, unknown := strings.CutPrefix(err.Error(), "json: unknown field ")
	switch {
	case errors.As(err, &wrong):
		return fmt.Errorf("%s: want %s, not %s", cmp.Or(wrong.Field, "the line"), describeType(wrong.Type), wrong.Value)
	case errors.As(err, &broken), errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return fmt.Errorf("want one object of JSON: %w", err)
	case unknown:
		if plain, err := strconv.Unquote(name); err == nil {
			name = plain
		}
		return errdefs.UnknownName(errdefs.Field, name, fieldNames(of, nil))
	}
	return err
}

// describeType describes the JSON values that decode into t.
func describeType(t reflect.Type) string {
	switch {
	case t.Kind() == reflect.String, t == reflect.TypeFor[hexHash]():
		return "a text"
	case t.Kind() == reflect.Slice:
		return "a list"
	case t.Kind() == reflect.Bool:
		return "true or false"
	case t.Kind() == reflect.Struct:
		return "an object"
	}
	return "a whole number that fits"
}

// fieldNames appends the JSON names of all fields of t, recursively and without duplicates.
func fieldNames(t reflect.Type, names []string) []string {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice:
		return fieldNames(t.Elem(), names)
	case reflect.Struct:
		for f := range t.Fields() {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			if name = cmp.Or(name, f.Name); !slices.Contains(names, name) {
				names = append(names, name)
			}
			names = fieldNames(f.Type, names)
		}
	}
	return names
}
