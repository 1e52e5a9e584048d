package main

import (
	"cmp"
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/atomicfile"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/join"
	"github.com/micacloud/mica/internal/pki"
	"github.com/micacloud/mica/internal/seal"
)

// aloneID is the id of the server of `mica up`, whose cluster began with it.
const aloneID = "server-1"

func (c *config) settingsFile() string { return filepath.Join(c.DataDir, "settings.json") }
func (c *config) pkiDir() string       { return filepath.Join(c.DataDir, "pki") }
func (c *config) raftDir() string      { return filepath.Join(c.DataDir, "raft") }

// settings are what all servers of a cluster have in common, by the names of the flags.
// A host receives a part of them.
func (c *config) settings(role pki.Role) (json.RawMessage, error) {
	var regions []string
	for _, r := range c.regions {
		regions = append(regions, r.Name+"="+strings.Join(r.Zones, "+"))
	}
	out := map[string]any{"region": regions, "public-pool": c.PublicPool, "public-pool-on-lan": c.PoolOnLAN, nestedSetting: c.Nested}
	if role == pki.RoleServer {
		if id, secret, err := c.rootKey(); err != nil {
			return nil, err
		} else if id != "" {
			out["root-access-key"], out["root-secret-key"] = id, secret
		}
		out["account-id"], out["cpu-overcommit"], out["memory-overcommit"], out["disk-overcommit"], out["placement"] = c.AccountID, c.CPURatio, c.MemRatio, c.DiskRatio, c.Placement
		if len(c.Quota) > 0 {
			out["quota"] = c.Quota
		}
		for name, all := range map[string][]string{"audit": c.Audit, "event-reach": c.EventReach, "image-bucket": c.ImageBucket, "image-reach": c.ImageReach} {
			if len(all) > 0 && !slices.Equal(all, usualAudit) {
				out[name] = all
			}
		}
		if c.AuditKeep != usualAuditKeep {
			out["audit-keep"] = c.AuditKeep.String()
		}
		if c.Trails != "" {
			out["trails"] = c.Trails
		}
		if c.Metadata == "required" {
			out["metadata-tokens"] = c.Metadata
		}
		out["certificate-life"], out["remove-dead-after"], out["host-lease"] = c.CertificateLife.String(), c.RemoveDeadAfter.String(), c.HostLease.String()
	}
	return json.Marshal(out)
}

