// Package imdsbench measures how many metadata requests per second a host answers. The baseline is a plain net/http
// handler that the same clients reach over the same virtual network.
package imdsbench

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/hostagent/network/imds"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	vpcID           = "vpc-0123456789abcdef0"
	baselineAddress = "169.254.169.254:8080" // where the plain handler listens
	// addressCount is the number of source addresses. The service limits the request rate of each address, so the
	// benchmark needs many.
	addressCount = 64
	clients      = 16 // goroutines that send requests at the same time
	rounds       = 4  // how often each of the two servers is measured
)

// Result has the requests per second of the metadata service (Ours) and of the plain handler (Baseline).
type Result struct{ Ours, Baseline float64 }

// Run measures the two servers alternately, for the total duration d. It needs root and the ip program, and removes
// everything that it creates.
func Run(ctx context.Context, d time.Duration) (res Result, err error) {
	vpc, err := nstest.Open(fmt.Sprintf("mb-imds%d-v", os.Getpid()))
	if err != nil {
		return res, err
	}
	defer func() { err = errors.Join(err, vpc.Close()) }()
	guest, err := nstest.Open(fmt.Sprintf("mb-imds%d-g", os.Getpid()))
	if err != nil {
		return res, err
	}
	defer func() { err = errors.Join(err, guest.Close()) }()

	boots, err := setUpNetwork(vpc, guest)
	if err != nil {
		return res, err
	}
	dir, err := os.MkdirTemp("", "imdsbench")
	if err != nil {
		return res, err
	}
	defer os.RemoveAll(dir)

	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	if err := serve(ctx, &wg, vpc, boots, dir); err != nil {
		return res, err
	}

	token, err := fetchToken(ctx, guest)
	if err != nil {
		return res, err
	}

	for range rounds {
		part := d / (2 * rounds)
		for _, side := range []struct {
			sum  *float64
			addr string
			path string
		}{{&res.Baseline, baselineAddress, "/"}, {&res.Ours, imds.Address.String(), "/latest/meta-data/instance-id"}} {
			rate, err := measure(ctx, guest, side.addr, side.path, token, part)
			if err != nil {
				return res, err
			}
			*side.sum += rate / rounds
		}
	}
	return res, nil
}

// guestsByAddress tells the metadata service which guest has each address. All addresses belong to one instance, so
// they share a session token, but each has its own rate limit.
type guestsByAddress map[netip.Addr]*agentpb.Boot

// Boot returns the description of the guest that has an address.
func (b guestsByAddress) Boot(_ string, ip netip.Addr) *agentpb.Boot { return b[ip] }

// Boots lists no guests. The service then does not restrict the IP TTL during TCP handshakes.
func (b guestsByAddress) Boots(string) []*agentpb.Boot { return nil }

// address returns the guest's source address number i.
func address(i int) netip.Addr { return netip.AddrFrom4([4]byte{172, 31, 0, byte(16 + i)}) }

// setUpNetwork creates a bridge in the network namespace vpc, and connects the namespace guest to it. It gives guest
// all the source addresses, and returns the guest description for each.
func setUpNetwork(vpc, guest *nstest.NS) (guestsByAddress, error) {
	err := errors.Join(
		vpc.IP("link add br0 type bridge", "addr add 172.31.0.1/20 dev br0", "link set br0 up", "addr add 169.254.169.254/32 dev lo"),
		nstest.Join(vpc, "tap0", guest, "02:00:00:00:00:05"),
		vpc.IP("link set tap0 master br0"))
	if err != nil {
		return nil, err
	}

	b := guestsByAddress{}
	for i := range addressCount {
		b[address(i)] = &agentpb.Boot{InstanceId: "i-0123456789abcdef0", Metadata: &agentpb.Metadata{
			HttpTokens: "required", HopLimit: 1, Region: "bench",
			Interfaces: []*agentpb.InterfaceMeta{{Mac: "02:00:00:00:00:05", VpcId: vpcID, PrivateIp: address(i).String()}},
		}}
		if err := guest.IP("addr add " + address(i).String() + "/20 dev eth0"); err != nil {
			return nil, err
		}
	}
	return b, guest.IP("route add default via 172.31.0.1")
}

