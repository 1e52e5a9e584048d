package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// PathAPIAddress is where the operator sets (PUT) and removes (DELETE) the API address.
	PathAPIAddress = "/v1/api-address"
	pathTryAddress = "/v1/peer/try-address"
)

// SetAPIAddress is the request to set the API address.
type SetAPIAddress struct {
	// Address is an IPv4 address with an optional port.
	Address string
}

// AddressStatus is what a server reports about the API address. It is zero while the server does not know the leader's state.
type AddressStatus struct {
	// Able says that the server can hold the address, and Held that it answers there now.
	Able, Held bool
	// Problem is the reason why the server is not able, or why it has not taken the address that was assigned to it.
	Problem string `json:",omitempty"`
}

// APIAddress returns the cluster's API address, which is invalid if none is set.
func APIAddress(r store.Reader) netip.AddrPort {
	address, _ := apiAddress(r)
	return address
}

// AssignedAPIAddress is like APIAddress, but the address is also invalid if no server can hold it.
func AssignedAPIAddress(r store.Reader) netip.AddrPort {
	if address, holder := apiAddress(r); holder != "" {
		return address
	}
	return netip.AddrPort{}
}

func apiAddress(r store.Reader) (address netip.AddrPort, holder string) {
	if row := store.APIAddresses.Get(r, model.APIAddressID); row != nil {
		return netip.AddrPortFrom(row.IP, uint16(row.Port)), row.Holder
	}
	return address, ""
}

// ForgetAPIAddress removes the API address from a state.
func ForgetAPIAddress(tx *store.Tx) error {
	if !APIAddress(tx).IsValid() {
		return nil
	}
	return store.APIAddresses.Delete(tx, model.APIAddressID)
}

// chooseHolder returns the server that should hold the API address, or "" if no server can. The address moves only when
// it must, because a move breaks the clients' connections.
func chooseHolder(servers []Seen, holder string, now time.Time) string {
	// Just after an election or a change of the address, a witness may be the first server to report.
	undecided := slices.ContainsFunc(servers, func(s Seen) bool { return s.Healthy && !s.Witness && s.APIAddress == AddressStatus{} })

	rank := func(s Seen) int {
		switch {
		case !s.Healthy || !s.APIAddress.Able || (s.Witness && undecided && s.ID != holder):
			return 0
		case s.Witness:
			return 1
		case s.ID == holder:
			return 4
		case s.Leader: // it forwards no writes
			return 3
		}
		return 2
	}

	best, bestRank := "", 0
	for _, s := range servers {
		// A silent holder may still answer its clients, until the address expires there.
		if s.ID == holder && !s.Healthy && (s.Heard.IsZero() || now.Sub(s.Heard) < holderTimeout) {
			return holder
		}
		if r := rank(s); r > bestRank {
			best, bestRank = s.ID, r
		}
	}
	return best
}

// assignAddress records which server is to hold the API address.
func (c *Cluster) assignAddress(ctx context.Context, n *consensus.Node) error {
	address, holder := apiAddress(n.Stale())
	if !address.IsValid() {
		return nil
	}
	next := chooseHolder(c.view(n), holder, time.Now())
	if next == holder {
		return nil
	}

	c.cfg.Log.Info("moving the API address", "address", address, "from", holder, "server_id", next)
	return n.Update(ctx, store.Meta{Action: "MoveAPIAddress", Actor: c.ID()}, func(tx *store.Tx) error {
		if APIAddress(tx) != address { // the operator has changed it meanwhile
			return nil
		}
		return putAPIAddress(tx, address, next)
	})
}

func putAPIAddress(tx *store.Tx, address netip.AddrPort, holder string) error {
	return store.APIAddresses.Put(tx, &model.APIAddress{ID: model.APIAddressID, IP: address.Addr(), Port: int(address.Port()), Holder: holder})
}

func (c *Cluster) registerAPIAddress(handle func(pattern string, h http.HandlerFunc)) {
	handle("PUT "+PathAPIAddress, func(w http.ResponseWriter, r *http.Request) {
		var in SetAPIAddress
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&in); err != nil {
			refuse(w, apierr.New("InvalidParameterValue", "invalid request: %v", err))
			return
		}
		done(w, c.setAPIAddress(r.Context(), in.Address))
	})
	handle("DELETE "+PathAPIAddress, func(w http.ResponseWriter, r *http.Request) {
		done(w, c.node.Load().Update(r.Context(), store.Meta{Action: "RemoveAPIAddress", Actor: "operator"}, ForgetAPIAddress))
	})
}

