package servicetest

import "net/http"

// EmptyStore is a kit.Env.Objects for tests of buckets' settings. It accepts every request and keeps nothing. Package
// objectstest has a real store.
type EmptyStore struct{}

// NewStore implements objects.Stores.
func (EmptyStore) NewStore() (string, error) { return "empty", nil }

// Send implements objects.Stores.
func (EmptyStore) Send(string, *http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
}
