// Package serverlink connects a host to the servers: it joins with a token, keeps the
// host's certificate fresh, and knows where the servers are.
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

// Link is a host's membership, kept in a folder.
type Link struct {
	dir    string
	member *pki.Member
	log    *slog.Logger
	client *http.Client
	late   *http.Client // for a certificate that has ended: servers renew it, and do nothing else

	mu      sync.Mutex
	cluster clusterInfo
	turn    int
	// out says that a server refused to renew this host's certificate, as it is no member.
	out bool

	next chan string // the authority that is to sign this host's certificate
}

// clusterInfo is what the host knows of the cluster.
type clusterInfo struct {
	Addresses []string // of servers, in the order of their ids
	Settings  json.RawMessage
	Keys      map[string][]string `json:",omitempty"` // of servers, by id
	Removed   []string            `json:",omitempty"` // ids of servers and hosts
	Former    []string            `json:",omitempty"` // authorities that the cluster had
}

// Open returns the membership in dir, nil if the host did not join yet.
func Open(dir string, log *slog.Logger) (*Link, error) {
	m, err := pki.OpenMember(dir)
	if err != nil || m == nil {
		return nil, err
	}
	u := &Link{dir: dir, member: m, log: log, next: make(chan string, 1)}
	b, err := os.ReadFile(u.file())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // the certificate came last time, the rest did not: join again
	}
	if err == nil {
		err = json.Unmarshal(b, &u.cluster)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", u.file(), err)
	}
	u.client, u.late = u.clientFor(join.ProtoHTTP), u.clientFor(pki.ProtoRenew)
	return u, nil
}

func (u *Link) clientFor(proto string) *http.Client {
	return &http.Client{CheckRedirect: redirect.KeepHTTPS, Transport: &http.Transport{
		DialTLSContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			return dialTLS(ctx, u.member, address, proto, u.Accept)
		}, IdleConnTimeout: time.Minute, DisableKeepAlives: proto == pki.ProtoRenew,
	}}
}

// Join makes the host a member by a token, and keeps that in dir.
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
		// Before the certificate: with that alone the host would not know where to go.
		return answer.Certificate, block.Bytes, u.save()
	})
	if err != nil {
		return nil, fmt.Errorf("join: %w", err)
	}
	return Open(dir, log)
}

func (u *Link) file() string { return filepath.Join(u.dir, "cluster.json") }

func (u *Link) save() error {
	b, err := json.Marshal(u.cluster)
	if err != nil {
		return err
	}
	return atomicfile.Write(u.file(), b, 0o600)
}

// ID is the host's.
func (u *Link) ID() string { return u.member.Identity().ID }

// Member is the host's certificate.
func (u *Link) Member() *pki.Member { return u.member }

// Digest is that of the cluster's authority.
func (u *Link) Digest() string { return u.member.Digest() }

// Seed adds addresses of servers, for when all those that were known are gone.
func (u *Link) Seed(addresses []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, a := range addresses {
		if !slices.Contains(u.cluster.Addresses, a) {
			u.cluster.Addresses = append(u.cluster.Addresses, a)
		}
	}
}

// Settings are the cloud's, as they were when the host joined.
func (u *Link) Settings() json.RawMessage { return u.cluster.Settings }

// nextServer returns one server after the other.
func (u *Link) nextServer() string {
	all := u.Servers()
	u.mu.Lock()
	defer u.mu.Unlock()
	u.turn++
	return all[u.turn%len(all)]
}

// Source is this machine's address on the way to a server. Nothing is sent to learn it.
func (u *Link) Source() (_ netip.Addr, err error) {
	for range u.Servers() { // a server's old or next address may have no route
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

// maxMessage bounds what a server may send at once.
const maxMessage = 64 << 20

// Servers returns the addresses of the servers that are known.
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

// DialAs opens a connection to a server's port as a host. accept may refuse the server.
func DialAs(host *pki.Member, server string, accept func(pki.Identity) error) (*grpc.ClientConn, error) {
	return grpc.NewClient("passthrough:///"+server,
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			return dialTLS(ctx, host, address, join.ProtoGRPC, accept)
		}),
		grpc.WithTransportCredentials(insecure.NewCredentials()), // the dialer did TLS
		// A server that has stopped answering is noticed well before the lease runs out.
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 5 * time.Second}),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 3 * time.Second}),
		grpc.WithStaticStreamWindowSize(agentpb.StreamWindow), grpc.WithStaticConnWindowSize(agentpb.ConnectionWindow),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage), grpc.MaxCallSendMsgSize(maxMessage)))
}

// Get asks servers for a path, until one has it. It is fs.ErrNotExist if all answer that they
// do not.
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

// Run keeps the certificate fresh, and follows the cluster to another authority, until ctx ends.
func (u *Link) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { u.adopt(ctx) })
	u.member.KeepFresh(ctx, u.log, func(ctx context.Context, request []byte) ([]byte, error) {
		out, err := u.renew(ctx, join.Renewal{DER: request})
		return out.DER, err
	})
	wg.Wait()
}

// renew asks one server after the other for the next certificate.
func (u *Link) renew(ctx context.Context, request join.Renewal) (join.Renewal, error) {
	client := u.client
	if u.member.Ended() {
		client = u.late
	}
	var out join.Renewal
	return out, u.ask(ctx, client, join.PathRenew, request, &out)
}

// ask posts to one server after the other until one answers.
func (u *Link) ask(ctx context.Context, client *http.Client, path string, in, out any) error {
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
			u.out = true
			u.mu.Unlock()
		}
		failed = errors.Join(failed, fmt.Errorf("%s: %w", address, err))
	}
	return failed
}
