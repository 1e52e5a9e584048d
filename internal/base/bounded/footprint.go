package bounded

import "reflect"

// Footprint estimates the bytes of a value and of all that it refers to. It follows each pointer once, but counts shared
// strings, slices and maps each time, so only pointers may form a cycle. Nothing may modify the value meanwhile.
func Footprint(v any) int {
	bytes, _ := measure(v)
	return bytes
}

func measure(v any) (bytes int, hasStrings bool) {
	var m meter
	m.add(reflect.ValueOf(&v).Elem())
	return m.bytes, m.hasStrings
}

type meter struct {
	bytes      int
	hasStrings bool
	followed   map[uintptr]bool
}

// add counts what a value refers to. The bytes of the value itself belong to its container.
func (m *meter) add(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		m.bytes += v.Len()
		m.hasStrings = m.hasStrings || v.Len() > 0
	case reflect.Pointer:
		if !v.IsNil() && m.isNew(v.Pointer()) {
			m.addAllocated(v.Elem())
		}
	case reflect.Interface:
		if !v.IsNil() {
			m.addAllocated(v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			m.add(v.Field(i))
		}
	case reflect.Slice:
		m.bytes += v.Cap() * int(v.Type().Elem().Size())
		m.addItems(v)
	case reflect.Array:
		m.addItems(v)
	case reflect.Map:
		m.addMap(v)
	default: // numbers refer to nothing, and the contents of functions and channels are not visible
	}
}

func (m *meter) isNew(pointer uintptr) bool {
	if m.followed[pointer] {
		return false
	}
	if m.followed == nil {
		m.followed = map[uintptr]bool{}
	}
	m.followed[pointer] = true
	return true
}

func (m *meter) addAllocated(v reflect.Value) {
	m.bytes += int(v.Type().Size())
	m.add(v)
}

func (m *meter) addItems(v reflect.Value) {
	if v.Type().Elem().Kind() <= reflect.Complex128 { // booleans and numbers
		return
	}
	for i := range v.Len() {
		m.add(v.Index(i))
	}
}

func (m *meter) addMap(v reflect.Value) {
	if v.IsNil() {
		return
	}

	// Go's maps have at least one group of eight slots, and are about half full after they have grown.
	const header, group = 48, 8
	slot := int(v.Type().Key().Size()+v.Type().Elem().Size()) + 1
	m.bytes += header + slot*max(2*v.Len(), group)

	for members := v.MapRange(); members.Next(); {
		m.add(members.Key())
		m.add(members.Value())
	}
}
