package daemon

import (
	"cmp"
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// aloneID is the ID of the server of `mica up` that created its cluster.
const aloneID = "server-1"

// openNode opens the transport to the other servers, if there is a cluster, and then the Raft log.
func (s *serverProcess) openNode(ctx context.Context) error {
	cfg := s.cfg
	var err error
	if s.keys, err = seal.Load(cfg.KeyPath()); err != nil {
		return err
	}
	if cfg.ClusterListen != "" {
		if err := cluster.KeepsAuthority(cfg.DataDir, cfg.RaftDir(), cfg.PKIDir()); err != nil {
			return err
		}
	}
	if s.ca, err = pki.Open(cfg.PKIDir()); err != nil {
		return err
	}
	if s.since, err = cluster.UsedSince(cfg.DataDir, cfg.Now()); err != nil {
		return err
	}
	if s.mark, err = s.findLog(ctx); err != nil {
		return err
	}
	nc := consensus.Config{Keys: s.keys, ID: aloneID, Dir: cfg.RaftDir(), Clock: newClock(&cfg.Server), Bootstrap: cfg.Bootstrap && s.mark.MayBegin(), Heartbeat: cfg.Heartbeat, Logger: s.log, Fatal: func(err error) {
		// A failed disk write must not be retried. A restart replays the log.
		s.log.Error("the server cannot continue", "err", err)
		os.Exit(1)
	}}
	if cfg.ClusterListen != "" {
		if err := s.openCluster(&nc); err != nil {
			return err
		}
	}
	s.id = nc.ID
	if s.node, err = consensus.Open(nc); err != nil {
		if s.cluster != nil {
			err = errors.Join(err, s.cluster.Close())
		}
		return err
	}
	if err := s.mark.Begun(cfg.DataDir, cfg.RaftDir(), s.id); err != nil {
		if s.cluster != nil {
			err = errors.Join(err, s.cluster.Close())
		}
		return errors.Join(err, s.node.Close())
	}
	if s.cluster != nil {
		s.cluster.Attach(s.node)
	}
	return nil
}

func (s *serverProcess) openCluster(nc *consensus.Config) error {
	cfg := s.cfg
	member, err := pki.OpenMember(cfg.PKIDir())
	if err != nil {
		return err
	}
	if member == nil { // the first server of a cluster signs for itself, and so does one that lost its certificate
		if member, err = firstMember(cfg, s.ca, s.mark.Server); err != nil {
			return err
		}
		if s.mark.Server != "" && len(s.mark.Others) > 0 {
			s.log.Warn("this server lost its certificate and created a new one, whose key the other servers do not recognize; "+
				"on another server, run `mica cluster forget-key "+member.Identity().ID+"`", "server_id", member.Identity().ID)
		}
	}
	if err := member.Drop(s.ca.Digest()); err != nil { // the authority was replaced, and then the machine lost power
		return err
	}
	if member.Digest() != s.ca.Digest() {
		return fmt.Errorf("the server certificate in %s was not issued by the CA in that directory (ca.pem, ca.key), so servers and hosts would "+
			"reject it. Copy ca.pem and ca.key there from another server or a backup. "+
			"If this is the only server and you want a new CA, delete member.pem there; "+
			"hosts on other machines must then rejoin with new tokens", cfg.PKIDir())
	}
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return err
	}
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	s.apiNetwork = newAPINetwork(cfg)
	s.cluster, err = cluster.New(cluster.Config{
		Member: member, CA: s.ca, Listen: cfg.ClusterListen, Address: address, Name: name, DataDir: cfg.DataDir, Version: Version, Since: s.since, Log: s.log, Now: cfg.Now, SealKeys: s.keys,
		CertificateLife: cfg.CertificateLife, RemoveDeadAfter: cfg.RemoveDeadAfter, Settings: s.settings, Zone: cfg.Zone,
		InterfaceAddrs: net.InterfaceAddrs, Holdings: s.holdings, Witness: cfg.Witness,
		Network: s.apiNetwork, APIPort: cfg.APIPort(), PublicPool: cfg.Pool,
	})
	if err != nil {
		return err
	}
	nc.ID, nc.Stream, nc.Resolve, nc.AskLeader = member.Identity().ID, s.cluster.Stream(), s.cluster.Resolve, s.cluster.AskLeader
	return nil
}

// firstMember issues the certificate of a cluster's first server. If had is not empty, it is the server's previous ID,
// which is kept.
func firstMember(cfg *settings.Config, ca *pki.Authority, had string) (*pki.Member, error) {
	id := cmp.Or(had, aloneID)
	if _, err := os.Stat(cfg.RaftDir()); had == "" && errors.Is(err, fs.ErrNotExist) && cfg.ServerOnly {
		if id, err = keptID(filepath.Join(cfg.DataDir, "server-id"), ids.Server); err != nil {
			return nil, err
		}
	}
	return pki.Join(cfg.PKIDir(), func(csr []byte) (leaf, root []byte, err error) {
		leaf, err = ca.Sign(csr, pki.Identity{Role: pki.RoleServer, ID: id}, cfg.CertificateLife)
		block, _ := pem.Decode(ca.PEM())
		return leaf, block.Bytes, err
	})
}

