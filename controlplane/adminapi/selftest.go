package adminapi

import (
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathSelfTests starts a self-test, whose guests were sent to PathImageFile before. The ID of its job follows for a GET.
const PathSelfTests = "/v1/self-tests"

// PathSelfTestGuests puts the test guests that are installed on the called server into its image store. It returns the
// Guests of a selftest.Request.
const PathSelfTestGuests = PathSelfTests + "/guests"

func (a *API) registerSelfTests(handle func(pattern string, h http.HandlerFunc)) {
	handle("POST "+PathSelfTests, withBody(func(r *http.Request, in selftest.Request) (any, error) {
		return a.SelfTests.Begin(r.Context(), in)
	}))

	handle("POST "+PathSelfTestGuests, answer(a.storeTestGuests))

	handle("GET "+PathSelfTests+"/{id}", answer(func(r *http.Request) (any, error) { return a.selfTest(r) }))
	handle("GET "+PathSelfTests+"/{id}/report", answer(func(r *http.Request) (any, error) {
		run, err := a.selfTest(r)
		return run.Report(), err
	}))
}

func (a *API) selfTest(r *http.Request) (selftest.Run, error) {
	v, err := a.read(r)
	if err != nil {
		return selftest.Run{}, err
	}
	return a.SelfTests.Get(v, r.PathValue("id"))
}

func (a *API) storeTestGuests(r *http.Request) (any, error) {
	needed := map[string]bool{}
	for h := range store.Hosts.List(a.DB.Stale()) {
		needed[h.Arch] = true
	}

	guests, err := selftest.StoreGuests(needed, selftest.GuestKind.Installed, func(file io.Reader, sha256 string, size int64) (selftest.Guest, error) {
		stored, err := a.Receive(r.Context(), Image{SHA256: sha256, Format: "qcow2", SizeBytes: size}, file)
		return stored.TestGuest(), err
	})
	if err != nil {
		return nil, apierr.WithStatus(http.StatusConflict, "IncorrectState", "%v", err)
	}
	return guests, nil
}

// TestGuest describes a stored file for a self-test.
func (i Image) TestGuest() selftest.Guest {
	return selftest.Guest{Digest: i.Digest, SizeBytes: i.SizeBytes, VirtualBytes: i.VirtualBytes}
}
