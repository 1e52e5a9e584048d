package daemon

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// ReaddressStopped records a move for a server that cannot start, because its machine has been renumbered. The server changes its
// settings when it starts, because only it knows its flags.
func ReaddressStopped(c *settings.Config, in adminapi.Readdress) (plan adminapi.ReaddressPlan, err error) {
	member, err := pki.OpenMember(c.PKIDir())
	if err != nil || member == nil {
		return plan, cmp.Or(err, adminapi.ErrNoClusterPort)
	}
	from, err := cluster.SavedAddress(c.DataDir, member.Identity().ID)
	if err != nil {
		return plan, err
	}
	m, err := parseMove(c, from, in)
	if err != nil {
		return plan, err
	}
	if !renumbered(&c.Server, m) {
		return plan, errors.New("the server is not running, or uses another --run-dir. Start it first, so that it can tell the hosts")
	}

	plan = adminapi.ReaddressPlan{From: from, To: m.To.String(), Renumbered: true}
	if in.DryRun {
		return plan, nil
	}
	return plan, c.SavePending(m)
}

// HintServer gives a host the new address of a server. It returns that address, and a function that reports whether a server has
// confirmed it.
func HintServer(c *settings.Config, in adminapi.Readdress) (address string, confirmed func() bool, err error) {
	servers, err := hostOf(c)
	if err != nil {
		return "", nil, err
	}
	to, err := parseNewAddress(in.Address, cmp.Or(servers...))
	if err != nil {
		return "", nil, err
	}

	address = to.String()
	if !in.DryRun && !slices.Contains(servers, address) {
		err = serverlink.Hint(c.AgentDir(), address)
	}
	return address, func() bool { return serverlink.Hinted(c.AgentDir()) != address }, err
}
