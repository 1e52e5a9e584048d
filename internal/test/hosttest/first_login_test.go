package hosttest

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
)

// firstLogin runs the second and third of a new user's three commands. The step install ran the first.
func (h *host) firstLogin(t *testing.T) {
	h.serveCatalog(t)
	out := h.run(t, "mica launch tiny/1 web")
	if !strings.HasSuffix(out, "mica ssh web") {
		t.Errorf("mica launch does not end with the command to log in:\n%s", out)
	}
	expect(t, "the service after the first launch", h.unitProperty(t, "ActiveState"), "active")
	expect(t, "the service's start at boot", h.unitProperty(t, "UnitFileState"), "enabled")

	out = h.run(t, "mica ssh web -- 'echo logged in as $(whoami)'")
	if !strings.HasSuffix(out, "logged in as root") {
		t.Errorf("mica ssh web printed:\n%s", out)
	}

	// The later steps expect no other guest, and start the service themselves.
	h.run(t, "mica rm web --yes; systemctl disable --now mica")
}

// serveCatalog replaces the host's image catalog by one with the tiny guest, which it serves on the host's loopback
// address until the step ends. Debian would take too long to boot under emulated KVM.
func (h *host) serveCatalog(t *testing.T) {
	t.Helper()
	image := guestimg.TinyWithSSH(t)
	file, err := os.Open(image)
	check(t, err)
	defer file.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	check(t, err)

	client, err := h.connect()
	check(t, err)
	listener, err := client.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	mux := http.NewServeMux()
	mux.HandleFunc("/tiny.qcow2", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, image) })
	mux.HandleFunc("/SHA256SUMS", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, "%x  tiny.qcow2\n", sum.Sum(nil)) })
	server := &http.Server{Handler: mux}
	go func() { _ = server.Serve(listener) }() // it ends with an error when it is closed
	t.Cleanup(func() { server.Close() })

	h.run(t, `cat > /etc/mica/images.yaml <<'END'
replace: true
images:
  - {name: tiny/1, title: Tiny guest, user: root, url: "http://%s/tiny.qcow2", checksums: SHA256SUMS}
END`, listener.Addr())
	t.Cleanup(func() { h.run(t, "rm /etc/mica/images.yaml") })
}
