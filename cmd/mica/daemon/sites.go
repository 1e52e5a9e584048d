package daemon

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/site/link"
)

// newSites connects the copies and recoveries between sites to this server.
func (s *serverProcess) newSites(backups *backup.Service) *site.Service {
	return site.New(site.Config{
		DB: s.bus, Env: s.services, Hosts: s.dispatch, Backups: backups, Log: s.log, Regions: s.cfg.RegionNames(),
		CA: s.ca.Trusted,
		Address: func() (string, bool) {
			address := s.consoleAddress()
			return address.URL, address.Loopback == ""
		},
	})
}

// serveSites lets other sites reach the leader through this server's API port, so that they need only one forwarded port.
func (s *serverProcess) serveSites() {
	var onLeader http.Handler = s.operator.Sites
	if s.cluster != nil {
		onLeader = s.cluster.OnLeader(link.Prefix, onLeader)
	}
	sites := s.operator.Sites.Admit(onLeader)

	s.front.Through(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			// A request for a bucket's own host name can have any path.
			if strings.HasPrefix(r.URL.Path, link.Prefix) && strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ") {
				sites.ServeHTTP(w, r)
				return
			}
			next.ServeHTTP(w, r)
		})
	})
}
