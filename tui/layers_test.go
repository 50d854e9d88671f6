package tui

import (
	"reflect"
	"testing"
)

// TestComponentsFormLayers checks that each component of the App refers only to components that are declared before it.
func TestComponentsFormLayers(t *testing.T) {
	app := reflect.TypeFor[App]()
	position := map[reflect.Type]int{app: app.NumField()}
	for i := range app.NumField() {
		if typ := app.Field(i).Type; typ.Kind() == reflect.Struct {
			position[typ] = i
		}
	}
	delete(position, reflect.TypeFor[menu]()) // it starts modes, and so needs the App
	for component, at := range position {
		for field := range component.Fields() {
			if field.Type.Kind() != reflect.Pointer {
				continue
			}
			if used, ok := position[field.Type.Elem()]; ok && used >= at {
				t.Errorf("%s.%s refers to the higher layer %v; use a controller hook", component.Name(), field.Name, field.Type)
			}
		}
	}
}
