package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/selftest"
)

// PathSelfTests starts a self-test, whose guests were sent to PathImageFile before. The ID of its job follows for a GET.
const PathSelfTests = "/v1/self-tests"

func (a *API) registerSelfTests(handle func(pattern string, h http.HandlerFunc)) {
	handle("POST "+PathSelfTests, withBody(func(r *http.Request, in selftest.Request) (any, error) {
		return a.SelfTests.Begin(r.Context(), in)
	}))

	handle("GET "+PathSelfTests+"/{id}", answer(func(r *http.Request) (any, error) {
		v, err := a.read(r)
		if err != nil {
			return nil, err
		}
		return a.SelfTests.Get(v, r.PathValue("id"))
	}))
}