// finishUpgrades activates new schemas when they are due. It acts only on the leader.
func (s *serverProcess) finishUpgrades(ctx context.Context) {
	s.sealer = cluster.NewSealer(s.node, s.keys, s.log)
	u := &cluster.Upgrader{Node: s.node, Programs: s.dispatch.AgentVersions, Grace: s.cfg.UpgradeGrace}
	if s.cluster != nil {
		u.Servers, s.sealer.Servers, s.sealer.Find = s.cluster.Members, s.cluster.Members, s.cluster.Find
	} else {
		self := cluster.Seen{ID: s.id, Name: "this server", Version: Version, Leader: true, Healthy: true, Schema: store.Schema, Since: s.since}
		u.Servers = func() []cluster.Seen { return []cluster.Seen{self} }
		s.sealer.Servers = func() []cluster.Seen {
			self := self
			self.Voter, self.SealKeys = true, s.keys.Names()
			return []cluster.Seen{self}
		}
	}
	u.Register(s.admin.HandleFunc)
	s.upgrader.Store(u)
	s.sealer.Register(s.admin.HandleFunc)
	s.bg.wg.Go(func() { s.sealer.Run(ctx) })
	s.leaderParts.Upgrader, s.leaderParts.Sealer, s.leaderParts.Cluster = u, s.sealer, s.cluster
}

// joinCluster starts the services for other servers and hosts.
func (s *serverProcess) joinCluster(ctx context.Context) {
	s.finishUpgrades(ctx)
	if s.cluster == nil {
		adminapi.RefuseWithoutCluster(s.admin.HandleFunc,
			"/v1/cluster", "/v1/members", "/v1/members/{id}", "/v1/members/{id}/forget-key", "/v1/tokens", "/v1/tokens/{id}", "/v1/backup",
			"/v1/authority", "/v1/authority/drop", cluster.PathAPIAddress)
		return
	}
	s.cluster.ServeCalls(s.front.Run)
	s.cluster.ServeRelease(s.dispatch.ReleaseAll)
	s.cluster.Register(s.admin.HandleFunc)
	s.serveReaddress(ctx)
	s.cluster.HandleLeader("GET "+pathConsole, adminapi.ConsoleHandler(s.dispatch))
	files := adminapi.Files{OpenPackage: s.upkeep.OpenPackage, OpenUpload: s.uploads.Open, ImagePath: s.imagePath}
	s.cluster.HandleMembers("GET "+pathImages+"{digest}", files.Serve)
	s.admin.Through(func(h http.Handler) http.Handler {
		return s.operator.ImportHere(s.cluster.Operator(h, answeredHere), s.cluster.Leads)
	})
	s.dispatch.Leader, s.dispatch.HostOf = s.leader, cluster.HostOf
	s.network = s.dispatch.NewGRPCServer(grpc.Creds(cluster.Credentials()))
	s.bg.wg.Go(func() { s.end(s.network.Serve(s.cluster.Agents())) })
	s.bg.wg.Go(func() { s.cluster.Run(ctx) })
}

// leader tells agents which server to use, which is always the leader.
func (s *serverProcess) leader() (here bool, leader string, changed <-chan struct{}) {
	both := s.leadership()
	if s.node.Leader() {
		return true, "", both
	}
	if l := s.node.LeaderServer(); l.ID != "" && l.ID != s.id {
		leader = l.Address
	}
	return false, leader, both
}

// leadership returns a channel that is closed at the next change of leader, on this server or another. All callers
// share the channel until then.
func (s *serverProcess) leadership() <-chan struct{} {
	s.leading.Lock()
	defer s.leading.Unlock()
	moved, turned := s.node.LeaderMoved(), s.node.LeaderChanged()
	if s.leading.both != nil && s.leading.moved == moved && s.leading.turned == turned {
		return s.leading.both
	}
	both := make(chan struct{})
	s.leading.both, s.leading.moved, s.leading.turned = both, moved, turned
	go func() {
		defer close(both)
		select {
		case <-moved:
		case <-turned:
		}
	}()
	return both
}

// answeredHere reports whether each server answers a request itself, instead of forwarding it to the leader.
func answeredHere(r *http.Request) bool {
	if strings.HasPrefix(r.URL.Path+"/", adminapi.PathImports+"/") {
		return true
	}
	return slices.Contains([]string{
		"/healthz", "/v1/status", "/v1/access", adminapi.PathImageFile, adminapi.PathPackage, adminapi.PathBucketStore, PathLogin, operator.PathTestMail,
		adminapi.PathJoining, operator.PathConsoleAddress, adminapi.PathCertificateChecks, adminapi.PathNameChecks,
		adminapi.PathRecover, adminapi.PathReaddress, adminapi.PathSelfTestGuests,
	}, r.URL.Path)
}

const (
	pathConsole = "/v1/console/"
	pathImages  = "/v1/images/"
)

// console gets a guest's console output from its host. The request goes through the leader, because hosts are connected
// to the leader.
func (s *serverProcess) console(ctx context.Context, host, instance string, latest bool) ([]byte, time.Time, error) {
	if s.cluster == nil || s.cluster.Leads() {
		return s.dispatch.Console(ctx, host, instance, latest)
	}
	var out adminapi.ConsoleOutput
	err := s.cluster.Ask(ctx, fmt.Sprintf("%s?host=%s&instance=%s&latest=%t", pathConsole, host, instance, latest), &out)
	return out.Data, out.At, err
}

// holdings reads which buckets and images this server has.
func (s *serverProcess) holdings() (has cluster.Holdings, err error) {
	if s.cfg.Witness {
		return has, nil
	}

	all, err := s.cfg.BucketLocations()
	if err == nil {
		has.BucketStore, err = all[0].StoreID()
		for _, at := range all[1:] {
			if id, _ := at.StoreID(); id != "" { // the row keeps a store that cannot be read
				has.OtherStores = append(has.OtherStores, id)
			}
		}
	}
	images := s.imagesReady.Load()
	if err != nil || images == nil {
		return has, cmp.Or(err, errors.New("the image store is not open yet"))
	}

	files, err := images.List()
	for _, i := range files {
		has.Images = append(has.Images, i.Digest)
	}
	return has, err
}
