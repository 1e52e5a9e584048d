// Package join is the protocol by which servers and hosts join a cluster. It defines the protocols of the cluster port,
// the request with its token, and the response.
package join

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/net/redirect"
)

// The protocols of a server's cluster port, told apart by TLS (ALPN).
const (
	ProtoRaft = "mica-raft"
	ProtoGRPC = "h2"       // agents
	ProtoHTTP = "http/1.1" // joining, renewing, images, and servers among each other
)

// DefaultPort is a server's cluster port.
const DefaultPort = "7443"

// Paths that joiners and members ask for.
const (
	PathJoin  = "/v1/join"
	PathRenew = "/v1/renew"
	// PathAdopted is where a member reports that it has a certificate from the next CA.
	PathAdopted = "/v1/adopted"
)

// Request asks to become a member.
type Request struct {
	Token  string // its id
	Secret string
	Role   pki.Role
	// ID is the joining machine's permanent ID, which it chooses itself.
	ID  string
	CSR []byte // DER
	// Address is where other servers reach this one.
	Address string
	Name    string // for display; unique among hosts
	// New means that the machine has no state from an earlier host, not even an ID. It becomes the host that its token
	// was created for.
	New     bool `json:",omitempty"`
	Version string
	Schema  int // the newest schema that it can read
	// Witness says that the server only votes. Instance is its instance ID, if it is a guest of any cloud.
	Witness  bool   `json:",omitempty"`
	Instance string `json:",omitempty"`
}

// Server is a server's identity and address.
type Server struct {
	ID      string
	Address string
	Keys    []string `json:",omitempty"` // as its membership has them
	Next    string   `json:",omitempty"` // the address to which it is about to move
}

// Roster lists the servers as of one version of the state.
type Roster struct {
	Epoch, Rev int64
	Servers    []Server
}

// Answer is the response to an accepted Request.
type Answer struct {
	Certificate  []byte // DER
	Authority    []byte // PEM
	AuthorityKey []byte `json:",omitempty"` // PEM, for servers
	Servers      []Server
	// Roster is for a server, which has no state yet. A cluster that is being upgraded has none.
	Roster *Roster `json:",omitempty"`
	// Settings are the settings that all servers share.
	Settings json.RawMessage
}

// Renewal is both the request (a CSR) and the answer (a certificate), DER.
type Renewal struct {
	DER []byte
	// Authority is the digest of the CA that must sign. Empty means the current CA.
	Authority string `json:",omitempty"`
	Root      []byte `json:",omitempty"` // that CA's certificate, in the response
}

// Refusal is a server's final rejection. Retrying does not help.
type Refusal struct {
	Status  int
	Message string
}

// Error implements error.
func (r *Refusal) Error() string { return r.Message }

// Address converts an operator's input (a URL, a host, or host:port) to host:port.
func Address(s string) (string, error) {
	s = strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(s), "https://"), "/")
	if s == "" || strings.Contains(s, "/") {
		return "", fmt.Errorf("invalid address %q: expected an address such as https://server:%s", s, DefaultPort)
	}
	if _, _, err := net.SplitHostPort(s); err == nil {
		return s, nil
	}
	return net.JoinHostPort(strings.Trim(s, "[]"), DefaultPort), nil
}

// trying is how long Do waits for a server to answer.
const trying = 2 * time.Minute

// Do tries the servers in turn until one responds. A Refusal counts as a response.
func Do(ctx context.Context, addresses []string, token pki.Token, r Request) (*Answer, error) {
	r.Token, r.Secret = token.ID, token.Secret
	client := anonymous(token.Digest, func(tls.ConnectionState) error { return nil })
	limit := time.Now().Add(trying)
	for {
		out, err := once(ctx, client, addresses, r)
		_, no := errors.AsType[*Refusal](err)
		if err == nil || no || errors.Is(err, pki.ErrAnotherCluster) || time.Now().After(limit) {
			return out, err
		}
		if !backoff.Sleep(ctx, time.Second) {
			return nil, err
		}
	}
}

// anonymous returns a client without a certificate, for the servers of the CA with a digest. check may refuse a server.
func anonymous(digest string, check func(tls.ConnectionState) error) *http.Client {
	cfg := &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{ProtoHTTP, pki.Trusting(digest)},
		InsecureSkipVerify: true, // the server is verified against the digest instead
		VerifyConnection: func(cs tls.ConnectionState) error {
			if err := pki.VerifyByDigest(digest)(cs); err != nil {
				return err
			}
			return check(cs)
		},
	}
	return &http.Client{CheckRedirect: redirect.KeepHTTPS, Timeout: 30 * time.Second, Transport: &http.Transport{TLSClientConfig: cfg, DisableKeepAlives: true}}
}

func once(ctx context.Context, client *http.Client, addresses []string, r Request) (*Answer, error) {
	var failed error
	for _, address := range addresses {
		var out Answer
		err := Post(ctx, client, address, PathJoin, r, &out)
		if err == nil {
			return &out, nil
		}
		failed = errors.Join(failed, fmt.Errorf("%s: %w", address, err))
		if _, no := errors.AsType[*Refusal](err); no {
			break
		}
	}
	return nil, failed
}

// Post sends JSON and reads JSON. An answer in the 400s is a Refusal.
func Post(ctx context.Context, client *http.Client, address, path string, in, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+address+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(io.LimitReader(resp.Body, 64<<20))
	switch {
	case err != nil:
		return err
	case resp.StatusCode >= 400 && resp.StatusCode < 500:
		return &Refusal{resp.StatusCode, strings.TrimSpace(string(b))}
	case resp.StatusCode != http.StatusOK:
		return fmt.Errorf("%s: %s", resp.Status, bytes.TrimSpace(b))
	}
	return json.Unmarshal(b, out)
}
