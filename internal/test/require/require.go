// Package require ends a test at an unexpected error. It imports nothing, so every test can use it.
package require

// T is a test, a benchmark or a property's run.
type T interface {
	Helper()
	Fatal(args ...any)
}

// NoError ends the test if err is not nil.
func NoError(t T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
