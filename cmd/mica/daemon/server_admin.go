package daemon

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// newOperator builds the API of the operator's socket.
func (s *serverProcess) newOperator(types *ec2.TypeTable, rootKey, rootSecret string) *adminapi.API {
	cfg := s.cfg
	selfTests, backups := s.newSelfTests(types), s.newBackups()
	sites := s.newSites(backups)
	api := &adminapi.API{
		DB: s.bus, Hosts: s.dispatch, Programs: s.dispatch.AgentVersions, Loads: &s.dispatch.Loads, Log: s.log,
		Maintenance: s.newMaintenance(append(sites.Kinds(), selfTests.Kind)...), SelfTests: selfTests, Sites: sites,
		Backups: backups, Placement: cfg.Policy(), Quotas: s.quotas(types), Services: s.services,
		RegisterImage: s.registerImage, EnsureAccount: s.ensureAccount, ShutOut: cluster.ShutOut, ReadLog: s.readLog,
		Advisor:        costoptimizationhub.NewAdvisor(s.services.Metrics, types),
		Status:         func() any { return s.node.Status() },
		KeepsQuorum:    func(without string) bool { return s.cluster != nil && s.cluster.KeepsQuorum(without) },
		RecentLog:      func(ctx context.Context, row string) (any, error) { return s.node.RecentLog(ctx, row) },
		AccessFindings: func(ctx context.Context, v store.View) []kit.Finding { return services.Findings(ctx, s.services, v) },
		ExplainAccess: func(v store.View, who, action, resource string, given map[string][]string) (any, error) {
			question := services.Question{Who: who, Action: action, Resource: resource, Given: given}
			return services.Explain(s.services, v, cfg.RegionNames(), question)
		},
		Access: adminapi.Access{
			Region: cfg.Regions[0].Name, Endpoint: s.endpoint(), AccessKey: rootKey, SecretKey: rootSecret, Account: cfg.AccountID,
		},
	}
	api.ConsoleURL = func() (string, bool) {
		address := s.consoleAddress()
		return address.URL, address.Loopback == ""
	}
	if cfg.Mailer != nil {
		api.SendMail = cfg.Mailer.Send
	}
	if cfg.Listen != "" {
		api.Access.CABundle = s.ca.File()
	}
	return api
}

// newServerAPI connects the operator's requests about this process and its machine. Event streams end with ctx.
func (s *serverProcess) newServerAPI(ctx context.Context) *adminapi.Server {
	api := &adminapi.Server{
		ID: s.id, DB: s.node, Events: s.bus, LeadershipMoved: s.leadership, Stopping: ctx.Done(),
		Mailer: s.cfg.Mailer, Upkeep: s.upkeep, Imports: s.newImports(ctx),
		ConsoleAddress:    s.consoleAddress,
		CertificateChecks: func(context.Context) any { return s.certs.checks(time.Now()) },
		NameChecks:        func(ctx context.Context) any { return nameChecks(ctx, s.cfg, s.names) },
		DescribeJoining:   s.describeJoining,
		OpenClusterPort:   s.openClusterPort,
		Restart:           func() { s.fail(ErrRestart) },
	}
	if s.cluster != nil {
		api.Member = &adminapi.Member{
			Address: s.cluster.Address, CheckRecovery: s.checkRecovery, Recover: s.stopForRecovery,
			BeginMove: s.beginMove, MoveStatus: s.moveStatus,
		}
	}
	return api
}

// quotas is what the operator may grant.
func (s *serverProcess) quotas(types *ec2.TypeTable) adminapi.Quotas {
	out := adminapi.Quotas{
		Limits: quota.Limits{All: s.services.Quotas(), Cloud: s.cfg.Quotas},
		Usage: func(r store.Reader, account, region string, q *quota.Quota) (int, bool) {
			if q.Used != nil {
				return q.Used(r, account, region)
			}
			return ec2.Usage(r, types, account, region, q)
		},
	}
	for _, r := range s.cfg.Regions {
		out.Regions = append(out.Regions, r.Name)
	}
	return out
}

// registerImage makes an image's row in its region.
func (s *serverProcess) registerImage(tx *store.Tx, in adminapi.Image) (string, error) {
	if in.Region == "" {
		in.Region = s.cfg.Regions[0].Name
	}
	if !slices.ContainsFunc(s.cfg.Regions, func(r settings.Region) bool { return r.Name == in.Region }) {
		return "", fmt.Errorf("this cloud has no region %q", in.Region)
	}
	if !in.ISO {
		in.RootGiB = cmp.Or(in.RootGiB, adminapi.DefaultRootGiB)
	}
	needs, err := requirements.Parse(in.Requirements)
	if err != nil {
		return "", err
	}
	image, err := ec2.RegisterLocalImage(tx, ec2.LocalImage{
		Owner: model.Owned{Account: s.cfg.AccountID, Region: in.Region}, Name: in.Name, Description: in.Description, Arch: in.Arch,
		Digest: in.Digest, Source: in.Source, SizeBytes: in.SizeBytes, VirtualBytes: in.VirtualBytes, BootMode: in.BootMode, SecureBoot: in.SecureBoot, TPM: in.TPM, Public: in.Public,
		Platform: in.ImagePlatform(), Compatible: in.OVA != nil && !in.OVA.Virtio, Data: dataDisks(in.OVA),
		RootDevice: publisher.RootDevice(tx, in.Name), RootGiB: in.RootGiB, ISO: in.ISO, Requirements: needs,
	})
	if err != nil {
		return "", err
	}
	return image.ID, nil
}

func (s *serverProcess) readLog(ctx context.Context, fn func(any) error) error {
	return s.node.ReadLog(func(r consensus.LogRecord) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		for i := range r.Rows {
			r.Rows[i].Row = withoutSecrets(r.Rows[i].Row)
		}
		return fn(r)
	})
}

// withoutSecrets returns a row as it may be shown: who changed what is in the audit
// trail, secrets are not.
func withoutSecrets(row any) any {
	const hidden = "(hidden)"
	switch r := row.(type) {
	case *model.AccessKey:
		shown := *r
		shown.Secret = hidden
		return &shown
	case *model.Instance:
		if len(r.UserData) == 0 {
			return r
		}
		shown := *r
		shown.UserData = []byte(hidden)
		return &shown
	case *model.Stray: // with the guest's user data
		shown := *r
		shown.Assignment = nil
		return &shown
	case *model.BackupPlan:
		shown := *r
		shown.Key = nil
		return &shown
	case *model.Site:
		shown := *r
		shown.Secret, shown.News, shown.MoveKey, shown.RecoveryKey = hidden, nil, nil, nil
		return &shown
	case *model.LifecyclePolicy:
		shown := *r
		shown.Key = nil
		return &shown
	case *model.ClientToken:
		shown := *r
		shown.Response = nil
		return &shown
	case *model.SingleSignOn:
		shown := *r
		shown.ClientSecret = hidden
		return &shown
	case *model.ConsoleSession:
		shown := *r
		shown.Grant = ""
		return &shown
	}
	return row
}
