package backuptest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// provider is an S3 server with a private CA, which accepts one access key.
type provider struct {
	*httptest.Server
	place string
	login []string
}

func (s *site) newProvider(accessKey string) provider {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(s.t, err)
	template := &x509.Certificate{IPAddresses: []net.IP{net.ParseIP(s.outside())}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(s.t, err)
	ca := filepath.Join(s.dir, accessKey+".pem")
	require.NoError(s.t, os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o644))

	store := s3mem.New()
	require.NoError(s.t, store.CreateBucket("backups"))
	buckets := gofakes3.New(store).Server()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Authorization"), "Credential="+accessKey+"/") {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		buckets.ServeHTTP(w, r)
	}))
	require.NoError(s.t, server.Listener.Close())
	server.Listener, err = net.Listen("tcp", s.outside()+":0")
	require.NoError(s.t, err)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
	server.StartTLS()
	s.t.Cleanup(server.Close)

	return provider{
		Server: server, place: "s3://backups/mica?region=us-east-1&endpoint=" + server.URL,
		login: []string{"--bucket-access-key", accessKey, "--bucket-secret-key", "secret of " + accessKey, "--bucket-ca", ca},
	}
}

// Two providers have different keys and CAs, and no machine has any in its environment.
//
//testrun:covers controlplane/backup/login.go cmd/mica/cli/backup/login.go internal/aws/bucketlogin
func TestRestoreFromBucketsWithTheirOwnKeys(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	s := newSite(t)
	first, second := s.newProvider("FIRST"), s.newProvider("SECOND")
	old, m := s.newMachine(), s.newMachine()

	var key string
	copyToSecond := func() {
		m.find("which was read back", old.mica(append([]string{"backup", "copy", second.place}, second.login...)...))
		key = strings.TrimSpace(old.mica("backup", "key"))
		for _, command := range [][]string{{"backup", "list", "--json"}, {"log", "show"}} {
			if out := old.mica(command...); strings.Contains(out, "secret of") {
				t.Errorf("mica %s shows a secret key: %s", command, out)
			}
		}
	}
	disaster{old: old, new: m, place: first.place, login: first.login, afterBackups: copyToSecond, loseRepository: first.Close}.run(t)

	m.find("dry run", m.mica(append([]string{"backup", "restore", second.place, "--key", key, "--dry-run"}, second.login...)...))
}
