package serverlink

import (
	"encoding/pem"
	"errors"
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

// TestWhichErrorsSayRemoved distinguishes removal from an expired certificate, which is also refused but can be
// renewed.
func TestWhichErrorsSayRemoved(t *testing.T) {
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	with := func(life time.Duration) *Link {
		m, err := pki.Join(t.TempDir(), func(csr []byte) (leaf, root []byte, err error) {
			leaf, err = ca.Sign(csr, pki.Identity{Role: pki.RoleHost, ID: "host-0123456789abcdef0"}, life)
			block, _ := pem.Decode(ca.PEM())
			return leaf, block.Bytes, err
		})
		require.NoError(t, err)
		return &Link{member: m, cluster: clusterInfo{Addresses: []string{"10.0.0.1:7443"}}}
	}
	good, ended, out := with(time.Hour), with(-time.Hour), with(-time.Hour)
	out.renewalRefused = true
	alert := status.Error(codes.Unavailable, "error reading server preface: remote error: tls: bad certificate")
	for _, c := range []struct {
		name string
		of   *Link
		err  error
		want bool
	}{
		{"the leader says so", good, errors.Join(errors.New("a: no answer"), fmt.Errorf("b: %w", status.Error(codes.PermissionDenied, "this host was removed from the cluster"))), true},
		{"another refusal", good, status.Error(codes.PermissionDenied, "the certificate is another's"), false},
		{"the certificate is refused", good, alert, true},
		{"it has ended", ended, alert, false},
		{"it has ended and is not renewed", out, alert, true},
		{"nobody leads", good, status.Error(codes.Unavailable, "no leader"), false},
	} {
		if got := c.of.RemovalAdvice(c.err) != ""; got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}
