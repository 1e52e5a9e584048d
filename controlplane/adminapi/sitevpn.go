package adminapi

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathVPNConnections lists the site-to-site VPN connections of all accounts.
const PathVPNConnections = "/v1/vpn-connections"

// VPNConnectionView is the health of a site-to-site VPN connection.
type VPNConnectionView struct {
	ID        string   `json:"id"`
	Host      string   `json:"host"` // the name of the host that runs its gateway, or empty
	TunnelsUp int      `json:"tunnels_up"`
	Problems  []string `json:"problems"`
}

func (a *API) vpnConnections(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	out := []VPNConnectionView{}
	for c := range store.VPNConnections.List(v) {
		view := VPNConnectionView{ID: c.ID, Problems: routerbox.Problems(v, c)}
		if h := store.Hosts.Get(v, hostOfGateway(v, c.Gateway)); h != nil {
			view.Host = h.Name
		}
		for index := range c.Tunnels {
			if up, _ := routerbox.TunnelState(v, c, index); up {
				view.TunnelsUp++
			}
		}
		out = append(out, view)
	}
	return out, nil
}

// hostOfGateway returns the ID of the host that runs a gateway's router box, or "".
func hostOfGateway(r store.Reader, gateway string) string {
	if box := store.RouterBoxes.Get(r, gateway); box != nil {
		return box.Host
	}
	return ""
}

// entryOf returns the VPN connection or the internet gateway through which a query's source address reaches its destination.
func entryOf(r store.Reader, q reach.Query) (string, error) {
	var vpc string
	if i := store.Instances.Get(r, q.Destination); i != nil {
		vpc = i.VPCID
	} else if n := store.Interfaces.Get(r, q.Destination); n != nil {
		vpc = n.VPC
	}

	// A packet for a public address comes from the internet, whatever its source.
	if connection := reach.SiteOf(r, vpc, q.Header.Source); connection != "" && !q.Header.Destination.IsValid() {
		return connection, nil
	}
	return gatewayOf(r, q.Destination)
}

// addGateways records where the hops at gateways and VPN connections are handled, and notes why their tunnels are down.
func (p *Path) addGateways(r store.Reader, hops []model.Hop) {
	p.Gateways = map[string]string{}
	for _, h := range hops {
		if _, seen := p.Gateways[h.ID]; seen {
			continue
		}

		gateway := h.ID
		if c := store.VPNConnections.Get(r, h.ID); c != nil {
			gateway = c.Gateway
			p.noteConnection(r, c)
		} else if t := store.TransitTables.Get(r, h.ID); t != nil {
			gateway = t.Gateway
		}
		if host := hostOfGateway(r, gateway); host != "" {
			p.Gateways[h.ID], p.Hosts[h.ID] = gateway, host
		}
	}
}

// transitNotes explains the obstacles at a transit gateway's attachment, by their codes. Each has a %s for its ID.
var transitNotes = map[string]string{
	reach.TransitNotInZone:     "%s has no subnet in the sender's zone. Add one with `aws ec2 modify-transit-gateway-vpc-attachment`.",
	reach.TransitHasNoTable:    "%s has no route table. Choose one with `aws ec2 associate-transit-gateway-route-table`.",
	reach.TransitLoop:          "The routes lead the packet back to %s, which it has already passed.",
	reach.TransitRefusesSource: "%s does not send a packet into a VPC that has the packet's source address itself.",
}

func (p *Path) noteTransitObstacles() {
	for _, o := range p.Result.Obstacles {
		if note := transitNotes[o.Code]; note != "" {
			p.Notes = append(p.Notes, fmt.Sprintf(note, o.Hop.ID))
		}
	}
}

// noteConnection says why each tunnel is down if none is up, and otherwise what the walk cannot know.
func (p *Path) noteConnection(r store.Reader, c *model.VPNConnection) {
	var notes []string
	for index := range c.Tunnels {
		up, why := routerbox.TunnelState(r, c, index)
		if up {
			notes = []string{"The routes and firewalls at the other end of " + c.ID + " were not checked."}
			break
		}
		notes = append(notes, fmt.Sprintf("Tunnel %d of %s is down. %s", index+1, c.ID, why))
	}

	for _, note := range notes {
		if !slices.Contains(p.Notes, note) {
			p.Notes = append(p.Notes, note)
		}
	}
}
