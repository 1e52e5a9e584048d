package deploy

import (
	"crypto/rand"
	"crypto/rsa"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// withoutWindows loads the script, replaces the functions that need Windows, and boots twice.
const withoutWindows = `param($Path, $Mock)
. $Path -Endpoint $Mock
function Set-AdministratorPassword($Password) { [Console]::WriteLine("set $Password"); 'Administrator' }
function Write-SerialConsole($Text) { [Console]::Write($Text) }
function Get-ConfiguredInstance { $global:configured }
function Set-ConfiguredInstance($Instance) { $global:configured = $Instance }
Initialize-Password
Initialize-Password
`

func runPasswordScript(t *testing.T, program, publicKey string) (string, error) {
	t.Helper()
	metadata := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodPut && r.URL.Path == "/latest/api/token":
			fmt.Fprint(w, "token")
		case r.Header.Get("X-aws-ec2-metadata-token") != "token":
			t.Errorf("%s was requested without the token", r.URL.Path)
			http.NotFound(w, r)
		case r.URL.Path == "/latest/meta-data/instance-id":
			fmt.Fprint(w, "i-0123456789abcdef0")
		case r.URL.Path == "/latest/meta-data/public-keys/0/openssh-key" && publicKey != "":
			fmt.Fprintln(w, publicKey, "my key")
		default:
			http.NotFound(w, r)
		}
	}))
	defer metadata.Close()
	dir := t.TempDir()
	for name, text := range map[string]string{"script.ps1": PasswordScript, "test.ps1": withoutWindows} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	pwsh := exec.CommandContext(t.Context(), program, "-NoProfile", "-File", filepath.Join(dir, "test.ps1"), filepath.Join(dir, "script.ps1"), metadata.URL)
	pwsh.Env = append(os.Environ(), "HOME="+dir, "POWERSHELL_TELEMETRY_OPTOUT=1", "POWERSHELL_UPDATECHECK=Off", "no_proxy=127.0.0.1")
	pwsh.Env = append(pwsh.Env, "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1") // a minimal Debian has no ICU library
	out, err := pwsh.CombinedOutput()
	return string(out), err
}

func TestThePasswordScriptEncryptsToTheKeyPair(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	path, err := exec.CommandContext(t.Context(), "./dev/install-powershell.sh", "-n").Output()
	if err != nil {
		testkit.Skip(t, "needs PowerShell: deploy/dev/install-powershell.sh")
	}
	pwsh := strings.TrimSpace(string(path))
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	public, _ := ssh.NewPublicKey(&key.PublicKey)
	out, err := runPasswordScript(t, pwsh, strings.TrimSpace(string(ssh.MarshalAuthorizedKey(public))))
	found := regexp.MustCompile(`set (\S{24})\nUsername: Administrator\r\nPassword: <Password>\r\n(\S+)\r\n</Password>`).FindAllStringSubmatch(out, -1)
	if err != nil || len(found) != 1 {
		t.Fatalf("two boots set %d passwords, want 1 (%v):\n%s", len(found), err, out)
	}
	encrypted, _ := base64.StdEncoding.DecodeString(found[0][2])
	//lint:ignore SA1019 EC2 defines the padding
	if got, err := rsa.DecryptPKCS1v15(nil, key, encrypted); err != nil || string(got) != found[0][1] {
		t.Errorf("decrypted %q (%v), but the password is %q", got, err, found[0][1])
	}

	for publicKey, want := range map[string]string{"": "has no key pair", "ssh-ed25519 AAAA": "only RSA"} {
		if out, _ := runPasswordScript(t, pwsh, publicKey); strings.Contains(out, "set ") || !strings.Contains(out, want) {
			t.Errorf("with the key %q, want %q and no new password:\n%s", publicKey, want, out)
		}
	}
}
