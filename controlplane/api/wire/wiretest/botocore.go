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
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/internal/testkit"
)

//go:embed botocore.py
var script string

// later has members that EC2 got after its published model; the generator reads it too.
//
//go:embed later.json
var later string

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

// metadata is what botocore must know of a protocol that is not the published model's own.
func metadata(s *wire.Service, p protocol.Protocol) map[string]string {
	if p == protocol.CBOR {
		return map[string]string{"protocol": "smithy-rpc-v2-cbor", "targetPrefix": s.Target}
	}
	if p == protocol.JSON10 {
		return map[string]string{"protocol": "json", "jsonVersion": "1.0", "targetPrefix": s.Target}
	}
	return nil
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
	more, err := json.Marshal(metadata(service, p))
	if err != nil {
		t.Fatal(err)
	}
	if string(more) == "null" {
		more = []byte("{}")
	}
	file := filepath.Join(t.TempDir(), "sample.py")
	if err := os.WriteFile(file, []byte(script), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(python(t), file, filepath.Join(moduleDir(t), service.Model), seed, later, string(more))
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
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
	if err != nil {
		b.t.Fatal(err)
	}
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

// python finds an interpreter that has botocore: the one on the PATH, or the system's.
func python(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		if exec.Command(name, "-c", "import botocore").Run() == nil {
			return name
		}
	}
	testkit.Skip(t, "needs Python with botocore (python3-boto3)")
	return ""
}

// moduleDir finds the module that the types were generated from.
func moduleDir(t testing.TB) string {
	t.Helper()
	text, err := exec.Command("go", "mod", "download", "-json", "github.com/aws/aws-sdk-go@v1.55.8").Output()
	if err != nil {
		testkit.Skip(t, "needs the module with the published API models: "+err.Error())
	}
	var answer struct{ Dir string }
	if err := json.Unmarshal(text, &answer); err != nil {
		t.Fatal(err)
	}
	return answer.Dir
}