// openNode opens the log, and before it the way to the other servers, if there is one.
func (s *serverProcess) openNode(ctx context.Context) error {
	cfg := s.cfg
	var err error
	if s.keys, err = seal.Load(cfg.keyFile()); err != nil {
		return err
	}
	if cfg.ClusterListen != "" {
		if err := cluster.KeepsAuthority(cfg.DataDir, cfg.raftDir(), cfg.pkiDir()); err != nil {
			return err
		}
	}
	if s.ca, err = pki.Open(cfg.pkiDir()); err != nil {
		return err
	}
	if s.since, err = cluster.UsedSince(cfg.DataDir, cfg.now()); err != nil {
		return err
	}
	if s.mark, err = s.findLog(ctx); err != nil {
		return err
	}
	nc := consensus.Config{Keys: s.keys, ID: aloneID, Dir: cfg.raftDir(), Now: cfg.now, Bootstrap: cfg.Bootstrap && s.mark.MayBegin(), Heartbeat: cfg.Heartbeat, Logger: s.log, Fatal: func(err error) {
		// What the disk did not take is not to be tried again; a restart replays the log.
		s.log.Error("the server cannot go on", "err", err)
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
	if err := s.mark.Begun(cfg.DataDir, cfg.raftDir(), s.id); err != nil {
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
	member, err := pki.OpenMember(cfg.pkiDir())
	if err != nil {
		return err
	}
	if member == nil { // the first server of a cluster signs for itself, and so does one that lost its certificate
		if member, err = firstMember(cfg, s.ca, s.mark.Server); err != nil {
			return err
		}
		if s.mark.Server != "" && len(s.mark.Others) > 0 {
			s.log.Warn("this server lost its certificate and made another, with a key that the others do not know: on one of them run `mica cluster forget-key "+member.Identity().ID+"`", "server_id", member.Identity().ID)
		}
	}
	if err := member.Drop(s.ca.Digest()); err != nil { // the authority was replaced, and then the machine lost power
		return err
	}
	if member.Digest() != s.ca.Digest() {
		return fmt.Errorf("%s has this server's certificate of one authority, and another authority (ca.pem, ca.key): neither servers nor hosts would know it. "+
			"Copy ca.pem and ca.key there from another server or a backup. If this is the only server, and its authority is to be a new one: "+
			"remove member.pem there; hosts on other machines then join with new tokens", cfg.pkiDir())
	}
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return err
	}
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	s.cluster, err = cluster.New(cluster.Config{
		Member: member, CA: s.ca, Listen: cfg.ClusterListen, Address: address, Name: name, DataDir: cfg.DataDir, Version: version, Since: s.since, Log: s.log, Now: cfg.now, SealKeys: s.keys,
		CertificateLife: cfg.CertificateLife, RemoveDeadAfter: cfg.RemoveDeadAfter, Settings: s.settings, Zone: cfg.zone,
	})
	if err != nil {
		return err
	}
	nc.ID, nc.Stream, nc.Resolve, nc.AskLeader = member.Identity().ID, s.cluster.Stream(), s.cluster.Resolve, s.cluster.AskLeader
	return nil
}

// firstMember makes the certificate of a cluster's first server, or of the one that had an id
// before.
func firstMember(cfg *config, ca *pki.Authority, had string) (*pki.Member, error) {
	id := cmp.Or(had, aloneID)
	if _, err := os.Stat(cfg.raftDir()); had == "" && errors.Is(err, fs.ErrNotExist) && cfg.serverOnly {
		if id, err = keptID(filepath.Join(cfg.DataDir, "server-id"), ids.Server); err != nil {
			return nil, err
		}
	}
	return pki.Join(cfg.pkiDir(), func(csr []byte) (leaf, root []byte, err error) {
		leaf, err = ca.Sign(csr, pki.Identity{Role: pki.RoleServer, ID: id}, cfg.CertificateLife)
		block, _ := pem.Decode(ca.PEM())
		return leaf, block.Bytes, err
	})
}

// joinServer makes this machine a server of the cluster that cfg.Join names.
func joinServer(ctx context.Context, cfg *config) error {
	token, addresses, err := cfg.joining()
	if err != nil {
		return err
	}
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return err
	}
	id, err := keptID(filepath.Join(cfg.DataDir, "server-id"), ids.Server)
	if err != nil {
		return err
	}
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	request := join.Request{Role: pki.RoleServer, ID: id, Address: address, Name: name, Version: version, Schema: store.Schema}
	if err := cluster.WriteMark(cfg.DataDir, &cluster.LogMark{Awaits: cluster.FromOthers}); err != nil {
		return err
	}
	_, err = pki.Join(cfg.pkiDir(), func(csr []byte) (leaf, root []byte, err error) {
		request.CSR = csr
		answer, err := join.Do(ctx, addresses, token, request)
		if err != nil {
			return nil, nil, err
		}
		if _, err := pki.Install(cfg.pkiDir(), answer.Authority, answer.AuthorityKey); err != nil {
			return nil, nil, err
		}
		err = errors.Join(atomicfile.Write(cfg.settingsFile(), answer.Settings, 0o600), cluster.WriteRoster(cfg.DataDir, answer.Roster))
		if err != nil {
			return nil, nil, err
		}
		block, _ := pem.Decode(answer.Authority)
		return answer.Certificate, block.Bytes, nil
	})
	if err != nil {
		return fmt.Errorf("join: %w", err)
	}
	return nil
}

// joining reads what the operator gave to join with.
func (c *config) joining() (pki.Token, []string, error) {
	text, err := secretText("token", c.Token)
	if err != nil {
		return pki.Token{}, nil, err
	}
	if text == "" {
		return pki.Token{}, nil, errors.New("--token is wanted to join: `mica token create` on a server makes one")
	}
	token, err := pki.ParseToken(text)
	if err != nil {
		return token, nil, err
	}
	var addresses []string
	for _, a := range c.Join {
		address, err := join.Address(a)
		if err != nil {
			return token, nil, fmt.Errorf("--join: %w", err)
		}
		addresses = append(addresses, address)
	}
	return token, addresses, nil
}

// keptID returns an id that is made once and kept in a file.
func keptID(path, prefix string) (string, error) {
	b, err := os.ReadFile(path)
	if err == nil {
		return strings.TrimSpace(string(b)), nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o711); err != nil {
		return "", err
	}
	id := ids.New(prefix)
	return id, atomicfile.Write(path, []byte(id+"\n"), 0o600)
}

// advertise returns where others reach a listening address.
func advertise(listen, given string) (string, error) {
	host, port, err := net.SplitHostPort(listen)
	if err != nil {
		return "", fmt.Errorf("cluster-listen: %w", err)
	}
	if given != "" {
		if _, _, err := net.SplitHostPort(given); err != nil {
			given = net.JoinHostPort(given, port)
		}
		return given, nil
	}
	if ip := net.ParseIP(host); host != "" && (ip == nil || !ip.IsUnspecified()) {
		return listen, nil
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return "", err
	}
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			return net.JoinHostPort(n.IP.String(), port), nil
		}
	}
	return "", errors.New("cluster-advertise: this machine has no address that others could reach; say which")
}

