package testkit

import (
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// The keys of the user that RGW creates.
const RGWAccessKey, RGWSecretKey = "RGWTESTTESTTESTTEST1", "rgwsecretrgwsecretrgwsecretrgwsecret1234"

// RGW runs Ceph's S3 gateway on loopback until the test ends, and returns its endpoint. It accepts SSE-C without TLS.
func RGW(t testing.TB) (endpoint string) {
	t.Helper()
	NeedProgram(t, "radosgw", "radosgw-admin")
	config, start := Ceph(t, "127.0.0.1")
	start()

	settings := []string{"-c", config, "--osd_pool_default_pg_num=4", "--osd_pool_default_pgp_num=4", "--rgw_data=" + filepath.Dir(config)}
	user := []string{"user", "create", "--uid", "mica", "--display-name", "mica", "--access-key", RGWAccessKey, "--secret", RGWSecretKey}
	if out, err := exec.CommandContext(t.Context(), "radosgw-admin", append(user, settings...)...).CombinedOutput(); err != nil {
		t.Fatalf("radosgw-admin: %v\n%s", err, out)
	}

	address := fmt.Sprint("127.0.0.1:", FreePort(t))
	gateway := exec.Command("radosgw", append(settings, "-f", "-n", "client.admin", "--rgw_frontends=beast endpoint="+address,
		"--rgw_thread_pool_size=32", "--rgw_crypt_require_ssl=false")...)
	gateway.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, gateway.Start())
	t.Cleanup(func() { end(gateway, syscall.SIGKILL) })

	Wait(t, 5*time.Minute, "RGW to answer", func() bool {
		resp, err := http.Get("http://" + address)
		return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
	})
	return "http://" + address
}
