// Package wiretest lets tests compare what wire reads and writes with what Amazon's
// own Python client does, driven by the same published model.
package wiretest

import (
	"crypto/rand"
	_ "embed"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

//go:embed sample.py
var script string

// Botocore is a client for one service, with its own random numbers.
type Botocore struct {
	t  testing.TB
	id string
}

// interpreter runs all clients, because Python is slow to start. It exits with this process, when its input closes.
var interpreter struct {
	sync.Mutex
	in  *json.Encoder
	out *json.Decoder
}

// Sample is botocore's output: parameters as JSON, and either the request that botocore sends for them or the request
// ID that it parsed with them.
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

// Start runs botocore with a service's model, in the first of its protocols.
func Start(t testing.TB, service *wire.Service, seed string) *Botocore {
	t.Helper()
	return Speaking(t, service, service.Protocols[0], seed)
}

// Speaking runs botocore with a service's model in one of its protocols. The test is skipped
// where there is no Python with botocore, or an older one that lacks the protocol.
func Speaking(t testing.TB, service *wire.Service, p protocol.Protocol, seed string) *Botocore {
	t.Helper()
	read := models.Read
	if p == protocol.AWSQuery {
		read = models.WithQuery
	}
	model, err := read(service.Name)
	require.NoError(t, err)
	rules, err := members.Read(service.Name)
	require.NoError(t, err)

	b := &Botocore{t, rand.Text()}
	var loaded struct{ Unsupported bool }
	b.exchange(map[string]any{"model": json.RawMessage(model), "rules": rules, "seed": seed, "protocol": botocoreNames[p]}, &loaded)
	if loaded.Unsupported {
		testkit.Skip(t, "needs a newer botocore, which knows the protocol")
	}
	return b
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

func (b *Botocore) ask(question map[string]any) (s Sample) {
	b.t.Helper()
	b.exchange(question, &s)
	return s
}

func (b *Botocore) exchange(question map[string]any, answer any) {
	b.t.Helper()
	interpreter.Lock()
	defer interpreter.Unlock()
	if interpreter.in == nil {
		cmd := exec.Command(python(b.t), "-c", script)
		cmd.Stderr = os.Stderr
		in, err := cmd.StdinPipe()
		require.NoError(b.t, err)
		out, err := cmd.StdoutPipe()
		require.NoError(b.t, err)
		require.NoError(b.t, cmd.Start())
		interpreter.in, interpreter.out = json.NewEncoder(in), json.NewDecoder(out)
	}

	question["client"] = b.id
	require.NoError(b.t, interpreter.in.Encode(question))
	if err := interpreter.out.Decode(answer); err != nil {
		interpreter.in = nil // the next test gets a new one
		b.t.Fatalf("botocore ended: %v", err)
	}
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
