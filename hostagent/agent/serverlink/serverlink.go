// Package serverlink connects a host to the servers. It joins the cluster with a token, renews the host's certificate,
// and remembers the servers' addresses.
package serverlink

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/net/redirect"
	"github.com/micacloud/mica/proto/agentpb"
)

// Link is a host's membership in a cluster: its certificate and the list of servers. Both are stored in a folder.
type Link struct {
	dir           string
	member        *pki.Member // the host's certificate and key
	log           *slog.Logger
	client        *http.Client // makes HTTPS requests to the servers with that certificate
	renewalClient *http.Client // used when the certificate has expired; the servers then allow only its renewal

	mu          sync.Mutex
	cluster     clusterInfo
	serverIndex int // the position in the round robin of nextServer
	// renewalRefused is true if a server refused to renew this host's certificate because the host is not a member.
	renewalRefused bool

	nextCA chan string // receives the digest of a new CA from which this host must get a certificate
}

// clusterInfo is what the host knows about the cluster. It is saved in cluster.json.
type clusterInfo struct {
	Addresses []string // the servers' addresses, in the order of their IDs
	// Settings are the cloud's settings, as a server sent them when the host joined.
	Settings json.RawMessage
	Keys     map[string][]string `json:",omitempty"` // the public keys that each server may present, by its ID
	Removed  []string            `json:",omitempty"` // the IDs of removed servers and hosts
	Former   []string            `json:",omitempty"` // the digests of the cluster's former CAs
}

// Open reads the Link that is stored in dir. It returns nil if the host has not joined a cluster yet.
func Open(dir string, log *slog.Logger) (*Link, error) {
	m, err := pki.OpenMember(dir)
	if err != nil || m == nil {
		return nil, err
	}

	u := &Link{dir: dir, member: m, log: log, nextCA: make(chan string, 1)}
	b, err := os.ReadFile(u.file())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // there is a certificate but no list of servers, so the host must join again
	}
	if err == nil {
		err = json.Unmarshal(b, &u.cluster)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", u.file(), err)
	}

	u.client, u.renewalClient = u.clientFor(join.ProtoHTTP), u.clientFor(pki.ProtoRenew)
	return u, nil
}

// clientFor returns an HTTP client that authenticates with the host's certificate. proto is the application protocol
// (ALPN) that it names in the TLS handshake, by which a server selects the service.
func (u *Link) clientFor(proto string) *http.Client {
	return &http.Client{CheckRedirect: redirect.KeepHTTPS, Transport: &http.Transport{
		DialTLSContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			return dialTLS(ctx, u.member, address, proto, u.Accept)
		}, IdleConnTimeout: time.Minute, DisableKeepAlives: proto == pki.ProtoRenew,
	}}
}

// Join joins the cluster with a token, and stores the host's certificate and the list of servers in dir.
func Join(ctx context.Context, dir string, addresses []string, token pki.Token, r join.Request, log *slog.Logger) (*Link, error) {
	u := &Link{dir: dir}
	r.Role = pki.RoleHost
	_, err := pki.Join(dir, func(csr []byte) (leaf, root []byte, err error) {
		r.CSR = csr
		answer, err := join.Do(ctx, addresses, token, r)
		if err != nil {
			return nil, nil, err
		}

		block, _ := pem.Decode(answer.Authority)
		if block == nil {
			return nil, nil, errors.New("the server sent no CA certificate")
		}

		u.cluster = clusterInfo{Addresses: slices.Clone(addresses), Settings: answer.Settings}
		for _, s := range answer.Servers {
			u.cluster.Addresses = append(u.cluster.Addresses, s.Address)
		}
		// Save the addresses before the certificate is saved. With only a certificate, the host could not find the
		// servers.
		return answer.Certificate, block.Bytes, u.save()
	})
	if err != nil {
		return nil, fmt.Errorf("join: %w", err)
	}

	return Open(dir, log)
}

// file returns the path of the saved clusterInfo.
func (u *Link) file() string { return filepath.Join(u.dir, "cluster.json") }

func (u *Link) save() error {
	b, err := json.Marshal(u.cluster)
	if err != nil {
		return err
	}
	return atomicfile.Write(u.file(), b, 0o600)
}

// ID returns the host's ID.
func (u *Link) ID() string { return u.member.Identity().ID }

// Member returns the host's certificate and key.
func (u *Link) Member() *pki.Member { return u.member }

// CADigest returns the digest of the cluster's CA certificate.
func (u *Link) CADigest() string { return u.member.Digest() }

// AddServers adds addresses to the list of servers, without saving the list. It is needed when none of the saved
// addresses works any more.
func (u *Link) AddServers(addresses []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, a := range addresses {
		if !slices.Contains(u.cluster.Addresses, a) {
			u.cluster.Addresses = append(u.cluster.Addresses, a)
		}
	}
}

// Settings returns the cloud's settings as they were when the host joined.
func (u *Link) Settings() json.RawMessage { return u.cluster.Settings }

