package server

import (
	"context"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Tunnels are how Amazon's client reaches a guest by an instance connect endpoint: a WebSocket at a presigned URL, whose
// binary messages are the bytes of one TCP connection.
const (
	pathTunnel = "/openTunnel"
	// tunnelService is the service name in such a URL's signature.
	tunnelService = "ec2-instance-connect"
	// longestTunnel and mostTunnels are EC2's limits on a tunnel's duration, and on an endpoint's concurrent tunnels.
	longestTunnel = time.Hour
	mostTunnels   = 20
	// openingTunnel is how long a guest may take to answer.
	openingTunnel = 10 * time.Second
	largestFrame  = 1 << 20
)

// OpenTunnel connects to an address of a VPC from an instance connect endpoint there.
type OpenTunnel func(ctx context.Context, endpoint string, to netip.AddrPort) (io.ReadWriteCloser, error)

// tunnels counts the open tunnels of each endpoint.
type tunnels struct {
	mu   sync.Mutex
	open map[string]int
}

func (t *tunnels) enter(endpoint string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		t.open = map[string]int{}
	}
	if t.open[endpoint] >= mostTunnels {
		return false
	}
	t.open[endpoint]++
	return true
}

func (t *tunnels) leave(endpoint string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.open[endpoint]--
	if t.open[endpoint] == 0 {
		delete(t.open, endpoint)
	}
}

// wanted holds the parameters of a tunnel's URL.
type wanted struct {
	endpoint string
	to       netip.AddrPort
	lasts    time.Duration
}

func parseTunnel(q url.Values) (w wanted, err error) {
	w.endpoint, w.lasts = q.Get("instanceConnectEndpointId"), longestTunnel
	port, err := strconv.ParseUint(q.Get("remotePort"), 10, 16)
	if err != nil || port == 0 {
		return w, apierr.New("InvalidParameter", "remotePort is not a valid port.")
	}
	ip, err := netip.ParseAddr(q.Get("privateIpAddress"))
	if err != nil || !ip.Is4() {
		return w, apierr.New("InvalidParameter", "privateIpAddress is not a valid IPv4 address.")
	}
	w.to = netip.AddrPortFrom(ip, uint16(port))
	if s := q.Get("maxTunnelDuration"); s != "" {
		n, err := strconv.Atoi(s)
		if w.lasts = time.Duration(n) * time.Second; err != nil || n < 1 || w.lasts > longestTunnel {
			return w, apierr.New("InvalidParameter", "maxTunnelDuration must be from 1 to 3600 seconds.")
		}
	}
	return w, nil
}

// serveTunnel answers a request for a tunnel.
func (s *Server) serveTunnel(w http.ResponseWriter, r *http.Request) {
	c := &exchange{s: s, w: w, r: r, began: time.Now(), id: newRequestID()}
	w.Header().Set("x-amzn-RequestId", c.id)
	defer c.end()
	want, guest, err := c.openTunnel()
	c.leave()
	if err != nil {
		e, own := clientError(err)
		if own {
			s.log.Error("cannot open a tunnel", "request_id", c.id, "account", c.who.Account, "err", err)
		}
		http.Error(w, e.Code+": "+e.Message, e.Status)
		return
	}
	defer s.tunnels.leave(want.endpoint)
	defer guest.Close()
	ws, err := websocket.Accept(w, r, nil)
	if err != nil {
		return
	}
	ws.SetReadLimit(largestFrame)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), want.lasts)
	defer cancel()
	join(ctx, ws, guest)
	if ctx.Err() != nil {
		_ = ws.Close(websocket.StatusPolicyViolation, "the maximum tunnel duration was reached")
		return
	}
	_ = ws.Close(websocket.StatusNormalClosure, "")
}

// openTunnel authenticates and authorizes the caller, and connects to the guest. On success, the tunnel counts toward
// the endpoint's limit.
func (c *exchange) openTunnel() (want wanted, guest io.ReadWriteCloser, err error) {
	ctx, cancel := context.WithTimeout(c.r.Context(), openingTunnel)
	defer cancel()
	body, err := c.receive(ctx)
	if err == nil {
		c.who, err = c.authenticate(ctx, body)
	}
	if err != nil {
		return want, nil, err
	}
	if c.who.IsNobody() || c.who.Service != tunnelService || !slices.Contains(c.s.cfg.Regions, c.who.Region) {
		return want, nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied",
			"The tunnel URL must be signed for the service %s and a valid region.", tunnelService)
	}
	if err := c.s.admitCaller(ctx, c.who.Account, mutateRate); err != nil {
		return want, nil, err
	}
	c.s.used(c.who, c.began)
	if want, err = parseTunnel(c.r.URL.Query()); err != nil {
		return want, nil, err
	}
	view, err := c.s.view(ctx)
	if err != nil {
		return want, nil, err
	}
	e := store.ConnectEndpoints.Get(view, want.endpoint)
	if e != nil && (e.Account != c.who.Account || e.Region != c.who.Region) {
		e = nil
	}
	about := wire.Resource{ARN: arn.Of("ec2", c.who.Region, c.who.Account, "instance-connect-endpoint/"+want.endpoint), Keys: map[string][]string{
		tunnelService + ":remotePort": {strconv.Itoa(int(want.to.Port()))}, tunnelService + ":privateIpAddress": {want.to.Addr().String()},
		tunnelService + ":maxTunnelDuration": {strconv.Itoa(int(want.lasts.Seconds()))},
	}}
	if e != nil {
		for k, v := range e.Tags {
			about.Keys["aws:ResourceTag/"+k] = []string{v}
		}
	}
	access := wire.Access{Action: tunnelService + ":OpenTunnel", Resources: func() []wire.Resource { return []wire.Resource{about} }}
	if err := c.s.cfg.Access.Authorize(c.call(ctx, view.ReadOnly(), nil), access); err != nil {
		return want, nil, err
	}
	switch {
	case e == nil:
		return want, nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFound", "The instance connect endpoint %q does not exist in %s.",
			want.endpoint, c.who.Region)
	case c.s.cfg.Tunnel == nil:
		return want, nil, apierr.New("UnsupportedOperation", "This server does not support tunnels.")
	case !c.s.tunnels.enter(want.endpoint):
		return want, nil, apierr.WithStatus(http.StatusTooManyRequests, "TooManyConnections", "%s has reached the limit of %d concurrent tunnels.",
			want.endpoint, mostTunnels)
	}
	if guest, err = c.s.cfg.Tunnel(ctx, want.endpoint, want.to); err != nil {
		c.s.tunnels.leave(want.endpoint)
		return want, nil, apierr.WithStatus(http.StatusBadGateway, "ConnectionFailed", "%s", err.Error())
	}
	return want, guest, nil
}

// join copies both ways until either end closes or ctx ends.
func join(ctx context.Context, ws *websocket.Conn, guest io.ReadWriteCloser) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = guest.Close() })()
	go func() {
		defer cancel()
		for {
			kind, b, err := ws.Read(ctx)
			if err != nil || kind != websocket.MessageBinary {
				return
			}
			if _, err := guest.Write(b); err != nil {
				return
			}
		}
	}()
	buf := make([]byte, 32<<10)
	for {
		n, err := guest.Read(buf)
		if n > 0 && ws.Write(ctx, websocket.MessageBinary, buf[:n]) != nil {
			return
		}
		if err != nil {
			return
		}
	}
}