func (c *Cluster) setAPIAddress(ctx context.Context, text string) error {
	n := c.node.Load()
	if !n.Stale().Knows(schema.APIAddress) {
		return store.ErrUpgrading
	}
	address, err := parseAPIAddress(text, c.cfg.APIPort)
	if err == nil && c.cfg.PublicPool.Contains(address.Addr()) {
		err = fmt.Errorf("%s is in the pool of the instances' public addresses, %s; choose an address outside it", address.Addr(), c.cfg.PublicPool)
	}
	if err == nil {
		err = checkNotAMember(n.Stale(), address.Addr())
	}
	if err == nil && address.Addr() != APIAddress(n.Stale()).Addr() {
		err = judgeTrials(address.Addr(), c.tryEverywhere(ctx, address.Addr()))
	}
	if err != nil {
		return apierr.New("InvalidParameterValue", "%v", err)
	}

	return n.Update(ctx, store.Meta{Action: "SetAPIAddress", Actor: "operator"}, func(tx *store.Tx) error {
		if APIAddress(tx) == address {
			return nil
		}
		return putAPIAddress(tx, address, "") // the servers first report whether they can hold it
	})
}

func parseAPIAddress(text string, defaultPort uint16) (netip.AddrPort, error) {
	address, err := netip.ParseAddrPort(text)
	if ip, notIP := netip.ParseAddr(text); notIP == nil {
		address, err = netip.AddrPortFrom(ip, defaultPort), nil
	}
	if ip := address.Addr(); err != nil || !ip.Is4() || !ip.IsGlobalUnicast() || address.Port() == 0 {
		return address, fmt.Errorf("%q must be an unused IPv4 address of the servers' network, with an optional port, such as 192.168.1.5:8443", text)
	}
	return address, nil
}

// checkNotAMember refuses the address of a server or a host, which does not answer a probe while it is down.
func checkNotAMember(r store.Reader, ip netip.Addr) error {
	for s := range store.Servers.List(r) {
		if strings.HasPrefix(s.Address, ip.String()+":") {
			return fmt.Errorf("%s is the address of the server %s; choose an unused address", ip, s.Name)
		}
	}
	for h := range store.Hosts.List(r) {
		if h.Underlay == ip {
			return fmt.Errorf("%s is the address of the host %s; choose an unused address", ip, h.Name)
		}
	}
	return nil
}

// trial is a server's answer to the question whether it could take an address.
type trial struct {
	User    string // the machine that has the address
	Problem string // why the server could not take it, even if it is unused
}

func (c *Cluster) try(ctx context.Context, ip netip.Addr) (t trial) {
	err := c.cfg.Network.Check(ip)
	if err == nil {
		t.User, err = c.cfg.Network.Probe(ctx, ip)
	}
	if err != nil {
		t.Problem = err.Error()
	}
	return t
}

// tried answers the leader's question whether this server could take an address.
func (c *Cluster) tried(w http.ResponseWriter, r *http.Request) {
	var ip netip.Addr
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<10)).Decode(&ip); err != nil || !ip.Is4() {
		http.Error(w, "the request must be an IPv4 address", http.StatusBadRequest)
		return
	}
	writeJSON(w, c.try(r.Context(), ip))
}

// tryEverywhere returns the trials of all servers by their IDs. The servers may be on different networks.
func (c *Cluster) tryEverywhere(ctx context.Context, ip netip.Addr) map[string]trial {
	ctx, cancel := context.WithTimeout(ctx, askLimit)
	defer cancel()

	var mu sync.Mutex
	var wg sync.WaitGroup
	all := map[string]trial{c.ID(): c.try(ctx, ip)}
	for id, ask := range c.Others() {
		wg.Go(func() {
			var t trial
			if err := ask(ctx, pathTryAddress, ip, &t); err != nil {
				t.Problem = err.Error()
			}
			mu.Lock()
			defer mu.Unlock()
			all[id] = t
		})
	}
	wg.Wait()
	return all
}

// judgeTrials refuses an address that a machine already has, or that no server can take.
func judgeTrials(ip netip.Addr, trials map[string]trial) error {
	var problems []string
	for _, id := range slices.Sorted(maps.Keys(trials)) {
		if t := trials[id]; t.User != "" {
			return fmt.Errorf("%s is already used by %s; choose an unused address outside your DHCP range", ip, t.User)
		} else if t.Problem != "" {
			problems = append(problems, id+": "+t.Problem)
		}
	}
	if len(problems) == len(trials) {
		return errors.New("no server can take the address: " + strings.Join(problems, "; "))
	}
	return nil
}
