package imds

import (
	"encoding/base64"
	"encoding/pem"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/internal/guest/identitydoc"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// signedByServers returns the identity that servers send for bootA, and their certificate.
func signedByServers(t *testing.T) (*agentpb.Identity, []byte) {
	key, certificate, err := identitydoc.NewKey("eu-central-1", time.Now())
	require.NoError(t, err)

	d := document(bootA())
	signatures, err := identitydoc.Sign(key, d)
	require.NoError(t, err)
	pkcs7, err := identitydoc.PKCS7(certificate, d, signatures)
	require.NoError(t, err)

	return &agentpb.Identity{Document: d.Text(), Signature: signatures.Document, Pkcs7: pkcs7}, certificate
}

func withIdentity(id *agentpb.Identity) *agentpb.Boot {
	return bootA(func(m *agentpb.Metadata) { m.Identity = id })
}

func TestTheServersSignaturesVerify(t *testing.T) {
	identity, certificate := signedByServers(t)
	s, g := newServer(t)
	g.set(testVPC, withIdentity(identity))

	verifyWithOpenSSL(t, s, certificate)
}

// Servers of an earlier release send no identity. The host keeps its own key across a restart.
func TestTheHostsSignaturesVerify(t *testing.T) {
	s, _ := newServer(t)
	_, certificate, err := s.hostKeys.load("eu-central-1")
	require.NoError(t, err)

	restarted, _ := newServer(t, func(c *Config) { c.Dir = s.cfg.Dir })
	verifyWithOpenSSL(t, restarted, certificate)
}

func TestARequestWaitsForTheSignature(t *testing.T) {
	const path = "/latest/dynamic/instance-identity/signature"
	identity, _ := signedByServers(t)

	synctest.Test(t, func(t *testing.T) {
		s, g := newServer(t)
		g.set(testVPC, withIdentity(new(agentpb.Identity)))
		if code, body := ask(s, addrA, "GET", path); code != 503 {
			t.Errorf("a document that the servers never sign: %d %s", code, body)
		}

		time.AfterFunc(time.Second, func() { g.set(testVPC, withIdentity(identity)) })
		if code, body := ask(s, addrA, "GET", path); body != string(base64Lines(identity.Signature)) {
			t.Errorf("a document that is signed a second later: %d %s", code, body)
		}
	})
}

func TestATokenBelongsToItsInstance(t *testing.T) {
	keyed := func(key string) *agentpb.Boot { return withIdentity(&agentpb.Identity{TokenKey: []byte(key)}) }
	newToken := func(s *Server) string {
		_, token := ask(s, addrA, "PUT", tokenPath, headerTTL, "60")
		return token
	}
	want := func(s *Server, token string, status int, what string) {
		t.Helper()
		if code, _ := ask(s, addrA, "GET", "/latest/meta-data/instance-id", headerToken, token); code != status {
			t.Errorf("%s: %d, want %d", what, code, status)
		}
	}

	source, guests := newServer(t)
	old := newToken(source)
	guests.set(testVPC, keyed("the instance's key"))
	want(source, old, 200, "a token from before the upgrade")

	token := newToken(source)
	destination, guests := newServer(t)
	guests.set(testVPC, keyed("the instance's key"))
	want(destination, token, 200, "on another host")

	guests.set(testVPC, keyed("another key"))
	want(destination, token, 401, "with another key")

	guests.set(testVPC, keyed(""))
	unkeyed := new(tokenIssuer{now: time.Now}).issue(bootA(), 60)
	want(destination, unkeyed, 401, "a token that was made without any key")
}

// verifyWithOpenSSL follows AWS's own instructions for each signature.
func verifyWithOpenSSL(t *testing.T, s *Server, certificate []byte) {
	testkit.NeedProgram(t, "openssl")
	dir := t.TempDir()
	cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
	read := func(name string) string {
		code, body := ask(s, addrA, "GET", "/latest/dynamic/instance-identity/"+name)
		if code != 200 {
			t.Fatalf("%s: %d", name, code)
		}
		return body
	}
	doc := read("document")
	file := func(name, content string) string {
		p := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(p, []byte(content), 0o600))
		return p
	}
	openssl := func(args ...string) (string, error) {
		out, err := exec.CommandContext(t.Context(), "openssl", args...).Output()
		return string(out), err
	}
	certFile := file("cert", string(cert))
	for _, name := range []string{"pkcs7", "rsa2048"} {
		p7 := file(name, "-----BEGIN PKCS7-----\n"+read(name)+"\n-----END PKCS7-----\n")
		args := []string{"smime", "-verify", "-in", p7, "-inform", "PEM", "-certfile", certFile, "-noverify"}
		if out, err := openssl(args...); err != nil || out != doc {
			t.Errorf("%s: openssl says %v, content %q", name, err, out)
		}
		if _, err := openssl(append(args, "-content", file("document", doc))...); err != nil {
			t.Errorf("%s over the document: %v", name, err)
		}
		if _, err := openssl(append(args, "-content", file("forged", strings.Replace(doc, "t3.micro", "m5.large", 1)))...); err == nil {
			t.Errorf("%s: a changed document was verified", name)
		}
	}
	pub, err := openssl("x509", "-in", certFile, "-pubkey", "-noout")
	require.NoError(t, err)
	sig, err := base64.StdEncoding.DecodeString(strings.ReplaceAll(read("signature"), "\n", ""))
	require.NoError(t, err)
	verify := func(document string) error {
		_, err := openssl("dgst", "-sha256", "-verify", file("pub", pub), "-signature", file("sig", string(sig)), file("signed", document))
		return err
	}
	if err := verify(doc); err != nil {
		t.Errorf("signature: %v", err)
	}
	if verify(doc+" ") == nil {
		t.Error("signature: a changed document was verified")
	}
}
