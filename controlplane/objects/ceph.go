package objects

import (
	"log/slog"
	"reflect"
	"sync"

	"github.com/micacloud/mica/internal/ceph"
)

// CephStore is the store in the RGW that Mica has set up. Unlike the other stores, it follows the state instead of the settings.
type CephStore struct {
	// Gateways returns nil while there are none.
	Gateways func() *ceph.Gateways
	Socket   string
	Args     []string // see NewProcess
	Log      *slog.Logger

	mu      sync.Mutex
	process *Process
}

// engines returns the store's engine, if the store exists. It restarts the engine when the gateways have changed.
func (c *CephStore) engines() []*Process {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	g := c.Gateways()
	if c.process != nil && (g == nil || g.Store != c.process.config.Location.Prefix) {
		c.process.Close()
		c.process = nil
	}
	if g == nil {
		return nil
	}
	if c.process == nil {
		c.process = NewProcess(Location{Prefix: g.Store, Endpoint: "https://" + ceph.GatewayName, Region: "us-east-1"}, c.Socket, c.Args, c.Log)
	}

	if p := c.process; !reflect.DeepEqual(p.config.Gateways, g) {
		p.mu.Lock()
		p.config.Gateways = g
		p.mu.Unlock()
		p.Kill()
	}
	return []*Process{c.process}
}
