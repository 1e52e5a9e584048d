package adminapi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
)

// PathJoining is where the operator's socket describes how other machines join (GET), and opens the cluster port (POST).
const PathJoining = "/v1/joining"

// PathRecover is where the operator makes a running server without a quorum the only server of its cluster.
const PathRecover = "/v1/recover"

// PathReaddress is where the operator's socket changes this server's address (POST), and reports the progress (GET).
const PathReaddress = "/v1/readdress"

// Member is the work that only a server with a cluster port can do.
type Member struct {
	// Address returns the HOST:PORT at which other members reach the server.
	Address func() string
	// CheckRecovery returns an error unless the server may become the only server of its cluster.
	CheckRecovery func(ctx context.Context) error
	// Recover makes the server restart as the only server. The listeners first finish the responses that are under way.
	Recover func()
	// BeginMove records a change of address, which replaces a pending change. The server completes the change even if the
	// command is interrupted.
	BeginMove func(ctx context.Context, in Readdress) (ReaddressPlan, error)
	// MoveStatus reports the progress of a change of address. It fails if the server reaches no leader.
	MoveStatus func(ctx context.Context) (ReaddressStatus, error)
}

// OpenPort asks a server to open its cluster port.
type OpenPort struct {
	// Address is an IPv4 address of the server's machine, with an optional port.
	Address string
}

// PortOpenError says that the cluster port is already open on another address.
type PortOpenError struct{ Address string }

// Error names the address, and the command that changes it.
func (e *PortOpenError) Error() string {
	return "the cluster port is already open on " + e.Address + "; to move it, run `mica cluster readdress`"
}

// Recovery is the response to a request at PathRecover. The server then restarts.
type Recovery struct {
	Server string
}

// Readdress asks a server to change its address.
type Readdress struct {
	Address string // an IPv4 address, with an optional port
	Later   bool   // the machine may get the address later
	Force   bool   // leave hosts behind that are down or cannot connect
	DryRun  bool
}

// ReaddressPlan describes a change of address. If From equals To, the server stays, and a pending change is canceled.
type ReaddressPlan struct {
	From, To string
	// Waits says that the machine does not have the new address yet. Renumbered says that it has lost the old one.
	Waits, Renumbered bool
	Settings          []ChangedSetting
	Notes             []string
	// Excused are the hosts that are down, and that will learn the address from another server.
	Excused []string
}

// ChangedSetting is a value that a change of address replaces.
type ChangedSetting struct{ Setting, Old, New string }

// ReaddressStatus is the progress of a change of address.
type ReaddressStatus struct {
	// Address and Next are the server's current and next address, as the cluster has recorded them.
	Address, Next string
	// Problem says why the server does not move although the machine has the next address.
	Problem string
	// Hosts is the number of hosts. Silent names those that have not confirmed the addresses.
	Hosts  int
	Silent []string
}

// ErrNoClusterPort answers a change of address on a single machine.
var ErrNoClusterPort = errors.New("this server has no cluster port, so no other machine depends on its address. " +
	"If the setting listen names the old address, change it and restart Mica")

// errNotInCluster answers the operator's requests about a cluster. The web console recognizes its code.
var errNotInCluster = &operator.Error{
	Code: operator.NotInCluster,
	Message: "this server is not part of a cluster; start it with --cluster-listen, or add a host with " +
		"`mica token create --role agent`",
}

// RefuseWithoutCluster adds handlers that tell the operator that the paths require a cluster.
func RefuseWithoutCluster(handle func(pattern string, h http.HandlerFunc), paths ...string) {
	for _, path := range paths {
		handle(path, refusal(errNotInCluster))
	}
}

func refusal(err error) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { operator.Refuse(w, http.StatusBadRequest, err) }
}

// readSmallRequest decodes a request's body. If that fails, it sends the refusal and returns false.
func readSmallRequest(w http.ResponseWriter, r *http.Request, in any) bool {
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(in)
	if err != nil {
		operator.Refuse(w, http.StatusBadRequest, fmt.Errorf("invalid request: %w", err))
	}
	return err == nil
}

func (s *Server) describeJoining(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	out, err := s.DescribeJoining(r.Context(), query.Get("token"), query.Has("firewall"))
	if err != nil {
		operator.Refuse(w, http.StatusServiceUnavailable, err)
		return
	}
	writeJSON(w, out)
}

func (s *Server) openClusterPort(w http.ResponseWriter, r *http.Request) {
	var in OpenPort
	if !readSmallRequest(w, r, &in) {
		return
	}

	address, restart, err := s.OpenClusterPort(in.Address)
	if errors.As(err, new(*PortOpenError)) {
		operator.Refuse(w, http.StatusConflict, err)
		return
	}
	if err != nil {
		operator.Refuse(w, http.StatusBadRequest, err)
		return
	}

	writeJSON(w, OpenPort{address})
	if restart {
		s.Restart()
	}
}

func (s *Server) requestRecovery(w http.ResponseWriter, r *http.Request) {
	if err := s.Member.CheckRecovery(r.Context()); err != nil {
		operator.Refuse(w, http.StatusConflict, err)
		return
	}

	writeJSON(w, Recovery{s.ID})
	s.Member.Recover()
}

func (s *Server) readdress(w http.ResponseWriter, r *http.Request) {
	var in Readdress
	if !readSmallRequest(w, r, &in) {
		return
	}

	plan, err := s.Member.BeginMove(r.Context(), in)
	if err != nil {
		operator.Refuse(w, http.StatusBadRequest, fmt.Errorf("the address stays %s: %w", s.Member.Address(), err))
		return
	}
	writeJSON(w, plan)
}

func (s *Server) readdressStatus(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), 20*time.Second)
	defer cancel()

	status, err := s.Member.MoveStatus(ctx)
	if err != nil {
		operator.Refuse(w, http.StatusServiceUnavailable, fmt.Errorf("this server reaches no leader: %w", err))
		return
	}
	writeJSON(w, status)
}