// nextServer returns the servers' addresses in round-robin order, one per call.
func (u *Link) nextServer() string {
	all := u.Servers()
	u.mu.Lock()
	defer u.mu.Unlock()
	u.serverIndex++
	return all[u.serverIndex%len(all)]
}

// SourceAddress returns the local address that this machine uses to reach a server. Connecting a UDP socket only looks
// up the route, so no packet is sent.
func (u *Link) SourceAddress() (_ netip.Addr, err error) {
	for range u.Servers() { // try each server, because the list may contain addresses to which this machine has no route
		var c net.Conn
		if c, err = net.Dial("udp", u.nextServer()); err == nil {
			return c.LocalAddr().(*net.UDPAddr).AddrPort().Addr().Unmap(), c.Close()
		}
	}
	return netip.Addr{}, err
}

func dialTLS(ctx context.Context, host *pki.Member, address, proto string, accept func(pki.Identity) error) (net.Conn, error) {
	d := tls.Dialer{Config: host.ClientConfig(proto, accept)}
	return d.DialContext(ctx, "tcp", address)
}

// maxMessage is the largest gRPC message that is sent or received, in bytes.
const maxMessage = 64 << 20

// Servers returns the known addresses of the servers, including one that the operator has supplied with Hint.
func (u *Link) Servers() []string {
	u.mu.Lock()
	defer u.mu.Unlock()
	all := slices.Clone(u.cluster.Addresses)
	if hint := Hinted(u.dir); hint != "" && !slices.Contains(all, hint) {
		all = append(all, hint)
	}
	return all
}

// Dial opens a connection to the server at an address.
func (u *Link) Dial(server string) (*grpc.ClientConn, error) {
	return DialAs(u.member, server, u.Accept)
}

// DialAs opens a gRPC connection to a server with a host's certificate. accept checks the server's identity, and may
// reject it.
func DialAs(host *pki.Member, server string, accept func(pki.Identity) error) (*grpc.ClientConn, error) {
	return grpc.NewClient("passthrough:///"+server,
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			return dialTLS(ctx, host, address, join.ProtoGRPC, accept)
		}),
		grpc.WithTransportCredentials(insecure.NewCredentials()), // the dialer above already provides TLS
		// Keepalives detect a server that has stopped answering. That must happen well before the host's lease, its
		// time-limited permission to run guests, expires.
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 5 * time.Second}),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 3 * time.Second}),
		grpc.WithStaticStreamWindowSize(agentpb.StreamWindow), grpc.WithStaticConnWindowSize(agentpb.ConnectionWindow),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage), grpc.MaxCallSendMsgSize(maxMessage)))
}

// Get requests an HTTP path from each server in turn, until one of them returns it. The error is fs.ErrNotExist if all
// servers answer 404.
func (u *Link) Get(ctx context.Context, path string) (io.ReadCloser, error) {
	u.mu.Lock()
	addresses := slices.Clone(u.cluster.Addresses)
	u.mu.Unlock()
	if len(addresses) == 0 {
		return nil, errors.New("no server is known")
	}

	nowhere, failed := true, error(nil)
	for _, address := range addresses {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+path, nil)
		if err != nil {
			return nil, err
		}
		resp, err := u.client.Do(req)
		if err == nil && resp.StatusCode == http.StatusOK {
			return resp.Body, nil
		}
		nowhere = nowhere && err == nil && resp.StatusCode == http.StatusNotFound
		if err == nil {
			resp.Body.Close()
			err = fmt.Errorf("%s: %s", address, resp.Status)
		}
		failed = errors.Join(failed, err)
	}

	if nowhere {
		return nil, fmt.Errorf("%s: %w on any server", path, fs.ErrNotExist)
	}
	return nil, failed
}

// Run renews the host's certificate, and switches to a new CA when the cluster rotates its CA, until ctx ends.
func (u *Link) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { u.adoptNewCAs(ctx) })
	u.member.KeepFresh(ctx, u.log, func(ctx context.Context, request []byte) ([]byte, error) {
		out, err := u.renew(ctx, join.Renewal{DER: request})
		return out.DER, err
	})
	wg.Wait()
}

// renew asks the servers for a new certificate.
func (u *Link) renew(ctx context.Context, request join.Renewal) (join.Renewal, error) {
	client := u.client
	if u.member.Ended() {
		client = u.renewalClient
	}
	var out join.Renewal
	return out, u.post(ctx, client, join.PathRenew, request, &out)
}

// post sends a POST request to each server in turn, until one of them succeeds.
func (u *Link) post(ctx context.Context, client *http.Client, path string, in, out any) error {
	var failed error
	for range u.Servers() {
		ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
		address := u.nextServer()
		err := join.Post(ctx, client, address, path, in, out)
		cancel()
		if err == nil {
			return nil
		}

		if no, is := errors.AsType[*join.Refusal](err); pki.Refused(err) || (is && no.Status == http.StatusForbidden) {
			u.mu.Lock()
			u.renewalRefused = true
			u.mu.Unlock()
		}
		failed = errors.Join(failed, fmt.Errorf("%s: %w", address, err))
	}
	return failed
}
