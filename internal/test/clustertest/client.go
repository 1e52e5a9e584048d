package clustertest

import (
	"context"
	"encoding/xml"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Failure is an answer that is no success, or no answer at all.
type Failure struct {
	Code string // of EC2; empty: nobody knows what became of it
	Text string
}

// Error implements error.
func (f *Failure) Error() string { return f.Code + ": " + f.Text }

// Certain reports whether the failure says that nothing was done.
func (f *Failure) Certain() bool {
	return f.Code != "" && f.Code != "InternalError" && f.Code != "ServiceUnavailable"
}

var client = &http.Client{Timeout: 40 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: 128}}

// Call makes a signed call of an EC2 action on a server.
func (p *Process) Call(ctx context.Context, action string, params ...string) (string, *Failure) {
	signer := auth.Signer{AccessKey: accessKey, Secret: secretKey, Region: region, Service: "ec2"}
	status, b, err := harness.Call(ctx, client, signer, "http://"+p.HTTP, harness.Form(action, "2016-11-15", params...))
	if err != nil {
		return "", &Failure{Text: err.Error()}
	}
	if status != http.StatusOK {
		var e struct {
			Code    string `xml:"Errors>Error>Code"`
			Message string `xml:"Errors>Error>Message"`
		}
		if err := xml.Unmarshal(b, &e); err != nil || e.Code == "" {
			return "", &Failure{Text: fmt.Sprintf("%s: %s", http.StatusText(status), b)}
		}
		return "", &Failure{Code: e.Code, Text: e.Message}
	}
	return string(b), nil
}

// Must makes a call that must work in the end: a cluster on a slow machine may have to elect
// a leader meanwhile. That an earlier try made the thing already is as good.
func (p *Process) Must(action string, params ...string) (body string) {
	p.t.Helper()
	var f *Failure
	testkit.Wait(p.t, patience, action, func() bool {
		body, f = p.Call(p.t.Context(), action, params...)
		switch {
		case f == nil || strings.HasSuffix(f.Code, ".Duplicate"):
			return true
		case f.Certain() && f.Code != "Unavailable":
			p.t.Fatalf("%s at %s: %v", action, p.Name, f)
		}
		return false
	})
	return body
}

// KeyNames reads the names of all key pairs, from one server.
func (p *Process) KeyNames() map[string]bool {
	p.t.Helper()
	body := p.Must("DescribeKeyPairs")
	var out struct {
		Names []string `xml:"keySet>item>keyName"`
	}
	if err := xml.Unmarshal([]byte(body), &out); err != nil {
		p.t.Fatal(err)
	}
	names := map[string]bool{}
	for _, n := range out.Names {
		names[n] = true
	}
	return names
}
