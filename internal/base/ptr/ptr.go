// Package ptr converts between values and the pointers that stand for optional members of requests and answers.
package ptr

// Val returns what p points to, or the zero value if p is nil.
func Val[T any](p *T) (v T) { return Or(p, v) }

// Or returns what p points to, or fallback if p is nil.
func Or[T any](p *T, fallback T) T {
	if p == nil {
		return fallback
	}
	return *p
}

// NonZero returns a pointer to v, or nil if v is the zero value. An answer omits a nil member.
func NonZero[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}

// Assign copies the value of from into to, unless from is nil.
func Assign[T any](to, from *T) {
	if from != nil {
		*to = *from
	}
}
