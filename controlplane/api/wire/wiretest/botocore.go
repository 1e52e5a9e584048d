// Package wiretest lets tests compare what wire reads and writes with what Amazon's
// own Python client does, driven by the same published model.
package wiretest

import (
	"bufio"
	_ "embed"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

//go:embed botocore.py
var script string

// Botocore is a running interpreter for one service.
type Botocore struct {
	t   testing.TB
	cmd *exec.Cmd
	in  io.Writer
	out *bufio.Reader
}

// Sample is what botocore made: parameters in their JSON form, and either the request that it
// sends for them or the request id that it read beside them.
type Sample struct {
	Params  json.RawMessage   `json:"params"`
	Method  string            `json:"method"`
	URL     string            `json:"url"`
	Headers map[string]string `json:"headers"`
	Body    []byte            `json:"body"`
	Form    string            `json:"form"` // the action's own parameters, if the body is a form
	ID      string            `json:"id"`
}

// botocoreNames are botocore's names of the protocols.
var botocoreNames = map[protocol.Protocol]string{
	protocol.EC2Query: "ec2", protocol.AWSQuery: "query", protocol.JSON10: "json", protocol.JSON11: "json",
	protocol.CBOR: "smithy-rpc-v2-cbor", protocol.RESTJSON: "rest-json", protocol.RESTXML: "rest-xml",
}

// writeInputs writes the script, a service's model and its list of members to a new folder.
func writeInputs(t testing.TB, service string, p protocol.Protocol) (dir string) {
	t.Helper()
	read := models.Read
	if p == protocol.AWSQuery {
		read = models.WithQuery
	}
	model, err := read(service)
	require.NoError(t, err)
	list, err := members.Read(service)
	require.NoError(t, err)
	dir = t.TempDir()
	for name, text := range map[string][]byte{"sample.py": []byte(script), "model.json": model, "rules.json": mustJSON(t, list)} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	return dir
}

// Start runs botocore with a service's model, in the first of its protocols.
func Start(t testing.TB, service *wire.Service, seed string) *Botocore {
	t.Helper()
	return Speaking(t, service, service.Protocols[0], seed)
}

// Speaking runs botocore with a service's model in one of its protocols. The test is skipped
// where there is no Python with botocore, or an older one that lacks the protocol.
func Speaking(t testing.TB, service *wire.Service, p protocol.Protocol, seed string) *Botocore {
	t.Helper()
	cmd := exec.Command(python(t), filepath.Join(writeInputs(t, service.Name, p), "sample.py"), seed, botocoreNames[p])
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	require.NoError(t, err)
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = in.Close()
		_ = cmd.Wait()
	})
	return &Botocore{t, cmd, in, bufio.NewReader(out)}
}

// Request returns random parameters for an action and the form that carries them.
func (b *Botocore) Request(action string) Sample {
	b.t.Helper()
	return b.ask(map[string]any{"action": action})
}

// Parse returns what botocore reads from an answer of an action.
func (b *Botocore) Parse(action string, status int, head http.Header, answer []byte) Sample {
	b.t.Helper()
	headers := map[string]string{}
	for name := range head {
		headers[name] = head.Get(name)
	}
	return b.ask(map[string]any{"action": action, "status": status, "headers": headers, "answer": answer})
}

func (b *Botocore) ask(question map[string]any) Sample {
	b.t.Helper()
	line, err := json.Marshal(question)
	require.NoError(b.t, err)
	if _, err := b.in.Write(append(line, '\n')); err != nil {
		b.t.Fatal(err)
	}
	var s Sample
	if line, err = b.out.ReadBytes('\n'); err != nil {
		if err := b.cmd.Wait(); b.cmd.ProcessState.ExitCode() == 3 {
			testkit.Skip(b.t, "needs a newer botocore, which knows the protocol")
		} else {
			b.t.Fatalf("botocore ended: %v", err)
		}
	}
	if err := json.Unmarshal(line, &s); err != nil {
		b.t.Fatalf("%v in %s", err, line)
	}
	return s
}

// findPython finds an interpreter that has botocore: the one on the PATH, or the system's.
var findPython = sync.OnceValue(func() string {
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		if exec.Command(name, "-c", "import botocore").Run() == nil {
			return name
		}
	}
	return ""
})

func python(t testing.TB) string {
	t.Helper()
	if findPython() == "" {
		testkit.Skip(t, "needs Python with botocore (python3-boto3)")
	}
	return findPython()
}
