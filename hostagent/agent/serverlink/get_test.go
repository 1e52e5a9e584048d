package serverlink

import (
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// A file is reported as missing only if all servers lack it. A server that does not respond may still have it.
func TestGetSaysWhatIsNowhere(t *testing.T) {
	server := func(status int) string {
		s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			_, _ = io.WriteString(w, "here")
		}))
		t.Cleanup(s.Close)
		return strings.TrimPrefix(s.URL, "https://")
	}
	lacks, has, broken := server(http.StatusNotFound), server(http.StatusOK), server(http.StatusInternalServerError)
	client := httptest.NewTLSServer(nil)
	defer client.Close()
	for _, c := range []struct {
		servers        []string
		found, nowhere bool
	}{
		{[]string{lacks, has}, true, false},
		{[]string{lacks, lacks}, false, true},
		{[]string{lacks, broken}, false, false},
		{nil, false, false},
	} {
		u := &Link{client: client.Client(), cluster: clusterInfo{Addresses: c.servers}}
		body, err := u.Get(t.Context(), "/file")
		if err == nil && body != nil {
			_ = body.Close()
		}
		if (body != nil) != c.found || errors.Is(err, fs.ErrNotExist) != c.nowhere {
			t.Errorf("%d servers: %v", len(c.servers), err)
		}
	}
}