// finishUpgrades puts new schemas in force when their time has come, on the leader.
func (s *serverProcess) finishUpgrades(ctx context.Context) {
	s.sealer = cluster.NewSealer(s.node, s.keys, s.log)
	u := &cluster.Upgrader{Node: s.node, Programs: s.dispatch.Programs, Grace: s.cfg.UpgradeGrace}
	if s.cluster != nil {
		u.Servers, s.sealer.Servers, s.sealer.Find = s.cluster.Members, s.cluster.Members, s.cluster.Find
	} else {
		self := cluster.Seen{ID: s.id, Name: "this server", Version: version, Leader: true, Healthy: true, Schema: store.Schema, Since: s.since}
		u.Servers = func() []cluster.Seen { return []cluster.Seen{self} }
		s.sealer.Servers = func() []cluster.Seen {
			self := self
			self.Voter, self.SealKeys = true, s.keys.Names()
			return []cluster.Seen{self}
		}
	}
	u.Register(s.admin.HandleFunc)
	s.bg.wg.Go(func() { cluster.WhileLeading(ctx, s.node, u.Run) })
	s.sealer.Register(s.admin.HandleFunc)
	s.bg.wg.Go(func() { s.sealer.Run(ctx) })
	s.bg.wg.Go(func() { cluster.WhileLeading(ctx, s.node, s.sealer.Reseal) })
}

// joinCluster starts what serves other servers and hosts.
func (s *serverProcess) joinCluster(ctx context.Context) {
	s.finishUpgrades(ctx)
	if s.cluster == nil {
		for _, path := range []string{"/v1/cluster", "/v1/members", "/v1/members/{id}", "/v1/members/{id}/forget-key", "/v1/tokens", "/v1/tokens/{id}", "/v1/backup", "/v1/authority", "/v1/authority/drop"} {
			s.admin.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
				http.Error(w, "this server takes no others: start it with --cluster-listen", http.StatusBadRequest)
			})
		}
		return
	}
	s.cluster.ServeCalls(s.front.Run)
	s.cluster.Register(s.admin.HandleFunc)
	s.cluster.HandleLeader("GET "+pathConsole, s.serveConsole)
	s.cluster.HandleMembers("GET "+pathImages+"{digest}", s.serveImage)
	s.admin.Through(func(h http.Handler) http.Handler { return s.importHere(s.cluster.Operator(h, answeredHere)) })
	s.dispatch.Leader, s.dispatch.HostOf = s.leader, cluster.HostOf
	s.network = s.dispatch.NewServer(grpc.Creds(cluster.Credentials()))
	s.bg.wg.Go(func() { s.end(s.network.Serve(s.cluster.Agents())) })
	s.bg.wg.Go(func() { s.cluster.Run(ctx) })
}

// leader says which server serves agents: the leader.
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

// leadership returns a channel that is closed when leadership moves from what it is now,
// here or elsewhere. All that ask before it moves share one.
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

// answeredHere names what each server says for itself.
func answeredHere(r *http.Request) bool {
	return r.URL.Path == "/healthz" || r.URL.Path == "/v1/status" || r.URL.Path == "/v1/access" || r.URL.Path == pathLogin || r.URL.Path == adminapi.PathImageFile ||
		r.URL.Path == pathTestMail
}

const (
	pathConsole = "/v1/console/"
	pathImages  = "/v1/images/"
)

// console asks the host of a guest, by way of the leader: hosts are connected to it.
func (s *serverProcess) console(ctx context.Context, host, instance string, latest bool) ([]byte, time.Time, error) {
	if s.cluster == nil || s.cluster.Leads() {
		return s.dispatch.Console(ctx, host, instance, latest)
	}
	var out consoleOutput
	err := s.cluster.Ask(ctx, fmt.Sprintf("%s?host=%s&instance=%s&latest=%t", pathConsole, host, instance, latest), &out)
	return out.Data, out.At, err
}

type consoleOutput struct {
	Data []byte
	At   time.Time
}

func (s *serverProcess) serveConsole(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	data, at, err := s.dispatch.Console(r.Context(), q.Get("host"), q.Get("instance"), q.Get("latest") == "true")
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	_ = json.NewEncoder(w).Encode(consoleOutput{data, at})
}

func logTo(cfg *config) (*slog.Logger, error) {
	log, err := newLogger(cfg)
	if err == nil {
		slog.SetDefault(log)
	}
	return log, err
}
