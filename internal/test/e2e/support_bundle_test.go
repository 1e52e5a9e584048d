package e2e

import (
	"archive/tar"
	"compress/gzip"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// supportBundle runs the command, checks its archive for secrets, and requires a text in some of its files.
func supportBundle(t *testing.T, cmd *exec.Cmd, secrets Secrets, want map[string]string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "bundle.tar.gz")

	// Doctor tries the ports of the settings, and the default ports may be another cloud's.
	cmd.Args = append(cmd.Args, file, "--listen", testkit.FreeAddress(t), "--listen-http", testkit.FreeAddress(t))
	printed, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, printed)
	}
	secrets.RequireAbsent(t, "the command's output", printed)

	f, err := os.Open(file)
	require.NoError(t, err)
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	require.NoError(t, err)

	files := map[string]string{}
	for archive := tar.NewReader(unzipped); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		text, err := io.ReadAll(archive)
		require.NoError(t, err)

		secrets.RequireAbsent(t, header.Name, text)
		files[strings.TrimPrefix(header.Name, "mica-support/")] = string(text)
	}

	for name, text := range want {
		if !strings.Contains(files[name], text) {
			t.Errorf("%s lacks %q:\n%.2000s\n%s", name, text, files[name], printed)
		}
	}
}

func TestSupportBundleHasNoSecrets(t *testing.T) {
	t.Parallel()
	testkit.NeedRoot(t)
	m := Start(t, Options{Sim: true})
	secrets := m.PlantSecrets(m.ImportTiny())
	requireEverySecretSetting(t, m, secrets)

	port := testkit.FreeAddress(t)
	m.Stop()
	m.Up("--cluster-listen", port)
	agent := startAgent(t, m, port, secrets)
	secrets.AddKeyFiles(t, m.Dir)
	for _, file := range []string{"data.key", "data/pki/ca.key", "data/pki/server.pem", "agent.host.key"} {
		if secrets[filepath.Join(m.Dir, file)] == nil {
			t.Errorf("the key in %s was not found", file)
		}
	}

	// Mica logs no secret. The bundle must not depend on that, so the log gets the records of a careless future release.
	log, err := os.OpenFile(filepath.Join(m.Dir, "mica.log"), os.O_APPEND|os.O_WRONLY, 0)
	require.NoError(t, err)
	for _, secret := range secrets {
		slog.New(slog.NewTextHandler(log, nil)).Warn("careless", "value", secret, "err", fmt.Errorf("refused %q", secret))
	}
	require.NoError(t, log.Close())

	onServer := func() *exec.Cmd {
		return m.command(t.Context(), "support-bundle", "--config", m.SecretsFile(), "--log", filepath.Join(m.Dir, "mica.log"), "--accel", "tcg")
	}
	supportBundle(t, onServer(), secrets, map[string]string{
		"doctor.json":          `"name": "permissions"`,
		"versions.txt":         "qemu-utils",
		"machine.txt":          "MemTotal",
		"filesystems.txt":      " / ",
		"kernel-events.json":   "[",
		"settings.txt":         "smtp: (omitted)",
		"logs/mica.log":        "msg=careless",
		"cluster/hosts.json":   "second",
		"cluster/servers.json": port,
	})

	supportBundle(t, agent, secrets, map[string]string{
		"doctor.json":   "libvirt socket",
		"settings.txt":  "token: (omitted)",
		"logs/mica.log": "level=INFO",
		"README.txt":    "no server is running",
	})

	// A secret in the wrong place keeps Mica from starting, and the error quotes it.
	m.Stop()
	require.NoError(t, os.WriteFile(m.SecretsFile(), []byte("mtu: "+secrets.plant("a misplaced secret")), 0o600))
	supportBundle(t, onServer(), secrets, map[string]string{
		"README.txt":    "the settings file",
		"doctor.json":   "libvirt socket",
		"logs/mica.log": "mica is up",
	})
}

// startAgent adds a host that is only an agent, and returns the command for its bundle.
func startAgent(t *testing.T, m *Mica, server string, secrets Secrets) *exec.Cmd {
	token := regexp.MustCompile(`\S+\.\S+\.(\S+)\.[0-9a-f]{64}`).FindStringSubmatch(m.CLI("token", "create", "--role", "agent"))
	secrets["the join token"] = []byte(token[1])

	config, log := filepath.Join(m.Dir, "agent.yaml"), filepath.Join(m.Dir, "agent.log")
	settings := "hypervisor: sim\naccel: tcg\nhost-name: second\nzone: a\nlog-level: debug\njoin: [https://" + server + "]\ntoken: " + token[0]
	require.NoError(t, os.WriteFile(config, []byte(settings), 0o600))

	flags := []string{"--config", config, "--data-dir", m.Dir + "/agent", "--run-dir", m.Dir + "/agent-run", "--name-prefix", m.Prefix}
	agent, err := harness.Start(exec.Command(m.Bin, append([]string{"agent"}, flags...)...), log)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, agent.End(syscall.SIGTERM, patience)) })

	testkit.Wait(t, patience, "the agent to join", func() bool {
		if agent.Exited() {
			t.Fatal(harness.Tail(log, 2000))
		}
		return strings.Contains(m.CLI("host", "list"), "second")
	})
	return exec.CommandContext(t.Context(), m.Bin, append([]string{"support-bundle", "--log", log}, flags...)...)
}

// requireEverySecretSetting finds the settings with secrets by their help: each can be read from a file.
func requireEverySecretSetting(t *testing.T, m *Mica, secrets Secrets) {
	var planted string
	for what := range secrets {
		planted += what + ":"
	}

	help := m.CLI("up", "--help") + m.CLI("server", "--help") + m.CLI("agent", "--help")
	settings := regexp.MustCompile(`(?m)^ +--([\w-]+) .*(@FILE|(?i:password))`).FindAllStringSubmatch(help, -1)
	if len(settings) < 5 {
		t.Errorf("found only the settings %q", settings)
	}

	for _, setting := range settings {
		if !strings.Contains(planted, "the setting "+setting[1]+":") {
			t.Errorf("PlantSecrets does not plant the setting %s", setting[1])
		}
	}
}

func TestPlantedSecretsAreFoundInEveryEncoding(t *testing.T) {
	secrets := Secrets{}
	secret := secrets.plant("it")

	texts := []string{secret, hex.EncodeToString([]byte(secret)), strings.ToUpper(hex.EncodeToString([]byte(secret)))}
	for _, before := range []string{"", "a", "ab"} {
		encoded := base64.StdEncoding.EncodeToString([]byte(before + secret + "z"))
		texts = append(texts, encoded, encoded[:10]+"\n"+encoded[10:])
	}

	for _, text := range texts {
		if found := secrets.Find([]byte("x " + text + " y")); !slices.Equal(found, []string{"it"}) {
			t.Errorf("in %q, found %q", text, found)
		}
	}
	if found := secrets.Find([]byte(secret[:8])); found != nil {
		t.Errorf("found %q in another text", found)
	}
}
