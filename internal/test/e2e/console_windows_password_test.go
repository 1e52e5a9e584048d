package e2e

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/chromedp/chromedp"
	gossh "golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// printsOnConsole replaces the console output of a simulated guest while Mica is stopped.
func (m *Mica) printsOnConsole(t *testing.T, id, text string) {
	t.Helper()
	m.Stop()
	disk, err := simdisk.OpenHost(filepath.Join(m.Dir, "data", "sim", "sim-001"))
	if err == nil {
		err = disk.Write(simdisk.Consoles+id, []byte(text))
	}
	if err != nil || disk.Close() != nil {
		t.Fatalf("cannot write the console: %v", err)
	}
	m.Up()
	testkit.Wait(t, patience, "the password", func() bool {
		b, err := m.Call("GetPasswordData", "InstanceId", id)
		return err == nil && regexp.MustCompile(`<passwordData>[^<]`).Match(b)
	})
}

func TestConsoleDecryptsAWindowsPassword(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "qemu-img")
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)
	o.open("AMIs")
	o.Click("Upload file…")
	o.Submit("Disk file", guestimg.Tiny(t), "Name", "desktop", "Operating system", "Windows")
	image := m.awaitImage("desktop").ID

	// mica launch finds no RSA key, so it creates one in OpenSSH's format.
	m.checkCommand(true, []string{"launch", image, "desk"}, "id_rsa was created", "mica password desk")
	keyFile := filepath.Join(m.Dir, ".ssh", "id_rsa")
	text, _ := os.ReadFile(keyFile)
	parsed, err := gossh.ParseRawPrivateKey(text)
	require.NoError(t, err)
	key := parsed.(*rsa.PrivateKey)
	m.checkCommand(false, []string{"password", "desk"}, "has not printed a password yet")
	o.openInstance("desk")
	o.Click("Get Windows password…")
	o.Refused("has not printed a password yet", "Private key file", keyFile)

	const password = "Pässword<b>7"
	id := o.described("DescribeInstances", "instanceId", "tag:Name", "desk")[0]
	m.printsOnConsole(t, id, passwordBlock(t, &key.PublicKey, password))
	m.checkCommand(true, []string{"password", "desk"}, password)
	o.Trouble = nil // the page lost its connection while Mica was stopped
	o.Do(chromedp.Reload())
	o.Sees("Get Windows password")
	o.Inspect("windows instance")

	other, err := rsa.GenerateKey(rand.Reader, key.N.BitLen())
	require.NoError(t, err)
	locked, _ := gossh.MarshalPrivateKeyWithPassphrase(key, "", []byte("secret"))
	for file, reason := range map[string]string{
		writePEM(t, &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(other)}): "cannot decrypt",
		writePEM(t, locked):                        "has a passphrase",
		keyFile + ".pub":                           "not a private key",
		filepath.Join(m.Dir, ".ssh", "id_ed25519"): "not an RSA key",
	} {
		o.Click("Get Windows password…")
		o.Refused(reason, "Private key file", file)
	}
	pkcs8, _ := x509.MarshalPKCS8PrivateKey(key)
	for n, file := range []string{
		keyFile, writePEM(t, &pem.Block{Type: "PRIVATE KEY", Bytes: pkcs8}), writePEM(t, &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}),
	} {
		o.Click("Get Windows password…")
		o.Submit("Private key file", file)
		o.Sees(password)
		if n == 0 {
			o.Inspect("windows password")
		}
		o.Click("Done")
	}
}