// serve starts the metadata service and the baseline server inside the VPC's namespace.
func serve(ctx context.Context, wg *sync.WaitGroup, vpc *nstest.NS, b guestsByAddress, dir string) error {
	s, err := imds.New(imds.Config{Guests: b, Dir: dir, InNamespace: func(_ string, fn func() error) error { return vpc.Do(fn) }})
	if err != nil {
		return err
	}

	var l net.Listener
	err = vpc.Do(func() (err error) {
		var lc net.ListenConfig
		lc.SetMultipathTCP(false)
		l, err = lc.Listen(ctx, "tcp4", baselineAddress)
		return err
	})
	if err != nil {
		return err

	}
	hello := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "i-0123456789abcdef0")
	})}
	wg.Go(func() { _ = s.Serve(ctx, vpcID) })
	wg.Go(func() { _ = hello.Serve(l) })
	context.AfterFunc(ctx, func() { _ = hello.Close() })
	return nil
}

// fetchToken requests a session token. It retries until the service is listening.
func fetchToken(ctx context.Context, guest *nstest.NS) (string, error) {
	t := &http.Transport{DialContext: guest.Dial(nil)}
	defer t.CloseIdleConnections()
	var last error
	for range 50 {
		req, err := http.NewRequestWithContext(ctx, http.MethodPut, "http://"+imds.Address.String()+"/latest/api/token", nil)
		if err != nil {
			return "", err
		}
		req.Header.Set("X-aws-ec2-metadata-token-ttl-seconds", "21600")

		r, err := t.RoundTrip(req)
		if err == nil {
			defer r.Body.Close()
			b, err := io.ReadAll(r.Body)
			return string(b), err
		}
		last = err
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			return "", ctx.Err()
		}
	}
	return "", last
}

// measure sends requests from all clients for the duration d, and returns the responses per second. Each client cycles
// through its share of the guest's addresses, with one persistent connection per address.
func measure(ctx context.Context, guest *nstest.NS, addr, path, token string, d time.Duration) (float64, error) {
	request := []byte("GET " + path + " HTTP/1.1\r\nHost: 169.254.169.254\r\nX-aws-ec2-metadata-token: " + token + "\r\n\r\n")
	var count atomic.Int64
	var wg sync.WaitGroup
	errs := make(chan error, clients)
	start := time.Now()

	for c := range clients {
		wg.Go(func() {
			if err := runClient(ctx, guest, c, addr, request, start.Add(d), &count); err != nil {
				errs <- err
			}
		})
	}
	wg.Wait()
	close(errs)
	return float64(count.Load()) / time.Since(start).Seconds(), <-errs
}

// runClient is client number c. It sends request to addr again and again until the time end, and adds each correct
// response to count.
func runClient(ctx context.Context, guest *nstest.NS, c int, addr string, request []byte, end time.Time, count *atomic.Int64) error {
	// kept is a persistent connection with its reader.
	type kept struct {
		net.Conn
		r *bufio.Reader
	}
	var conns []kept
	for i := c; i < addressCount; i += clients {
		nc, err := guest.Dial(&net.TCPAddr{IP: address(i).AsSlice()})(ctx, "tcp4", addr)
		if err != nil {
			return err
		}
		defer nc.Close()
		conns = append(conns, kept{nc, bufio.NewReader(nc)})
	}

	for n := 0; time.Now().Before(end) && ctx.Err() == nil; n++ {
		k := conns[n%len(conns)]
		if _, err := k.Write(request); err != nil {
			return err
		}
		r, err := http.ReadResponse(k.r, nil)
		if err != nil {
			return err
		}
		var body strings.Builder
		if _, err := io.Copy(&body, r.Body); err != nil {
			return err
		}
		if r.StatusCode != http.StatusOK || body.String() != "i-0123456789abcdef0" {
			return fmt.Errorf("%s answered %s: %s", addr, r.Status, body.String())
		}
		count.Add(1)
	}
	return nil
}
